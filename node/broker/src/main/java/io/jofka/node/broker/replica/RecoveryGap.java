package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * After an unclean election or a recovery of the quorum, clients may have positions among records that are lost. The first leader fills those offsets
 * with empty batches, so that every reader continues with the first new record.
 */
record RecoveryGap(MetadataImages images, EffectiveConfigs configs, Consumer<OffsetGaps.Gap> written)
        implements LeaderOpener.Preparation {
    private static final int BATCH_OFFSETS = 1 << 28;

    @Override
    public void run(TopicPartition partition, Log log, int leaderEpoch) {
        ClusterImage image = images.current();
        if (image.topic(partition.topicId()).filter(TopicImage::internal).isPresent()
                || image.table(TierTables.RESTORING)
                        .rows()
                        .containsKey(partition.topicId().toString())) {
            return;
        }
        // a new partition may replace one that the recovered metadata lacks
        boolean isFirstLeader =
                log.logEndOffset() == 0 || leaderEpoch - log.latestEpoch() >= RecoveryMargins.EPOCHS / 2;
        long size = isFirstLeader && configs.isRecovering(image)
                ? Long.parseLong(configs.nodeValue(image, NodeConfigKeys.RECOVERY_GAP))
                : 0;
        if (size > 0) {
            OffsetGaps.Gap gap = OffsetGaps.next(image, partition, log.logEndOffset(), size);
            fill(log, gap.end(), leaderEpoch);
            written.accept(gap);
        }
        for (OffsetGaps.Gap planned : OffsetGaps.of(image, partition)) {
            if (planned.start() <= log.logEndOffset() && log.logEndOffset() < planned.end()) {
                fill(log, planned.end(), leaderEpoch);
            }
        }
    }

    private static void fill(Log log, long end, int leaderEpoch) {
        while (log.logEndOffset() < end) {
            BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
            builder.skip((int) Math.min(BATCH_OFFSETS, end - log.logEndOffset()));
            ByteBuffer batch = builder.build(log.logEndOffset(), leaderEpoch);
            log.append(new ByteBuffer[] {batch}, List.of(BatchHeader.read(batch, batch.position())));
        }
        log.force();
    }
}
