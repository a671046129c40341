package io.jofka.node.admin.rest;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecordLosses;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.Map;
import java.util.Optional;

/** Stores gaps of offsets and losses of records in the metadata, where leaders and all nodes that count records find them. Thread-safe; blocks. */
public final class GapRecorder {
    private static final System.Logger LOG = System.getLogger(GapRecorder.class.getName());
    private static final int TIMEOUT_MS = 5_000;

    private final Platform platform;

    public GapRecorder(Platform platform) {
        this.platform = platform;
    }

    /** For a gap that a leader has already written. */
    public void record(OffsetGaps.Gap gap) {
        if (store(OffsetGaps.TABLE, gap.row()) instanceof Outcome.Rejected<Long> rejected) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Lag and counts may include the skipped offsets " + gap.start() + " to " + gap.end() + " of "
                            + gap.partition() + ": " + rejected.detail());
        }
    }

    /** Stores an offset gap for the next leader to insert, which is automatic in recovery mode. Throws a problem on failure. */
    void plan(TopicPartition partition, long logEnd) {
        ClusterImage image = platform.images().current();
        EffectiveConfigs configs = platform.metadata().configs();
        long size = Long.parseLong(configs.nodeValue(image, NodeConfigKeys.RECOVERY_GAP));
        long start = Math.max(
                logEnd,
                TierTables.log(image, partition).map(RemoteLog::remoteEnd).orElse(0L));
        if (size > 0
                // a copy gets the lost records back from its source, at the same offsets
                && image.topic(partition.topicId()).filter(CopyEpochs::isCopy).isEmpty()
                && !configs.isRecovering(image)
                && store(
                                OffsetGaps.TABLE,
                                OffsetGaps.next(image, partition, start, size).row())
                        instanceof Outcome.Rejected<Long> rejected) {
            throw new ProblemException(rejected.fault(), rejected.detail());
        }
    }

    /** Has the next leader of a coordinator's log mark a loss at this end of it. Throws a problem if that fails. */
    void planPlaceholder(TopicPartition partition, long logEnd) {
        if (logEnd > 0
                && !platform.metadata().configs().isRecovering(platform.images().current())
                && store(OffsetGaps.TABLE, new OffsetGaps.Gap(partition, logEnd, logEnd + 1).row())
                        instanceof Outcome.Rejected<Long> rejected) {
            throw new ProblemException(rejected.fault(), rejected.detail());
        }
    }

    /** Has coordinators abort the transactions that are open in the partition. Throws a problem if that fails. */
    void recordLoss(TopicPartition partition) {
        if (store(
                        RecordLosses.TABLE,
                        RecordLosses.row(partition, platform.clock().wallMs()))
                instanceof Outcome.Rejected<Long> rejected) {
            throw new ProblemException(
                    rejected.fault(),
                    "Open transactions cannot be aborted. First give all partitions of "
                            + TransactionMarkers.COORDINATOR_TOPIC + " a leader. " + rejected.detail());
        }
    }

    /** One at a time, since concurrent changes of a table reject each other. */
    private synchronized Outcome<Long> store(String table, Map<String, Optional<ByteString>> row) {
        Outcome<Long> outcome;
        do {
            outcome = attempt(table, row);
        } while (outcome.isRejectedWith(Fault.PRECONDITION_FAILED)
                && platform.images().catchUp(TIMEOUT_MS));
        return outcome;
    }

    private Outcome<Long> attempt(String table, Map<String, Optional<ByteString>> row) {
        long revision = platform.images().current().table(table).revision();
        return platform.metadata()
                .tables()
                .change(table, revision, row, TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst();
    }
}
