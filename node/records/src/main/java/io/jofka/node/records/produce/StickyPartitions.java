package io.jofka.node.records.produce;

import io.jofka.node.common.RandomSource;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Chooses partitions for records without a key: one partition receives about {@link #STICK_BYTES} before another is
 * chosen (KIP-794). This applies across requests, so that small requests share a batch and a flush. Topics are hashed
 * to a few hundred byte counters; topics that share a counter only switch partitions sooner. Thread-safe and lock-free.
 */
public final class StickyPartitions {
    /** The default batch size of Kafka clients. */
    private static final long STICK_BYTES = 16 << 10;

    private static final int SLOTS = 512;

    private final AtomicLongArray sent = new AtomicLongArray(SLOTS);
    private final long salt;

    public StickyPartitions(RandomSource seed) {
        this.salt = seed.nextLong();
    }

    /** The chooser for this topic. It avoids partitions without a leader if possible. */
    public PartitionChooser of(TopicImage topic) {
        return (key, sizeBytes) -> choose(topic, sizeBytes);
    }

    private int choose(TopicImage topic, int sizeBytes) {
        int partitions = topic.partitions().size();
        long id = topic.id().getLeastSignificantBits() ^ topic.id().getMostSignificantBits();
        int slot = (int) (mix(id) & (SLOTS - 1));
        long turn = sent.getAndAdd(slot, sizeBytes) / STICK_BYTES;
        int choice = (int) Long.remainderUnsigned(mix((turn + salt) ^ id), partitions);
        for (int i = 0; i < partitions; i++) {
            PartitionImage candidate = topic.partitions().get((choice + i) % partitions);
            if (candidate.leader() >= 0) {
                return candidate.partition();
            }
        }
        return choice;
    }

    /** The SplitMix64 finalizer: every output bit depends on every input bit. */
    private static long mix(long value) {
        long z = value + 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
