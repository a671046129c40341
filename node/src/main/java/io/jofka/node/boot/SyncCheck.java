package io.jofka.node.boot;

import io.jofka.node.common.Clock;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Whether this node has been online with all its replicas in sync once since its start. New topics can then be placed
 * on it, and a rolling restart can continue with the next node. Later lag changes nothing, and after a time limit the
 * node counts as ready in any case. Thread-safe.
 */
final class SyncCheck {
    private final int self;
    private final Supplier<ClusterImage> images;
    private final Clock clock;
    private final long limitNanos;
    private final long startedNanos;
    private volatile boolean done;

    SyncCheck(int self, Supplier<ClusterImage> images, Clock clock, long limitMs) {
        this.self = self;
        this.images = images;
        this.clock = clock;
        this.limitNanos = TimeUnit.MILLISECONDS.toNanos(limitMs);
        this.startedNanos = clock.nanos();
    }

    boolean isDone() {
        if (!done) {
            done = clock.nanos() - startedNanos >= limitNanos || isInSync(images.get());
        }
        return done;
    }

    private boolean isInSync(ClusterImage image) {
        boolean isFenced = image.node(self).filter(NodeImage::fenced).isPresent();
        return !isFenced
                && image.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .noneMatch(this::isBehind);
    }

    /** Replicas that are being moved here, and those without a leader to copy from, need not be in sync. */
    private boolean isBehind(PartitionImage partition) {
        return partition.leader() >= 0
                && partition.replicas().contains(self)
                && !partition.adding().contains(self)
                && !partition.isr().contains(self);
    }
}
