package io.jofka.node.backup.save;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A lease that pauses compaction while a backup runs. Thread-safe; blocks. */
final class StorePin implements AutoCloseable {
    static final long LEASE_MS = 120_000;
    private static final long RENEWAL_MS = 20_000;
    private static final long WAIT_MS = 600_000;

    private final BackupContext cluster;
    private final BooleanSupplier isStopping;

    /** The row; empty if there is nothing to pin. */
    private final String key;

    private final String owner;
    private long renewedMs;

    /** Waits for the end of another backup. Its holder alone writes a backup, and no tiered object is deleted meanwhile. */
    static StorePin ofStore(BackupContext cluster, BooleanSupplier isStopping) {
        return new StorePin(cluster, isStopping, BackupPins.STORE, "");
    }

    /**
     * Waits for the end of a running backup, and repeats a read until no backup has run during it. It makes no backup wait for the read.
     * Taking the pin for a moment also keeps a backup that has stalled from finishing, and lets all nodes list the backups again.
     */
    static <T> T betweenBackups(BackupContext cluster, BooleanSupplier isStopping, Supplier<T> read) {
        ofStore(cluster, isStopping).close();
        return cluster.withRetries(WAIT_MS, () -> {
            FeatureTable before = cluster.latestImage().table(BackupPins.TABLE);
            if (before.rows().containsKey(BackupPins.STORE)) {
                ofStore(cluster, isStopping).close();
                before = cluster.latestImage().table(BackupPins.TABLE);
            }
            T result = read.get();
            if (before.rows().containsKey(BackupPins.STORE)
                    || cluster.latestImage().table(BackupPins.TABLE).revision() != before.revision()) {
                throw new ProblemException(Fault.OVERLOADED, "Another backup is running.");
            }
            return result;
        });
    }

    /** For a backup that goes elsewhere. */
    static StorePin ofTopics(BackupContext cluster, BooleanSupplier isStopping, List<UUID> topics) {
        String key = "folder/" + cluster.platform().node().random().nextUuid();
        return new StorePin(cluster, isStopping, topics.isEmpty() ? "" : key, " " + topics);
    }

    private StorePin(BackupContext cluster, BooleanSupplier isStopping, String key, String subject) {
        this.key = key;
        this.cluster = cluster;
        this.isStopping = isStopping;
        this.owner = cluster.currentImage()
                        .node(cluster.platform().nodeId())
                        .orElseThrow()
                        .incarnation() + " "
                + cluster.platform().node().random().nextLong() + subject;
        renewedMs = key.isEmpty() ? 0 : cluster.withRetries(WAIT_MS, () -> write(true));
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
            Map<String, Optional<ByteString>> rows = new HashMap<>();
            Set<String> live = BackupPins.live(image, cluster.wallMs()).keySet();
            Sets.difference(image.table(BackupPins.TABLE).rows().keySet(), live)
                    .forEach(old -> rows.put(old, Optional.empty()));
            rows.put(key, Optional.of(BackupPins.row(cluster.wallMs() + LEASE_MS, owner)));
            return rows;
        });
        return cluster.wallMs();
    }

    private String holder(ClusterImage image) {
        return BackupPins.live(image, cluster.wallMs()).getOrDefault(key, "");
    }

    private void requireRunning() {
        if (isStopping.getAsBoolean()) {
            throw BackupContext.rejection("The node is shutting down, or the client has left.");
        }
    }

    /** Throws a problem unless the pin has lasted until now, as far as this node knows. */
    synchronized void renew() {
        requireRunning();
        if (!key.isEmpty()
                && (cluster.wallMs() - renewedMs > RENEWAL_MS
                        || !holder(cluster.currentImage()).equals(owner))) {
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
        if (key.isEmpty()) {
            return;
        }
        cluster.updateTable(
                BackupPins.TABLE, image -> holder(image).equals(owner) ? Map.of(key, Optional.empty()) : Map.of());
    }
}
