package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueuePartition;
import io.jofka.api.model.QueueReset;
import io.jofka.api.model.QueueSpec;
import io.jofka.api.model.RecordAddress;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Saves a queue, and creates it again where its first unfinished records are. Later records are delivered again. */
record QueueRestore(Admin admin, Manifest.SavedQueue queue, boolean isNeeded) {
    private static final String PAUSED = "queue.paused";
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final int MAX_OFFSETS = 1_000;

    /** Returns the queues that the user may describe, and notes what of them is left out. */
    static List<Manifest.SavedQueue> save(Admin admin, List<String> notes) {
        List<Manifest.SavedQueue> saved = new ArrayList<>();
        for (QueueInfo listed : orElse(admin.queues()::list, Fault.NOT_FOUND, List.<QueueInfo>of())) {
            orElse(
                            () -> Optional.of(admin.queues().get(listed.name())),
                            Fault.UNKNOWN_QUEUE,
                            Optional.<QueueInfo>empty())
                    .ifPresent(queue -> {
                        List<QueuePartition> partitions = Objects.requireNonNullElse(queue.partitions(), List.of());
                        saved.add(new Manifest.SavedQueue(
                                queue.name(),
                                queue.configs(),
                                partitions.stream()
                                        .map(one -> new RecordAddress(one.topic(), one.partition(), one.startOffset()))
                                        .toList()));
                        if (queue.dead() + queue.dying() > 0) {
                            notes.add(
                                    "Queue " + queue.name() + " has " + (queue.dead() + queue.dying())
                                            + " dead records. They are saved with their topics, but cannot be redriven after a restore.");
                        }
                        if (queue.push() != null) {
                            notes.add("The push of queue " + queue.name()
                                    + " is not saved: set it again after a restore.");
                        }
                    });
        }
        return saved;
    }

    /** @param absent what an earlier version responds, or what follows a deletion */
    private static <T> T orElse(Supplier<T> call, Fault absent, T otherwise) {
        try {
            return call.get();
        } catch (ProblemException e) {
            if (!e.is(absent)) {
                throw e;
            }
            return otherwise;
        }
    }

    /** Finds what would stop the restore. A queue that exists stays as it is, unless an earlier restore was interrupted. */
    static QueueRestore check(Admin admin, Manifest.SavedQueue saved, String prefix, Obstacles obstacles) {
        Map<String, String> configs = new HashMap<>(saved.configs());
        configs.computeIfPresent(DEAD_LETTER_TOPIC, (key, topic) -> topic.isEmpty() ? topic : prefix + topic);
        Manifest.SavedQueue queue = new Manifest.SavedQueue(
                prefix + saved.name(),
                configs,
                saved.offsets().stream()
                        .map(one -> new RecordAddress(prefix + one.topic(), one.partition(), one.offset()))
                        .toList());
        try {
            QueueInfo existing = admin.queues().get(queue.name());
            return new QueueRestore(
                    admin,
                    queue,
                    existing.paused()
                            && existing.configs()
                                    .entrySet()
                                    .containsAll(unfinished().entrySet()));
        } catch (ProblemException e) {
            if (!e.is(Fault.UNKNOWN_QUEUE)) {
                obstacles.add("Queue " + queue.name() + ": " + e.problem().detail()
                        + " To restore the rest, add --no-groups.");
            }
            return new QueueRestore(admin, queue, true);
        }
    }

    /** No worker gets records before the offsets are set. The odd time tells this pause from that of an operator. */
    private static Map<String, String> unfinished() {
        return Map.of(PAUSED, "true", "share.record.lock.duration.ms", "1001");
    }

    void run(List<String> notes) {
        if (!isNeeded) {
            return;
        }
        List<RecordAddress> offsets = queue.offsets();
        admin.queues()
                .set(
                        queue.name(),
                        new QueueSpec(
                                offsets.stream()
                                        .map(RecordAddress::topic)
                                        .distinct()
                                        .toList(),
                                new HashMap<>(unfinished())));
        for (int from = 0; from < offsets.size(); from += MAX_OFFSETS) {
            admin.queues()
                    .reset(
                            queue.name(),
                            new QueueReset(null, offsets.subList(from, Math.min(offsets.size(), from + MAX_OFFSETS))));
        }
        Map<String, @Nullable Object> configs = new HashMap<>(queue.configs());
        String deadLetters = queue.configs().getOrDefault(DEAD_LETTER_TOPIC, "");
        if (!deadLetters.isEmpty()
                && admin.topics().list(deadLetters).stream()
                        .noneMatch(topic -> topic.name().equals(deadLetters))) {
            configs.remove(DEAD_LETTER_TOPIC);
            configs.put("queue.keep.dead", "true");
            notes.add("Queue " + queue.name() + " keeps its dead records itself: its dead-letter topic " + deadLetters
                    + " does not exist.");
        }
        admin.queues().set(queue.name(), new QueueSpec(null, configs));
        notes.add("Restored queue " + queue.name() + ".");
    }
}
