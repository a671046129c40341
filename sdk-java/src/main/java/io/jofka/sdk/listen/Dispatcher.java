package io.jofka.sdk.listen;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Shares the {@link PartitionLanes} of a listener between the thread that polls and those of the handlers. Thread-safe. */
public final class Dispatcher {
    private static final long LANE_BYTES = 1 << 20;
    private static final int SPARE_LANES = 7;
    /** How long an interrupted handler may clean up before its partition goes to the next owner. */
    private static final Duration CLEAN_UP_TIME = Duration.ofSeconds(5);

    private final PartitionLanes lanes;
    private final Runnable wakeUpPoll;
    private final Map<Turn, Progress> progress = new HashMap<>();
    private boolean hasPaused;
    private boolean isClosed;
    private boolean isAborted;

    /** The thread of a turn, and since when it is known to be at one record. */
    private record Progress(Thread thread, int handled, long sinceNanos) {}

    /** @param wakeUpPoll is called when a paused partition may have room again */
    public Dispatcher(int concurrency, Runnable wakeUpPoll) {
        this.lanes = new PartitionLanes(LANE_BYTES, (concurrency + SPARE_LANES) * LANE_BYTES);
        this.wakeUpPoll = wakeUpPoll;
    }

    public synchronized void assign(Set<PartitionName> partitions) {
        lanes.assign(partitions);
    }

    /** Takes the records of a poll, and returns what the consumer has to do before the next. */
    public synchronized PartitionLanes.Flow add(List<FetchedRecord> records) {
        lanes.add(records);
        if (!records.isEmpty()) {
            notifyAll();
        }
        PartitionLanes.Flow flow = lanes.takeFlow();
        hasPaused = !flow.paused().isEmpty();
        return flow;
    }

    /** Waits for the next turn of the calling thread; null once the listener is closed. */
    public synchronized @Nullable Turn take() {
        while (!isClosed) {
            long now = System.nanoTime();
            Turn turn = lanes.next(now);
            if (turn != null) {
                // an interrupt of an earlier turn must not fail this one
                Thread.interrupted();
                progress.put(turn, new Progress(Thread.currentThread(), 0, now));
                return turn;
            }
            pause(lanes.waitNanos(now));
        }
        return null;
    }

    /** Only {@link #close} ends the threads of a listener; an interrupt just ends the pause. */
    private void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, Math.min(nanos, Timeouts.FOREVER.toNanos()));
        } catch (InterruptedException ignored) {
            // the caller checks its condition again
        }
    }

    /** @param retryAfter null if the current record has not failed */
    public void end(Turn turn, boolean usesAttempt, @Nullable Duration retryAfter) {
        boolean wakes;
        synchronized (this) {
            progress.remove(turn);
            if (retryAfter == null) {
                lanes.end(turn);
            } else {
                lanes.retry(turn, usesAttempt, Timeouts.endNanos(retryAfter));
            }
            wakes = hasPaused;
            notifyAll();
        }
        if (wakes) {
            wakeUpPoll.run();
        }
    }

    /**
     * Called by a handler thread after a failure, to clear its interrupt and deal with the record. Returns false if the record is
     * left to the next owner of the partition instead.
     */
    public synchronized boolean resume(Turn turn) {
        Thread.interrupted();
        if (turn.isStopped() || isClosed) {
            return false;
        }
        turn.resume();
        progress.put(turn, new Progress(Thread.currentThread(), turn.handled(), System.nanoTime()));
        return true;
    }

    /** Interrupts handlers that take too long, and makes long turns end if other partitions wait. Returns the interrupted turns. */
    public synchronized List<Turn> supervise(Duration maxHandlerTime) {
        long now = System.nanoTime();
        if (lanes.waitNanos(now) == 0) {
            progress.keySet().forEach(Turn::askToEnd);
        }
        progress.replaceAll((turn, seen) -> {
            int handled = turn.handled();
            return handled == seen.handled() ? seen : new Progress(seen.thread(), handled, now);
        });
        List<Turn> overdue = new ArrayList<>();
        progress.forEach((turn, seen) -> {
            if (now - seen.sinceNanos() > maxHandlerTime.toNanos() && turn.cancel(seen.handled())) {
                seen.thread().interrupt();
                overdue.add(turn);
            }
        });
        return overdue;
    }

    public synchronized OptionalLong firstUnhandled(PartitionName partition) {
        return lanes.firstUnhandled(partition);
    }

    /** The offsets to commit, given the consumer's positions. Call it in the thread that polls. */
    public synchronized Map<PartitionName, Long> handled(Map<PartitionName, Long> positions) {
        Map<PartitionName, Long> offsets = new HashMap<>(positions);
        offsets.replaceAll(
                (partition, position) -> lanes.firstUnhandled(partition).orElse(position));
        return offsets;
    }

    /**
     * Gives up partitions: waits for their handlers, and interrupts them after the timeout. Returns the offsets to commit.
     *
     * @param positions of the consumer in these partitions
     */
    public synchronized Map<PartitionName, Long> release(
            Set<PartitionName> partitions, Map<PartitionName, Long> positions, Duration timeout) {
        lanes.stop(partitions);
        long endNanos = Timeouts.endNanos(timeout);
        while (isRunning(partitions) && !isAborted && endNanos - System.nanoTime() > 0) {
            pause(endNanos - System.nanoTime());
        }
        progress.forEach((turn, seen) -> {
            if (partitions.contains(turn.partition())) {
                turn.cancel();
                seen.thread().interrupt();
            }
        });
        endNanos = Timeouts.endNanos(CLEAN_UP_TIME);
        while (isRunning(partitions) && endNanos - System.nanoTime() > 0) {
            pause(endNanos - System.nanoTime());
        }
        Map<PartitionName, Long> offsets = handled(positions);
        lanes.remove(partitions);
        return offsets;
    }

    public synchronized boolean isRunning(Set<PartitionName> partitions) {
        return progress.keySet().stream().anyMatch(turn -> partitions.contains(turn.partition()));
    }

    /** Starts no further record, and ends the handler threads. With {@code aborts}, {@link #release} does not wait for them. */
    public synchronized void close(boolean aborts) {
        isClosed = true;
        isAborted |= aborts;
        lanes.stop(lanes.partitions());
        notifyAll();
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }
}
