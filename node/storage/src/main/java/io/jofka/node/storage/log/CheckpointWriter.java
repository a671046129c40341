package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the checkpoints of a directory. Not thread-safe: callers hold the directory's checkpoint lock. */
final class CheckpointWriter {
    private final LogContext context;
    private long number;

    /** The logs in the checkpoint on disk. */
    private Set<TopicPartition> checkpointed;

    CheckpointWriter(LogContext context, long lastNumber, Set<TopicPartition> checkpointed) {
        this.context = context;
        this.number = lastNumber;
        this.checkpointed = checkpointed;
    }

    /** Whether recovery after a crash would apply an entry of the checkpoint to this log. */
    boolean isCheckpointed(TopicPartition partition) {
        return checkpointed.contains(partition);
    }

    /**
     * Writes a checkpoint, durable on return, and then removes the truncation markers that it covers.
     *
     * @param unopened states of logs that were not opened
     * @param last whether closed logs may be marked clean
     */
    void write(List<LogState> unopened, List<SegmentLog> logs, boolean last) throws IOException {
        List<LogState> states = new ArrayList<>(unopened.size() + logs.size());
        states.addAll(unopened);
        List<Runnable> afterwards = new ArrayList<>();
        for (SegmentLog log : logs) {
            LogInternals internals = log.internals();
            int truncations = internals.truncations();
            boolean marked = internals.truncationMarker() != Long.MAX_VALUE;
            internals.beginCheckpoint();
            states.add(LogState.of(internals, last && internals.isClosed() && !internals.isDeleted()));
            if (marked) {
                afterwards.add(() -> removeTruncationMarker(internals, truncations));
            }
        }
        number++;
        Checkpoint.write(context.disk(), context.root(), number, states);
        checkpointed = states.stream().map(LogState::partition).collect(Collectors.toSet());
        context.metrics().checkpoints.increment();
        afterwards.forEach(Runnable::run);
    }

    void markClean() throws IOException {
        Checkpoint.markClean(context.disk(), context.root(), number);
    }

    private void removeTruncationMarker(LogInternals internals, int truncations) {
        synchronized (internals.forceLock()) {
            if (internals.truncations() == truncations && !internals.isDeleted()) {
                try {
                    context.disk().deleteIfExists(internals.paths.file(LogPaths.TRUNCATED));
                    // if a crash restored the marker, recovery would not notice missing records above it
                    context.disk().flushDirectory(internals.paths.directory());
                } catch (DiskFullException shortage) {
                    internals.markChanged();
                    return;
                } catch (IOException failure) {
                    throw context.health().takeOffline("remove a marker", failure);
                }
                internals.truncationMarkerRemoved();
            }
        }
    }
}
