package io.jofka.node.metadata;

import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Margins added to epochs, offsets and producer ids after a recovery, since logs and clients may have newer values. */
public final class RecoveryMargins {
    public static final int EPOCHS = 10_000;

    /** Multiplies the offset gap, since the lost metadata may have had gaps from unclean elections. */
    public static final int OFFSET_GAPS = 10;

    public static final long PRODUCER_IDS = 1_000_000_000;

    private RecoveryMargins() {}

    /** The records of a snapshot of the image in recovery mode, with raised epochs and producer ids, and all nodes offline. The factor multiplies all margins. */
    public static Stream<MetadataRecord> applyMargins(MetadataImage image, EffectiveConfigs configs, int factor) {
        Map<String, Optional<String>> mode = new HashMap<>(Map.of(NodeConfigKeys.RECOVERY_MODE, Optional.of("true")));
        if (factor > 1) {
            long gap = Long.parseLong(configs.nodeValue(image, NodeConfigKeys.RECOVERY_GAP));
            mode.put(NodeConfigKeys.RECOVERY_GAP.name(), Optional.of(Long.toString(factor * gap)));
        }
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
                Stream.of(
                        new MetadataRecord.ProducerIdBlock(-1, 0, image.nextProducerId() + factor * PRODUCER_IDS),
                        new MetadataRecord.NodeConfig("", mode)));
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

    /** The sum of the factors of all recoveries and restores that led to this image, as its producer ids show it. */
    public static long appliedFactor(ClusterImage image) {
        return image instanceof MetadataImage full ? full.nextProducerId() / PRODUCER_IDS : 0;
    }
}
