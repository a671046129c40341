package io.jofka.node.backup.restore;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.base.Throwables;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.api.model.RestoreReport;
import io.jofka.node.backup.proto.Lineage.Stage;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.store.ObjectStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One attempt to carry out a plan. It continues where an earlier one has stopped. Blocks, and throws problems. */
final class RestoreRun {
    /** The row with the restored share of the records. */
    static final String PERCENT = "percent";

    static final int THREADS = 4;
    private static final int STEP_BYTES = 1 << 20;
    private static final int KEYS_AT_ONCE = 10_000;

    private final RestorePlan plan;
    private final RestoreInput input;
    private final BackupContext cluster;
    private final ObjectStore tierStore;
    private final BiConsumer<String, Schedule> schedules;
    private final List<Finding> notes = new ArrayList<>();
    private final Set<Finding> damage = ConcurrentHashMap.newKeySet();
    private long revision;
    private long restoredBytes;
    private long percent;

    /** @param schedules adds schedules to a queue with the rights of the caller */
    RestoreRun(RestorePlan plan, ObjectStore tierStore, BiConsumer<String, Schedule> schedules) {
        this.plan = plan;
        this.input = plan.input();
        this.cluster = input.cluster();
        this.tierStore = tierStore;
        this.schedules = schedules;
        this.revision = input.ownImage().table(TierTables.RESTORE).revision();
    }

    RestoreReport run() {
        int level = input.savedImage().metadataLevel();
        RestoreInput.requireAccepted(
                "The metadata level",
                cluster.platform().metadata().cluster().raiseLevel(level, BackupContext.TIMEOUT_MS));
        try {
            apply();
        } catch (ProblemException | CompletionException e) {
            Problem why = e instanceof ProblemException known
                    ? known.problem()
                    : Problem.of(
                            Fault.OUTCOME_UNKNOWN,
                            "The store failed: " + Throwables.getRootCause(e).getMessage() + ".");
            // the next attempt cannot tell which users and ACLs were replaced
            String afterwards = input.request().isCluster()
                    ? " When it has finished: "
                            + String.join(" ", Finding.texts(plan.findings().notes(), false))
                    : "";
            String detail = why.detail() + " The restore is unfinished; repeat it to continue." + afterwards;
            throw new ProblemException(Fault.OUTCOME_UNKNOWN, detail)
                    .suggest(why.suggestions().toArray(String[]::new));
        }
        return plan.report(notes, damage);
    }

    private void apply() {
        List<TopicPlan> topics = plan.writtenTopics();
        List<QueuePlan> queues = plan.readers().queues();
        commit(plan.settings());
        if (plan.keys().isPresent() && !input.request().isCluster()) {
            commit(List.of(cluster.producerIdReservation(input.savedImage().nextProducerId())));
        }
        commit(queues.stream().map(QueuePlan::pause).toList());
        commit(HeldGroups.holds(plan));
        if (!topics.isEmpty()) {
            restoreRecords(topics);
        }
        plan.keys().filter(_ -> !input.backup().getLacksKeys()).ifPresent(keys -> restoreKeys(keys, topics));
        commit(topics.stream().map(topic -> List.of(topic.types())).toList());
        plan.readers().groups().forEach(group -> group.apply(input));
        commit(HeldGroups.releases(plan));
        queues.forEach(queue -> notes.addAll(queue.apply(input, schedules)));
        commit(Stream.concat(
                        queues.stream().map(QueuePlan::completion),
                        topics.stream().map(TopicPlan::completion))
                .toList());
        if (input.request().isCluster()) {
            commit(ClusterSettings.admission(input));
        }
        MetadataRecord backupIsDue = RestoreInput.row(Backups.TABLE, Backups.FINISHED, Optional.empty());
        commit(List.of(
                input.request().isCluster()
                        ? List.of(ClusterSettings.lineage(input, Stage.RESTORED), backupIsDue)
                        : List.of(backupIsDue)));
        plan.readers().access().apply(cluster.platform());
    }

    private void restoreRecords(List<TopicPlan> topics) {
        // only the controller's own way of changing configurations starts the tiering of an existing topic
        topics.stream()
                .filter(topic -> topic.target().action() == TopicPlan.Action.FILL && topic.isTiered())
                .forEach(topic -> input.configure(TopicAdmin.Resource.TOPIC, topic.name(), topic.configs(), false));
        long producer = valueOrThrow(cluster.platform().producerIds().next().join());
        commit(Stream.concat(
                        Stream.of(List.of(percent())),
                        topics.stream()
                                .map(topic -> topic.beginning(
                                        plan,
                                        producer,
                                        (key, bytes) -> tierStore
                                                .put(key, ObjectStore.Content.of(bytes))
                                                .join())))
                .toList());
        // from here on no consumer can join, and one that has joined since the plan has had nothing to read
        GroupPlan.requireNoMembers(input, plan.readers().groups());
        List<LogRestore> logs = topics.stream()
                .flatMap(topic -> topic.logs().stream().map(log -> new LogRestore(cluster, input.source(), topic, log)))
                .toList();
        long totalBytes =
                logs.stream().mapToLong(one -> BackupContents.bytes(one.log())).sum();
        var _ = cluster.inParallel(
                THREADS, logs, one -> one.run(producer, bytes -> advance(bytes, totalBytes), this::onDamage));
    }

    private void onDamage(SourceBackup.BackupObject piece) {
        if (!input.request().acceptsLoss()) {
            throw BackupContext.rejection(
                    piece.damage().text() + " Repair the "
                            + input.source().source().noun() + ", or accept the loss to restore the rest.",
                    "acceptLoss");
        }
        damage.add(piece.damage());
    }

    /** Restores the idempotency keys, and links the restored topics to them. */
    private void restoreKeys(List<SavedLog> keys, List<TopicPlan> topics) {
        long restore = revision;
        var _ = cluster.inParallel(THREADS / 2, keys, log -> {
            List<LogRecord> records = new ArrayList<>();
            Consumer<BatchReader> add = batch -> {
                batch.forEach(records::add);
                if (records.size() >= KEYS_AT_ONCE) {
                    cluster.keys().restore(List.copyOf(records), log.getStableOffset(), restore);
                    records.clear();
                }
            };
            for (SourceBackup.Fetched fetched :
                    input.source().fetch(input.source().pieces(log))) {
                if (!input.source().read(fetched, add)) {
                    onDamage(fetched.piece());
                }
            }
            if (!records.isEmpty()) {
                cluster.keys().restore(records, log.getStableOffset(), restore);
            }
            return log;
        });
        commit(topics.stream()
                .map(topic -> List.<MetadataRecord>of(new MetadataRecord.TableChange(
                        TierTables.RESTORE,
                        0,
                        TierTables.lineageRow(
                                topic.id(),
                                TierTables.lineage(
                                        input.savedImage(), topic.saved().id()),
                                restore))))
                .toList());
    }

    /** A note about something that the restore can do without. Rethrows problems that may pass. */
    static Finding omission(String code, String subject, String what, ProblemException cause) {
        if (cause.problem().fault().retriable() || cause.problem().fault() == Fault.OUTCOME_UNKNOWN) {
            throw cause;
        }
        return Finding.note(code, subject, what + ": " + cause.problem().detail());
    }

    private synchronized void advance(long bytes, long totalBytes) {
        restoredBytes += bytes;
        long now = Math.min(100, 100 * restoredBytes / Math.max(1, totalBytes));
        if (now > percent) {
            percent = now;
            commit(List.of(List.of(percent())));
        }
    }

    private MetadataRecord percent() {
        return RestoreInput.row(TierTables.RESTORE, PERCENT, BackupContext.rowValue(Long.toString(percent)));
    }

    /** Commits the records in steps of limited size, without splitting an inner list. */
    private void commit(List<List<MetadataRecord>> units) {
        Iterator<List<MetadataRecord>> rest = units.iterator();
        while (rest.hasNext()) {
            List<MetadataRecord> step = new ArrayList<>();
            long bytes = 0;
            while (bytes < STEP_BYTES && rest.hasNext()) {
                List<MetadataRecord> unit = rest.next();
                step.addAll(unit);
                bytes += unit.stream()
                        .mapToLong(record -> RecordCodec.bytes(record).length)
                        .sum();
            }
            revision = valueOrThrow(cluster.platform()
                    .metadata()
                    .restoreSteps()
                    .restore(revision, step, BackupContext.TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst());
        }
    }
}
