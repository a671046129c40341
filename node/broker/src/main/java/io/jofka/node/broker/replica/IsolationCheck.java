package io.jofka.node.broker.replica;

import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Detects leaders on this node that can no longer acknowledge anything: no controller answers, so the in-sync replicas
 * cannot shrink, and at least one of them does not fetch. Another node may lead by now, so callers should not wait for
 * this one. Thread-safe.
 */
record IsolationCheck(int self, MetadataImages images, Clock clock) {
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    boolean isIsolated(LeaderReplica leader) {
        if (images.contact() != MetadataImages.ControllerContact.LOST) {
            return false;
        }
        long now = clock.nanos();
        return inSync(leader.partition()).stream()
                .anyMatch(node -> node != self && leader.followers().isSilent(node, now, SILENT_NANOS));
    }

    private List<Integer> inSync(TopicPartition partition) {
        return images.current().partition(partition).map(PartitionImage::isr).orElse(List.of());
    }
}
