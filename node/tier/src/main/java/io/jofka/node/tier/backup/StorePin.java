package io.jofka.node.tier.backup;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.ProblemException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An exclusive lease for writing a backup and deleting old ones. It also pauses compaction and the deletion of tiered objects. Thread-safe; blocks. */
final class StorePin implements AutoCloseable {
    static final long LEASE_MS = 120_000;
    private static final long RENEWAL_MS = 20_000;
    private static final long WAIT_MS = 600_000;

    private final BackupContext cluster;
    private final BooleanSupplier isStopping;
    private final String owner;
    private long renewedMs;

    /** Waits for the end of another backup. */
    StorePin(BackupContext cluster, BooleanSupplier isStopping) {
        this.cluster = cluster;
        this.isStopping = isStopping;
        this.owner = cluster.currentImage()
                        .node(cluster.platform().nodeId())
                        .orElseThrow()
                        .incarnation() + " "
                + cluster.platform().node().random().nextLong();
        renewedMs = cluster.withRetries(WAIT_MS, () -> write(true));
    }

    private long write(boolean isFirst) {
        cluster.updateTable(BackupPins.TABLE, image -> {
            requireRunning();
            String holder = holder(image);
            if (!holder.equals(owner) && !isFirst) {
                throw BackupContext.rejection(
                        "The backup has paused for so long that its records may have been compacted or deleted.");
            } else if (!holder.equals(owner)
                    && image.nodes().stream()
                            .anyMatch(node -> !node.fenced()
                                    && holder.startsWith(node.incarnation().toString()))) {
                throw new ProblemException(Fault.OVERLOADED, "Another backup is running.");
            }
            return Map.of(BackupPins.STORE, Optional.of(BackupPins.row(cluster.wallMs() + LEASE_MS, owner)));
        });
        return cluster.wallMs();
    }

    private String holder(ClusterImage image) {
        return BackupPins.live(image, cluster.wallMs()).getOrDefault(BackupPins.STORE, "");
    }

    private void requireRunning() {
        if (isStopping.getAsBoolean()) {
            throw BackupContext.rejection("The node is shutting down.");
        }
    }

    /** Throws a problem unless the pin has lasted until now, as far as this node knows. */
    synchronized void renew() {
        requireRunning();
        if (cluster.wallMs() - renewedMs > RENEWAL_MS
                || !holder(cluster.currentImage()).equals(owner)) {
            renewedMs = write(false);
        }
    }

    /** Like {@link #renew}, but asks the controller. */
    void confirm() {
        var _ = cluster.latestImage();
        renew();
    }

    @Override
    public void close() {
        cluster.updateTable(
                BackupPins.TABLE,
                image -> holder(image).equals(owner) ? Map.of(BackupPins.STORE, Optional.empty()) : Map.of());
    }
}
