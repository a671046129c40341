package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.Log;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A partition that the image assigns to this node as leader: being opened, serving, or unavailable. Changes that arrive
 * before the log is open are applied afterwards. Thread-safe.
 */
final class LedPartition {
    private final TopicPartition partition;
    private final CompletableFuture<Found> opened = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> gone = new CompletableFuture<>();

    private final PreviousRole previous;
    private PartitionImage image;
    private PartitionSettings settings;
    private boolean deleted;
    private boolean closed;
    private boolean failed;
    private @Nullable LeaderReplica leader;
    private volatile Found found = new Found.Opening(opened);

    LedPartition(TopicPartition partition, PartitionImage image, PartitionSettings settings, PreviousRole previous) {
        this.previous = previous;
        this.partition = partition;
        this.image = image;
        this.settings = settings;
    }

    TopicPartition partition() {
        return partition;
    }

    Found found() {
        return found;
    }

    boolean isOffline() {
        return switch (found) {
            case Found.Here h -> h.leader().offline() != null;
            case Found.Opening o -> false;
            case Found.NotHere n -> true;
        };
    }

    /** Completes when the partition serves or is known to be unavailable. */
    CompletableFuture<Found> opened() {
        return opened;
    }

    synchronized @Nullable LeaderReplica leader() {
        return leader;
    }

    /** What this node knows about the partition once it is closed. */
    synchronized PreviousRole role() {
        return leader == null ? previous : leader.role();
    }

    /** Opens the log; called once, on an opener thread. */
    void open(LogStore store, LeaderOpener opener) {
        PartitionImage asked;
        PartitionSettings with;
        synchronized (this) {
            if (deleted || closed) {
                notHere(Fault.NOT_LEADER, "The partition was removed from this node before it opened.");
                if (deleted) {
                    store.remove(partition);
                }
                gone.complete(null);
                return;
            }
            asked = image;
            with = settings;
        }
        Log log = store.open(partition, with.log());
        LeaderReplica made;
        try {
            made = opener.open(partition, log, asked, with, previous);
        } catch (RuntimeException e) {
            log.close();
            throw e;
        }
        synchronized (this) {
            leader = made;
            found = new Found.Here(made);
            if (!settings.equals(with)) {
                made.configure(settings);
            }
            if (!image.equals(asked)) {
                made.reassign(image);
            }
            if (deleted || closed) {
                finish(made);
            }
        }
        opened.complete(found);
    }

    /** Called when the log could not be opened. */
    synchronized void failed(LogStore store, Fault fault, String detail) {
        failed = true;
        notHere(fault, detail);
        if (deleted) {
            store.remove(partition);
        }
        if (deleted || closed) {
            gone.complete(null);
        }
    }

    private void notHere(Fault fault, String detail) {
        found = new Found.NotHere(fault, detail);
        opened.complete(found);
    }

    /** Applies the newest image. */
    synchronized void update(PartitionImage newImage, PartitionSettings newSettings) {
        LeaderReplica now = leader;
        if (!newSettings.equals(settings)) {
            settings = newSettings;
            if (now != null) {
                now.configure(newSettings);
            }
        }
        if (!newImage.equals(image)) {
            image = newImage;
            if (now != null) {
                now.reassign(newImage);
            }
        }
    }

    /** Whether the newer image turns the partition into a copy, or promotes it. */
    synchronized boolean isSwitchedBy(PartitionImage newImage) {
        return CopyEpochs.isCopy(image.leaderEpoch()) != CopyEpochs.isCopy(newImage.leaderEpoch());
    }

    /** Whether {@link #close} was called. */
    synchronized boolean isClosed() {
        return closed;
    }

    /** Stops serving and closes the log. */
    synchronized CompletableFuture<@Nullable Void> close(Fault fault, String detail) {
        closed = true;
        LeaderReplica now = leader;
        if (now != null) {
            var _ = now.close(fault, detail).whenComplete((v, e) -> gone.complete(null));
        } else if (failed) {
            gone.complete(null);
        }
        return gone;
    }

    /** Stops serving and deletes the files, after a committed record has deleted the topic. */
    synchronized void delete(Runnable removeFiles) {
        deleted = true;
        LeaderReplica now = leader;
        if (now != null) {
            finish(now);
        } else if (failed) {
            removeFiles.run();
            gone.complete(null);
        }
    }

    private void finish(LeaderReplica now) {
        var _ = (deleted ? now.delete() : now.close(Fault.NOT_LEADER, "This node does not lead the partition."))
                .whenComplete((v, e) -> gone.complete(null));
    }
}
