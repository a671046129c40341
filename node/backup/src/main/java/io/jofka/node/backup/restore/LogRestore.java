package io.jofka.node.backup.restore;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Appends the records that a partition of a restore still lacks. Blocks, and throws problems. */
record LogRestore(BackupContext cluster, SourceBackup source, TopicPlan topic, SavedLog log) {
    private static final int BATCH_BYTES = 512 << 10;
    private static final int TIMEOUT_MS = 60_000;

    /**
     * @param progress gets the size of each object
     * @param damaged gets the objects that cannot be read
     */
    SavedLog run(long producer, LongConsumer progress, Consumer<SourceBackup.BackupObject> damaged) {
        PartitionOffsets before = cluster.withRetries(TIMEOUT_MS, this::settledOffsets);
        BatchAppender appender = new BatchAppender(
                batch -> cluster.withRetries(TIMEOUT_MS, () -> append(batch)),
                name(),
                producer,
                // later copies of a batch, as by compaction, must fit the final limit
                Math.min(
                        BATCH_BYTES,
                        cluster.platform()
                                .metadata()
                                .configs()
                                .settings(cluster.currentImage(), topic.configs())
                                .maxMessageBytes()),
                before.highWatermark());
        if (topic.target().action() == TopicPlan.Action.FILL
                && !new ExistingLog(cluster, id()).isBeginningOf(source, log)) {
            throw BackupContext.rejection(
                    "A client has written to " + name() + " meanwhile. Stop it, and delete the topic.");
        }
        if (before.logStartOffset() < log.getStartOffset()) {
            skipTo(appender, log.getStartOffset());
            var _ = cluster.withRetries(
                    TIMEOUT_MS,
                    () -> valueOrThrow(cluster.platform()
                            .partitions()
                            .offsets()
                            .deleteRecords(id(), log.getStartOffset())
                            .join()));
        } else if (before.logStartOffset() > log.getStartOffset()) {
            throw BackupContext.rejection(
                    "Restored records of " + name() + " were deleted. Delete the topic, so that it is restored anew.");
        }
        List<SourceBackup.BackupObject> lacking = source.pieces(log).stream()
                .filter(piece -> piece.endOffset() > appender.next())
                .toList();
        progress.accept(BackupContents.bytes(log)
                - lacking.stream().mapToLong(SourceBackup.BackupObject::bytes).sum());
        for (SourceBackup.Fetched fetched : source.fetch(lacking)) {
            if (!source.read(fetched, appender::append)) {
                damaged.accept(fetched.piece());
            }
            progress.accept(fetched.piece().bytes());
        }
        skipTo(appender, topic.nextOffset(log));
        return log;
    }

    private TopicPartition id() {
        return new TopicPartition(topic.id(), log.getPartition());
    }

    private String name() {
        return topic.name() + "-" + log.getPartition();
    }

    private PartitionOffsets settledOffsets() {
        PartitionOffsets offsets =
                valueOrThrow(cluster.platform().partitions().offsets().offsets(id(), -1));
        if (offsets.highWatermark() < offsets.logEndOffset()) {
            throw new ProblemException(
                    Fault.NOT_ENOUGH_REPLICAS, "The last records of " + name() + " are not replicated.");
        }
        return offsets;
    }

    private long append(ByteBuffer batch) {
        var options = new ProduceService.ProduceOptions(ProduceService.Acks.ALL, BackupContext.TIMEOUT_MS, true);
        return switch (cluster.platform()
                .internalProduce()
                .produce(id(), batch.duplicate(), options)
                .join()) {
            case ProduceOutcome.Appended appended -> appended.baseOffset();
            case ProduceOutcome.Rejected rejected ->
                throw new ProblemException(rejected.fault(), name() + ": " + rejected.detail());
            case ProduceOutcome.Unknown unknown ->
                throw new ProblemException(Fault.OUTCOME_UNKNOWN, name() + ": " + unknown.detail());
        };
    }

    private static void skipTo(BatchAppender appender, long offset) {
        appender.skipTo(offset);
        appender.flush();
    }
}
