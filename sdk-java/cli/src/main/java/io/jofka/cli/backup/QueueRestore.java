package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.CutPosition;
import io.jofka.api.model.OpenRecordsPage;
import io.jofka.api.model.Push;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueueReset;
import io.jofka.api.model.QueueSpec;
import io.jofka.api.model.RecordAddress;
import io.jofka.api.model.SavedSchedules;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Saves a queue, and creates it again with its positions and open records. */
record QueueRestore(Admin admin, Manifest.SavedQueue queue, Optional<QueueInfo> existing) {
    /** Pauses the queue until its offsets are set. The unusual lock duration distinguishes this from an operator's pause. */
    private static final Map<String, String> UNFINISHED =
            Map.of("queue.paused", "true", "share.record.lock.duration.ms", "1001");

    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String REPEATS = " Jobs that were finished or cancelled after the backup are open again.";
    private static final int MAX_OFFSETS = 1_000;
    /** Earlier versions reject these keys, so they are saved only with other values. */
    private static final Map<String, String> LATER_DEFAULTS = Map.of(
            "queue.hold.records",
            "auto",
            "queue.hold.finished.ms",
            "0",
            "queue.hold.dead.ms",
            "2592000000",
            "queue.concurrency.limit",
            "0",
            "queue.rate.limit",
            "0",
            "queue.rate.period.ms",
            "1000");

    /** Adds their configurations to the queues of a cut, and notes what of them is left out. */
    static List<Manifest.SavedQueue> save(Admin admin, List<CutPosition> cut, List<String> notes) {
        List<Manifest.SavedQueue> saved = new ArrayList<>();
        Map<String, List<CutPosition>> byName = cut.stream().collect(Collectors.groupingBy(CutPosition::name));
        for (QueueInfo queue :
                byName.isEmpty() ? List.<QueueInfo>of() : admin.queues().list()) {
            List<CutPosition> positions = byName.getOrDefault(queue.name(), List.of());
            List<OpenRecordsPage> open = positions.stream()
                    .flatMap(one ->
                            one.open().stream().map(page -> new OpenRecordsPage(one.topic(), one.partition(), page)))
                    .toList();
            List<SavedSchedules> schedules = positions.stream()
                    .flatMap(one -> Stream.ofNullable(one.schedules()))
                    .toList();
            if (schedules.stream().anyMatch(one -> one.definitions() == null)) {
                notes.add("The schedules of queue " + queue.name()
                        + " are not saved, because this user may not read it.");
            }
            saved.add(new Manifest.SavedQueue(
                    queue.name(),
                    portable(queue.configs()),
                    positions.stream()
                            .map(one -> new RecordAddress(one.topic(), one.partition(), one.offset()))
                            .toList(),
                    open.isEmpty() ? null : open,
                    schedules.isEmpty() ? null : schedules,
                    Optional.ofNullable(queue.push())
                            .map(QueueRestore::withoutSecrets)
                            .orElse(null)));
            if (!positions.isEmpty() && queue.push() != null) {
                notes.add(
                        "The URL, secret and headers of the push of queue " + queue.name()
                                + " are not saved, because a folder holds no secrets of webhooks. Keep them elsewhere, or back up to a store, which has them.");
            }
        }
        return saved;
    }

    /**
     * Finds what would stop the restore.
     *
     * @param written the topics that the restore writes to. A queue that exists gets the saved offsets of only these.
     */
    static QueueRestore check(
            Admin admin, Manifest.SavedQueue saved, String prefix, Set<String> written, PreflightErrors errors) {
        String name = prefix + saved.name();
        Map<String, String> configs = new HashMap<>(saved.configs());
        configs.computeIfPresent(DEAD_LETTER_TOPIC, (key, topic) -> topic.isEmpty() ? topic : prefix + topic);
        Optional<QueueInfo> existing = existing(admin, name, errors);
        List<RecordAddress> offsets = saved.offsets().stream()
                .map(one -> new RecordAddress(prefix + one.topic(), one.partition(), one.offset()))
                .filter(one -> existing.isEmpty() || written.contains(one.topic()))
                .toList();
        if (!offsets.isEmpty()
                && existing.filter(queue -> !queue.paused() || queue.members() + queue.locked() > 0)
                        .isPresent()) {
            errors.add("Queue " + name
                    + " reads a restored topic and needs new offsets, or it would repeat finished jobs. Pause it"
                    + " and stop its workers. To leave it as it is, add --no-groups.");
        }
        if (!offsets.isEmpty()) {
            checkRights(admin, name, offsets, errors);
        }
        if (existing.isEmpty() && isConsumerGroup(admin, name)) {
            errors.add("Queue " + name + " has the name of a consumer group. Delete that, or add --no-groups.");
        }
        List<OpenRecordsPage> open = Stream.ofNullable(saved.open())
                .flatMap(List::stream)
                .map(page -> new OpenRecordsPage(prefix + page.topic(), page.partition(), page.open()))
                .filter(page -> offsets.stream().anyMatch(one -> one.topic().equals(page.topic())))
                .toList();
        return new QueueRestore(
                admin,
                new Manifest.SavedQueue(
                        name,
                        configs,
                        offsets,
                        open,
                        Stream.ofNullable(saved.schedules())
                                .flatMap(List::stream)
                                .map(one -> new SavedSchedules(prefix + one.topic(), one.progress(), one.definitions()))
                                .filter(one -> offsets.stream()
                                        .anyMatch(at -> at.topic().equals(one.topic())))
                                .toList(),
                        saved.push()),
                existing);
    }

    /** Tests permissions with invalid requests, which change nothing: nodes authorize before they validate. */
    private static void checkRights(Admin admin, String name, List<RecordAddress> offsets, PreflightErrors errors) {
        List<String> topics =
                offsets.stream().map(RecordAddress::topic).distinct().toList();
        errors.checkPermission(() -> admin.queues().set(name, new QueueSpec(topics, Map.of("invalid", ""))));
        errors.checkPermission(() -> admin.queues().reset(name, new QueueReset(null, null)));
    }

    private static boolean isConsumerGroup(Admin admin, String name) {
        try {
            admin.groups().get(name);
            return true;
        } catch (ProblemException absentOrReported) {
            return false;
        }
    }

    /** A queue whose restore was interrupted does not count. */
    private static Optional<QueueInfo> existing(Admin admin, String name, PreflightErrors errors) {
        try {
            return Optional.of(admin.queues().get(name))
                    .filter(queue -> !queue.configs().entrySet().containsAll(UNFINISHED.entrySet()));
        } catch (ProblemException e) {
            if (!e.is(Fault.UNKNOWN_QUEUE)) {
                errors.add("Queue " + name + ": " + e.problem().detail() + " To restore the rest, add --no-groups.");
            }
            return Optional.empty();
        }
    }

    /** Call before the topics are finished: after that, a repeated restore could not tell that it has created them, and retention could delete jobs. Returns the schedules that the queue has. */
    Set<String> restoreOffsets(String savedAt, List<String> notes) {
        if (existing.isEmpty()) {
            Map<String, @Nullable Object> paused = new HashMap<>(queue.configs());
            paused.remove(DEAD_LETTER_TOPIC);
            paused.putAll(UNFINISHED);
            // records that wait for their dead-letter topic would be dropped without one
            paused.put("queue.keep.dead", "true");
            setOffsets(List.of(), paused);
        }
        if (existing.isPresent() && !queue.offsets().isEmpty()) {
            setOffsets(existing.get().topics(), new HashMap<>());
            notes.add("Queue " + queue.name() + " has its offsets in the restored topics, and is still paused."
                    + REPEATS);
        } else if (existing.isPresent()) {
            notes.add(
                    "Queue " + queue.name()
                            + " exists and keeps its jobs and schedules as they are now, because no records of its topics are restored.");
        }
        return new ScheduleRestore(admin, queue, notes).continueExisting(savedAt);
    }

    /** Schedules are set last, since their topics are typed only now. */
    void finish(Set<String> continued, List<String> notes) {
        new ScheduleRestore(admin, queue, notes).restore(name -> !continued.contains(name));
        if (existing.isPresent()) {
            return;
        }
        Map<String, @Nullable Object> configs = new HashMap<>(queue.configs());
        configs.remove(DEAD_LETTER_TOPIC);
        try {
            admin.queues().set(queue.name(), new QueueSpec(null, new HashMap<>(queue.configs())));
        } catch (ProblemException e) {
            if (!e.is(Fault.INVALID_CONFIG) && !e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)) {
                throw e;
            }
            configs.put("queue.keep.dead", "true");
            admin.queues().set(queue.name(), new QueueSpec(null, configs));
            notes.add("Queue " + queue.name() + " keeps its dead records instead of copying them. "
                    + e.problem().detail());
        }
        notes.add("Restored queue " + queue.name() + "." + REPEATS);
        Optional.ofNullable(queue.push()).ifPresent(push -> notes.add(howToSet(push)));
    }

    private void setOffsets(List<String> otherTopics, Map<String, @Nullable Object> configs) {
        List<RecordAddress> offsets = queue.offsets();
        List<String> topics = Stream.concat(
                        otherTopics.stream(), offsets.stream().map(RecordAddress::topic))
                .distinct()
                .toList();
        admin.queues().set(queue.name(), new QueueSpec(topics, configs));
        for (int from = 0; from < offsets.size(); from += MAX_OFFSETS) {
            reset(offsets.subList(from, Math.min(offsets.size(), from + MAX_OFFSETS)));
        }
        Stream.ofNullable(queue.open())
                .flatMap(List::stream)
                .forEach(page -> admin.backups().restoreOpenRecords(queue.name(), page));
    }

    /** Also removes the records that the paused queue has already read, since they may have been cancelled. */
    private void reset(List<RecordAddress> offsets) {
        try {
            admin.queues().reset(queue.name(), new QueueReset(null, offsets, true, true));
        } catch (ProblemException e) {
            if (!e.is(Fault.INVALID_BODY)) {
                throw e;
            }
            // earlier versions do not know the option, and always remove them
            admin.queues().reset(queue.name(), new QueueReset(null, offsets));
        }
    }

    private static Map<String, String> portable(Map<String, String> configs) {
        Map<String, String> kept = new TreeMap<>(configs);
        LATER_DEFAULTS.forEach(kept::remove);
        return kept;
    }

    private static Manifest.SavedPush withoutSecrets(Push push) {
        return new Manifest.SavedPush(
                URI.create(push.url()).getHost(),
                push.concurrency(),
                push.timeoutMs(),
                push.body(),
                push.where(),
                push.headerNames());
    }

    private String howToSet(Manifest.SavedPush push) {
        String where = push.where();
        return "Its records wait until you set its push to " + push.host() + " again: jofka queue push "
                + quoted(queue.name()) + " URL --secret-file FILE"
                + (push.headerNames() == null ? "" : " --headers-file FILE")
                + " --concurrency " + push.concurrency() + " --request-timeout " + Math.ceilDiv(push.timeoutMs(), 1_000)
                + " --body " + push.body()
                + (where == null ? "" : " --where " + quoted(where));
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
