package io.jofka.streams.engine;

import io.jofka.streams.engine.CallStep.CallResult;
import io.jofka.streams.state.Bytes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Functions that {@link Workers} call for a task. Those for one key follow each other, and what they return continues in the
 * order of the events.
 */
final class AsyncCalls {
    /** A step queues at most this many events per concurrent call while an earlier call is unfinished. */
    private static final int QUEUE_FACTOR = 4;

    private final Workers workers;
    private final Map<Integer, Lane> lanes = new TreeMap<>();

    AsyncCalls(Workers workers) {
        this.workers = workers;
    }

    /** The calls of one step. */
    private static final class Lane {
        private final int atOnce;
        private final ArrayDeque<Call<?, ?, ?>> all = new ArrayDeque<>();
        private final ArrayDeque<Call<?, ?, ?>> ready = new ArrayDeque<>();
        private final Map<Bytes, Call<?, ?, ?>> lastOfKey = new HashMap<>();
        private int running;

        Lane(int atOnce) {
            this.atOnce = atOnce;
        }
    }

    private static final class Call<K, V, R> implements Runnable {
        private final CallStep<K, V, R> step;
        private final Event<K, V> event;
        private final @Nullable SourceRecord cause;
        private final Lane lane;
        private final Workers workers;
        private @Nullable CallResult<R> response;
        private @Nullable Call<?, ?, ?> next;
        private boolean hasEnded;

        Call(CallStep<K, V, R> step, Event<K, V> event, @Nullable SourceRecord cause, Lane lane, Workers workers) {
            this.step = step;
            this.event = event;
            this.cause = cause;
            this.lane = lane;
            this.workers = workers;
        }

        /** Runs on a worker, outside of the task's thread. */
        @Override
        public void run() {
            for (int left = step.errors().retries(); response == null; left--) {
                try {
                    response = new CallResult<>(step.function().apply(event.requireValue()), null);
                } catch (RuntimeException | StackOverflowError e) {
                    if (left > 0) {
                        workers.pause(step.errors().pauseMs());
                    } else {
                        response = new CallResult<>(
                                null, e instanceof RuntimeException known ? known : new IllegalStateException(e));
                    }
                }
            }
        }

        void resume(Task task) {
            CallResult<R> given = response;
            if (given == null) {
                throw new TaskFailure("The function of a call ended with an error of the program. See its log.", null);
            }
            task.resume(cause, () -> step.output().forward(event.with(given), task));
        }
    }

    <K, V, R> void submit(CallStep<K, V, R> step, Event<K, V> event, @Nullable SourceRecord cause) {
        Lane lane = lanes.computeIfAbsent(step.number(), any -> new Lane(step.concurrency()));
        Call<K, V, R> call = new Call<>(step, event, cause, lane, workers);
        lane.all.add(call);
        Bytes key = event.keyBytes();
        Call<?, ?, ?> before = key == null ? null : lane.lastOfKey.put(key, call);
        if (before == null) {
            lane.ready.add(call);
            begin(lane);
        } else {
            before.next = call;
        }
    }

    private void begin(Lane lane) {
        while (lane.running < lane.atOnce && !lane.ready.isEmpty()) {
            lane.running++;
            workers.submit(lane.ready.remove());
        }
    }

    private void collect() {
        for (Runnable work = workers.pollCompleted(); work != null; work = workers.pollCompleted()) {
            Call<?, ?, ?> call = (Call<?, ?, ?>) work;
            call.hasEnded = true;
            call.lane.running--;
            if (call.next != null) {
                call.lane.ready.add(call.next);
            } else if (call.event.keyBytes() != null) {
                call.lane.lastOfKey.remove(call.event.keyBytes());
            }
            begin(call.lane);
        }
    }

    /** Lets the next event continue whose function has returned. Returns whether there was one. */
    boolean resume(Task task) {
        if (lanes.isEmpty()) {
            return false;
        }
        collect();
        for (Lane lane : lanes.values()) {
            Call<?, ?, ?> first = lane.all.peek();
            if (first != null && first.hasEnded) {
                lane.all.remove();
                first.resume(task);
                return true;
            }
        }
        return false;
    }

    /** Whether too many events wait to take another record. */
    boolean isFull() {
        if (lanes.isEmpty()) {
            // asked for each record, and most topologies have no calls
            return false;
        }
        return lanes.values().stream().anyMatch(lane -> lane.all.size() >= lane.atOnce * QUEUE_FACTOR);
    }

    boolean isEmpty() {
        return lanes.values().stream().allMatch(lane -> lane.all.isEmpty());
    }

    /** Time of the oldest event that has yet to continue; {@code otherwise} if that is less. */
    long oldestEventTime(long otherwise) {
        long least = otherwise;
        for (Lane lane : lanes.values()) {
            for (Call<?, ?, ?> call : lane.all) {
                least = Math.min(least, call.event.timeMs());
            }
        }
        return least;
    }
}
