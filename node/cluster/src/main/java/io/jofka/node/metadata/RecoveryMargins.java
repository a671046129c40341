package io.jofka.node.metadata;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** What a cluster skips when it continues from older metadata: logs and clients may have epochs and ids that it has never seen. */
public final class RecoveryMargins {
    public static final int EPOCHS = 10_000;
    public static final long PRODUCER_IDS = 1_000_000_000;

    private RecoveryMargins() {}

    /** The records of a snapshot of the image, with raised epochs and producer ids. */
    public static Stream<MetadataRecord> raised(MetadataImage image) {
        return Stream.concat(
                ImageRecords.of(image).stream()
                        .filter(record -> !(record instanceof MetadataRecord.ProducerIdBlock))
                        .map(record -> record instanceof MetadataRecord.Partition(UUID topic, PartitionImage partition)
                                ? new MetadataRecord.Partition(topic, raised(partition))
                                : record),
                Stream.of(new MetadataRecord.ProducerIdBlock(-1, 0, image.nextProducerId() + PRODUCER_IDS)));
    }

    /** Any replica may have fallen behind since, so only an election that compares the logs can choose among several. */
    private static PartitionImage raised(PartitionImage old) {
        boolean isReplicated = old.replicas().size() > 1;
        return new PartitionImage(
                old.partition(),
                old.replicas(),
                isReplicated ? List.of() : old.isr(),
                isReplicated ? List.of() : old.eligible(),
                isReplicated ? -1 : old.leader(),
                old.leaderEpoch() + EPOCHS,
                old.partitionEpoch() + EPOCHS,
                old.adding(),
                old.removing());
    }
}
