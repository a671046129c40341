package io.jofka.node.records.search;

import io.jofka.api.batch.Partitioner;
import java.nio.ByteBuffer;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A key in a partition. If the key chose it, this tells how many partitions the topic can have had at that time, and a topic only
 * grows.
 *
 * @param byDefault the partition counts with which the partitioner of Jofka and of Kafka's Java client gives this partition
 * @param byLibrdkafka likewise
 */
record KeyPlacement(IntSummaryStatistics byDefault, IntSummaryStatistics byLibrdkafka) {
    /** @param history the partition counts that the topic has had */
    static KeyPlacement of(ByteBuffer key, int partition, List<Integer> history) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        long crc = crc(bytes);
        return new KeyPlacement(
                counts(history, count -> Partitioner.forKey(bytes, count) == partition),
                counts(history, count -> crc % count == partition));
    }

    private static IntSummaryStatistics counts(List<Integer> history, IntPredicate givesPartition) {
        return history.stream()
                .mapToInt(Integer::intValue)
                .filter(givesPartition)
                .summaryStatistics();
    }

    static long crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }

    /** Whether a partitioner gives this placement only with more partitions than these. */
    boolean needsMoreThan(int partitions) {
        return Stream.of(byDefault, byLibrdkafka).anyMatch(some -> some.getCount() > 0 && some.getMin() > partitions);
    }

    /** 1 if only librdkafka explains this placement, -1 if only the default does, and otherwise 0. */
    int evidenceOfLibrdkafka() {
        return Long.signum(byLibrdkafka.getCount()) - Long.signum(byDefault.getCount());
    }

    /**
     * Positive if this placement is the later one, negative if the other is, and 0 if that is not known.
     *
     * @param isOfLibrdkafka asked only if both partitioners explain both placements, in different ways
     */
    int order(KeyPlacement other, BooleanSupplier isOfLibrdkafka) {
        OptionalInt usual = order(byDefault, other.byDefault);
        OptionalInt librdkafka = order(byLibrdkafka, other.byLibrdkafka);
        boolean isUsual = librdkafka.isEmpty()
                || usual.equals(librdkafka)
                || (usual.isPresent() && !isOfLibrdkafka.getAsBoolean());
        return (isUsual ? usual : librdkafka).orElse(0);
    }

    private static OptionalInt order(IntSummaryStatistics one, IntSummaryStatistics other) {
        if (one.getCount() == 0 || other.getCount() == 0) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(one.getMin() > other.getMax() ? 1 : other.getMin() > one.getMax() ? -1 : 0);
    }
}
