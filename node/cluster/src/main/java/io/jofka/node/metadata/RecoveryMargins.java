package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Margins added to epochs, offsets and producer ids after a recovery, since logs and clients may have newer values.
 *
 * <p>The recoveries of a cluster are numbered, and each one is an <i>attempt</i>. Attempts 1 to n add n² margins together. So attempt n ends beyond
 * all earlier ones, and the unclean elections after them, even if it starts from a copy of the files that is older than they are.
 */
public final class RecoveryMargins {
    public static final int EPOCHS = 10_000;

    /** Multiplies the offset gap, since the lost metadata may have had gaps from unclean elections. */
    public static final int OFFSET_GAPS = 10;

    public static final long PRODUCER_IDS = 1_000_000_000;

    /** Producer ids after this attempt leave room for restores below the highest id that a backup may have. */
    public static final int MAX_ATTEMPT = 30;

    private static final String TABLE = "recovery";

    /** The row with the number of the last attempt. */
    private static final String ATTEMPT = "attempt";

    /** The row with the number of margins that the offsets of a partition skip at its first election in recovery mode. */
    private static final String OFFSET_MARGINS = "offset-margins";

    private RecoveryMargins() {}

    /** The last attempt that led to this image; 0 if there was none, or an earlier version made it. */
    public static int attempt(ClusterImage image) {
        return stored(image, ATTEMPT, 0);
    }

    /** The number of margins that an attempt adds to this image. */
    public static int factor(ClusterImage image, int attempt) {
        return attempt * attempt - attempt(image) * attempt(image);
    }

    /** The number of offsets that a partition skips at its first election in recovery mode. */
    public static long offsetGap(ClusterImage image, EffectiveConfigs configs) {
        return Long.parseLong(configs.nodeValue(image, NodeConfigKeys.RECOVERY_GAP))
                * OFFSET_GAPS
                * stored(image, OFFSET_MARGINS, 1);
    }

    private static int stored(ClusterImage image, String row, int absent) {
        ByteString value = image.table(TABLE).rows().get(row);
        return value == null ? absent : Integer.parseInt(value.toStringUtf8());
    }

    /** The records of a snapshot of the image in recovery mode, with raised epochs and producer ids, and all nodes offline. */
    public static Stream<MetadataRecord> applyMargins(MetadataImage image, EffectiveConfigs configs, int attempt) {
        Invariant.check(attempt > attempt(image), "attempt %d after %d", attempt, attempt(image));
        int factor = factor(image, attempt);
        return Stream.concat(
                ImageRecords.of(image).stream()
                        .filter(record -> !(record instanceof MetadataRecord.ProducerIdBlock))
                        .map(record -> switch (record) {
                            case MetadataRecord.Partition(UUID topic, PartitionImage partition) ->
                                new MetadataRecord.Partition(topic, applyMargins(partition, factor * EPOCHS));
                            case MetadataRecord.NodeRegistered(NodeImage node) ->
                                new MetadataRecord.NodeRegistered(
                                        node.with(true, node.draining(), node.decommissioning()));
                            default -> record;
                        }),
                Stream.concat(
                        Stream.of(
                                new MetadataRecord.ProducerIdBlock(
                                        -1, 0, image.nextProducerId() + factor * PRODUCER_IDS),
                                new MetadataRecord.NodeConfig(
                                        "", Map.of(NodeConfigKeys.RECOVERY_MODE, Optional.of("true")))),
                        attemptRecords(image, configs, attempt)));
    }

    private static Stream<MetadataRecord> attemptRecords(MetadataImage image, EffectiveConfigs configs, int attempt) {
        // offsets are skipped only at an election, so those of an unfinished recovery are still due
        boolean isUnfinished = configs.isRecovering(image)
                && (awaitsElections(image) || image.topics().isEmpty());
        int offsetMargins = factor(image, attempt) + (isUnfinished ? stored(image, OFFSET_MARGINS, 1) : 0);
        return Stream.concat(
                MetadataLevel.upgradeRecords(image, MetadataLevel.MINIMUM).stream(),
                Stream.of(new MetadataRecord.TableChange(
                        TABLE,
                        image.table(TABLE).revision() + 1,
                        Map.of(ATTEMPT, row(attempt), OFFSET_MARGINS, row(offsetMargins)))));
    }

    private static Optional<ByteString> row(int value) {
        return Optional.of(ByteString.copyFromUtf8(Integer.toString(value)));
    }

    /** Any replica may have fallen behind or moved since, so only an election that compares the logs can choose a leader. */
    private static PartitionImage applyMargins(PartitionImage old, int epochs) {
        return new PartitionImage(
                old.partition(),
                old.replicas(),
                List.of(),
                List.of(),
                -1,
                old.leaderEpoch() + epochs,
                old.partitionEpoch() + epochs,
                old.adding(),
                old.removing());
    }

    public static boolean awaitsElections(ClusterImage image) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.isr().isEmpty());
    }

    /**
     * Producer ids are assigned from ranges of {@link #PRODUCER_IDS}; this is the number of the current one. Every recovery and every
     * restore moves to a range that the lost cluster had not reached.
     */
    public static long producerIdRange(ClusterImage image) {
        return image instanceof MetadataImage full ? full.nextProducerId() / PRODUCER_IDS : 0;
    }
}
