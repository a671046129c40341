package io.jofka.node.records.produce;

import io.jofka.api.batch.Partitioner;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Chooses the partition for a record that names none. */
@FunctionalInterface
public interface PartitionChooser {
    /** @param sizeBytes approximate size of the record in a batch */
    int choose(@Nullable ByteBuffer key, int sizeBytes);

    /** Chooses by key, like Kafka's default partitioner. {@code keyless} chooses for records without a key. */
    static PartitionChooser byKey(int partitions, PartitionChooser keyless) {
        return (key, sizeBytes) -> key == null ? keyless.choose(null, sizeBytes) : ofKey(key, partitions);
    }

    private static int ofKey(ByteBuffer key, int partitions) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return Partitioner.forKey(bytes, partitions);
    }
}
