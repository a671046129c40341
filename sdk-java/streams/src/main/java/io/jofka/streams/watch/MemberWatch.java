package io.jofka.streams.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tasks that run in a member, and what all that ever ran there have done. Thread-safe. */
public final class MemberWatch {
    private final Map<Integer, TaskWatch> tasks = new TreeMap<>();
    /** Events in, out and failed by step, of tasks that have ended. */
    private long[][] ended = new long[3][0];

    /** A task begins. Close the result when it ends. */
    public synchronized TaskWatch begin(int number) {
        TaskWatch watch = new TaskWatch(number, this::end);
        tasks.put(number, watch);
        return watch;
    }

    private synchronized void end(TaskWatch task) {
        if (tasks.remove(task.number(), task)) {
            ended = add(ended, task.stats());
        }
    }

    private static long[][] add(long[][] counts, @Nullable TaskStats more) {
        if (more == null) {
            return counts;
        }
        return new long[][] {
            sum(counts[0], more.in()), sum(counts[1], more.out()), sum(counts[2], more.errors()),
        };
    }

    private static long[] sum(long[] some, long[] others) {
        long[] sum = others.clone();
        for (int i = 0; i < some.length; i++) {
            sum[i] += some[i];
        }
        return sum;
    }

    /** Returns the events in, out and failed by step. */
    synchronized long[][] counts(int steps) {
        long[][] counts = {new long[steps], new long[steps], new long[steps]};
        for (int i = 0; i < counts.length; i++) {
            counts[i] = ended[i].length == 0 ? counts[i] : ended[i];
        }
        for (TaskWatch task : tasks.values()) {
            counts = add(counts, task.stats());
        }
        return counts;
    }

    /** Sorted by number. */
    synchronized List<TaskWatch> tasks() {
        return new ArrayList<>(tasks.values());
    }
}
