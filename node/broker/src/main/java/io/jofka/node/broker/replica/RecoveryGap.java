package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecordLosses;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LostRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * After an unclean election or a recovery of the quorum, clients may have positions among records that are lost. The first leader fills those offsets
 * with empty batches, so that every reader continues with the first new record. A coordinator's log only gets a placeholder for the loss.
 */
record RecoveryGap(Clock clock, MetadataImages images, EffectiveConfigs configs, Consumer<OffsetGaps.Gap> written)
        implements LeaderOpener.Preparation {
    private static final int BATCH_OFFSETS = 1 << 28;
    private static final System.Logger LOG = System.getLogger(RecoveryGap.class.getName());

    @Override
    public void run(TopicPartition partition, Log log, int leaderEpoch, ProducerState producers) {
        ClusterImage image = images.current();
        Optional<TopicImage> internal = image.topic(partition.topicId()).filter(TopicImage::internal);
        boolean isRecovered = leaderEpoch - log.latestEpoch() >= RecoveryMargins.EPOCHS / 2;
        if (internal.filter(topic -> RecordLosses.MARKED_TOPICS.contains(topic.name()))
                        .isPresent()
                && log.logEndOffset() > 0
                && (isRecovered
                        || OffsetGaps.of(image, partition).stream()
                                .anyMatch(gap -> gap.start() == log.logEndOffset()))) {
            append(log, LostRecords.placeholder(log.logEndOffset(), leaderEpoch));
            log.flush();
        }
        if (internal.isPresent()
                || image.table(TierTables.RESTORING)
                        .rows()
                        .containsKey(partition.topicId().toString())) {
            return;
        }
        // a new partition may replace one that the recovered metadata lacks
        boolean isFirstLeader = log.logEndOffset() == 0 || isRecovered;
        long size = isFirstLeader && configs.isRecovering(image) ? RecoveryMargins.offsetGap(image, configs) : 0;
        long start = log.logEndOffset();
        Optional<OffsetGaps.Gap> own =
                size > 0 ? Optional.of(OffsetGaps.next(image, partition, start, size)) : Optional.empty();
        long end = Stream.concat(own.stream(), OffsetGaps.of(image, partition).stream())
                .filter(gap -> gap.start() <= start)
                .mapToLong(OffsetGaps.Gap::end)
                .reduce(start, Math::max);
        if (end > start) {
            String name =
                    image.topic(partition.topicId()).map(TopicImage::name).orElse("") + "-" + partition.partition();
            producers.entries().stream()
                    .filter(producer -> producer.openTransactionStart() >= 0)
                    .forEach(producer -> abort(name, log, producer, leaderEpoch));
            fill(log, end, leaderEpoch);
            own.ifPresent(written);
        }
    }

    /** The rest of the transaction and its marker may be lost. It would then block readers, or get the outcome of a later one. */
    private void abort(String name, Log log, ProducerEntry producer, int leaderEpoch) {
        append(
                log,
                new ControlRecord(ControlRecord.Outcome.ABORT, Math.max(0, producer.coordinatorEpoch()))
                        .toBatch(
                                log.logEndOffset(),
                                leaderEpoch,
                                producer.producerId(),
                                producer.epoch(),
                                clock.wallMs()));
        LOG.log(
                System.Logger.Level.WARNING,
                "The transaction at offset " + producer.openTransactionStart() + " of " + name
                        + " is aborted there, because its end may be lost. Other partitions may have committed it.");
    }

    private static void append(Log log, ByteBuffer batch) {
        log.append(new ByteBuffer[] {batch}, List.of(BatchHeader.read(batch, batch.position())));
    }

    private static void fill(Log log, long end, int leaderEpoch) {
        while (log.logEndOffset() < end) {
            BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
            builder.skip((int) Math.min(BATCH_OFFSETS, end - log.logEndOffset()));
            append(log, builder.build(log.logEndOffset(), leaderEpoch));
        }
        log.flush();
    }
}
