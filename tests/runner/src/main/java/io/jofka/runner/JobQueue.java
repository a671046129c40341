package io.jofka.runner;

import io.jofka.runner.Job.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the jobs that may run side by side. Clusters wait much of the time and unit tests never do, so each lane prefers
 * another kind. Only the first two lanes take clusters, which would starve each other. While a job of the kind
 * {@code FIRST} runs, all lanes prefer unit tests.
 */
final class JobQueue {
    private static final List<List<Kind>> PREFERENCES = List.of(
            List.of(Kind.FIRST, Kind.CLUSTER, Kind.BLACK_BOX, Kind.UNIT, Kind.MODEL),
            List.of(Kind.BLACK_BOX, Kind.CLUSTER, Kind.MODEL, Kind.UNIT),
            List.of(Kind.UNIT, Kind.MODEL, Kind.BLACK_BOX));

    private final List<Job> waiting;
    private final List<Job> running = new ArrayList<>();

    /** @param jobs in the order in which they should start */
    JobQueue(List<Job> jobs) {
        waiting = new ArrayList<>(jobs);
    }

    /**
     * The next job of a lane: one for the lane's warm JVM if possible, or else one of a module that no other lane has.
     *
     * @param finished the lane's previous job
     */
    synchronized Optional<Job> next(int lane, @Nullable Job finished) {
        running.remove(finished);
        List<Kind> kinds = PREFERENCES.get(Math.min(lane, PREFERENCES.size() - 1));
        boolean isPreparing =
                Stream.concat(waiting.stream(), running.stream()).anyMatch(job -> job.kind() == Kind.FIRST);
        Optional<Job> next = waiting.stream()
                .filter(job -> kinds.contains(job.kind()))
                .min(Comparator.comparing((Job job) -> isPreparing
                                && job.kind() != Kind.FIRST
                                && job.testClass().isBlackBox())
                        .thenComparingInt(job -> kinds.indexOf(job.kind()))
                        .thenComparing(job -> finished == null || !job.sharesJvmWith(finished))
                        .thenComparing(job -> running.stream().anyMatch(job::sharesJvmWith)));
        next.ifPresent(waiting::remove);
        next.ifPresent(running::add);
        return next;
    }
}
