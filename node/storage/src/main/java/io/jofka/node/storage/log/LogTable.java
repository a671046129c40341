package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The logs of a {@link LogDirectory}, and the known state of those not opened yet. Thread-safe. */
final class LogTable {
    private final boolean clean;

    /** States of logs not opened yet. */
    @GuardedBy("this")
    private final Map<TopicPartition, LogState> unopened;

    /** Logs found on disk or in the checkpoint and not opened yet. */
    @GuardedBy("this")
    private final Set<TopicPartition> known;

    /** States of logs whose folders are gone. They stay in the checkpoint until it is known whether they are needed. */
    @GuardedBy("this")
    private final Map<TopicPartition, LogState> missing;

    /** Logs opened by this process, including closed ones, which the last checkpoint needs. */
    @GuardedBy("this")
    private final Map<TopicPartition, SegmentLog> opened = new HashMap<>();

    @GuardedBy("this")
    private boolean changed = true;

    @GuardedBy("this")
    private boolean closing;

    /**
     * What is known about a log before it is opened.
     *
     * @param trusted whether the files match the state, because the log was closed cleanly
     * @param truncationMarker offset of the truncation marker; {@code Long.MAX_VALUE} without one
     */
    record Entry(@Nullable LogState state, boolean trusted, long truncationMarker) {}

    LogTable(DirectoryInventory inventory) {
        this.clean = inventory.clean();
        this.unopened = inventory.states();
        this.known = inventory.partitions();
        this.missing = new HashMap<>(inventory.missing());
    }

    synchronized Set<TopicPartition> list() {
        Set<TopicPartition> all = new TreeSet<>((one, other) -> one.toString().compareTo(other.toString()));
        all.addAll(known);
        opened.forEach((partition, log) -> {
            if (!log.internals().isDeleted()) {
                all.add(partition);
            }
        });
        return all;
    }

    synchronized boolean contains(TopicPartition partition) {
        SegmentLog log = opened.get(partition);
        return log == null ? known.contains(partition) : !log.internals().isDeleted();
    }

    synchronized List<TopicPartition> missing() {
        return List.copyOf(missing.keySet());
    }

    synchronized boolean isMissing(TopicPartition partition) {
        return missing.containsKey(partition);
    }

    synchronized void forgetMissing(TopicPartition partition) {
        changed |= missing.remove(partition) != null;
    }

    /** The log as it was opened last, even if it has been closed since. */
    synchronized Optional<SegmentLog> latest(TopicPartition partition) {
        return Optional.ofNullable(opened.get(partition))
                .filter(log -> !log.internals().isDeleted());
    }

    /** Returns what is known about a log; empty if it does not exist. */
    synchronized Optional<Entry> find(TopicPartition partition, boolean online) {
        requireNotOpen(partition);
        SegmentLog before = opened.get(partition);
        if (before != null && !before.internals().isDeleted()) {
            return Optional.of(new Entry(
                    LogState.of(before.internals(), true),
                    online,
                    before.internals().truncationMarker()));
        }
        if (missing.containsKey(partition)) {
            return Optional.of(new Entry(missing.get(partition), false, Long.MAX_VALUE));
        }
        return known.contains(partition)
                ? Optional.of(new Entry(unopened.get(partition), clean, Long.MAX_VALUE))
                : Optional.empty();
    }

    /** @throws IllegalStateException if the log is open or the directory is closing */
    synchronized void requireNotOpen(TopicPartition partition) {
        if (closing) {
            throw new IllegalStateException("the log directory is closing");
        }
        SegmentLog old = opened.get(partition);
        if (old != null && !old.internals().isClosed()) {
            throw new IllegalStateException("log " + partition + " is open");
        }
    }

    synchronized void register(TopicPartition partition, SegmentLog log) {
        requireNotOpen(partition);
        opened.put(partition, log);
        unopened.remove(partition);
        missing.remove(partition);
        known.remove(partition);
        changed = true;
    }

    synchronized void remove(TopicPartition partition) {
        requireNotOpen(partition);
        known.remove(partition);
        unopened.remove(partition);
        missing.remove(partition);
        opened.remove(partition);
        changed = true;
    }

    /** The logs opened by this process, including closed ones but not deleted ones. */
    synchronized List<SegmentLog> opened() {
        opened.values().removeIf(log -> log.internals().isDeleted());
        return new ArrayList<>(opened.values());
    }

    /** The contents of a checkpoint: states of the logs not opened yet, and the opened logs. */
    record Contents(List<LogState> unopened, List<SegmentLog> opened) {}

    /** An atomic snapshot: a log that is being opened is in exactly one of the two lists. */
    synchronized Contents contents() {
        List<LogState> states = Stream.concat(unopened.values().stream(), missing.values().stream())
                .map(state -> clean ? state : state.asUnclean())
                .toList();
        return new Contents(states, opened());
    }

    /**
     * Whether the state of every log is known. After a crash it is known only once the log has been opened; if one is
     * missing, the next start must scan the folders.
     */
    synchronized boolean hasAllStates() {
        return missing.isEmpty() && unopened.keySet().containsAll(known);
    }

    /** Whether logs were added or removed since the last call. */
    synchronized boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    synchronized void markChanged() {
        changed = true;
    }

    /** Prevents logs from being opened from now on. Returns false if that was already the case. */
    synchronized boolean markClosing() {
        boolean first = !closing;
        closing = true;
        return first;
    }
}
