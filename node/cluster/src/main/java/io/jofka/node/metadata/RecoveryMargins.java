package io.jofka.node.metadata;

import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** What a cluster skips when it continues from older metadata: logs and clients may have epochs and ids that it has never seen. */
public final class RecoveryMargins {
    public static final int EPOCHS = 10_000;
    public static final long PRODUCER_IDS = 1_000_000_000;

    private RecoveryMargins() {}

    /** The records of a snapshot of the image in recovery mode, with raised epochs and producer ids, and all nodes offline. */
    public static Stream<MetadataRecord> raised(MetadataImage image) {
        return Stream.concat(
                ImageRecords.of(image).stream()
                        .filter(record -> !(record instanceof MetadataRecord.ProducerIdBlock))
                        .map(record -> switch (record) {
                            case MetadataRecord.Partition(UUID topic, PartitionImage partition) ->
                                new MetadataRecord.Partition(topic, raised(partition));
                            case MetadataRecord.NodeRegistered(NodeImage node) ->
                                new MetadataRecord.NodeRegistered(
                                        node.with(true, node.draining(), node.decommissioning()));
                            default -> record;
                        }),
                Stream.of(
                        new MetadataRecord.ProducerIdBlock(-1, 0, image.nextProducerId() + PRODUCER_IDS),
                        new MetadataRecord.NodeConfig("", Map.of(NodeConfigKeys.RECOVERY_MODE, Optional.of("true")))));
    }

    /** Any replica may have fallen behind or moved since, so only an election that compares the logs can choose a leader. */
    private static PartitionImage raised(PartitionImage old) {
        return new PartitionImage(
                old.partition(),
                old.replicas(),
                List.of(),
                List.of(),
                -1,
                old.leaderEpoch() + EPOCHS,
                old.partitionEpoch() + EPOCHS,
                old.adding(),
                old.removing());
    }

    public static boolean awaitsElections(ClusterImage image) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.isr().isEmpty());
    }
}
