package io.jofka.runner;

import io.jofka.runner.Job.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs jobs in lanes, each of which has one {@link Worker} at a time. */
final class TestRun {
    private final WorkerCommand command;
    private final Duration timeout;
    private final Consumer<ClassResult> results;

    /** @param timeout the longest time that one class may take */
    TestRun(WorkerCommand command, Duration timeout, Consumer<ClassResult> results) {
        this.command = command;
        this.timeout = timeout;
        this.results = results;
    }

    void run(List<Job> jobs, int lanes) {
        JobQueue queue = new JobQueue(jobs);
        try (ExecutorService threads = Executors.newFixedThreadPool(lanes)) {
            IntStream.range(0, lanes)
                    .mapToObj(lane ->
                            CompletableFuture.runAsync(() -> runLane(last -> queue.next(lane, last)), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        // the tests of a release use fixed ports and the same containers
        Iterator<Job> last = Stream.of(Kind.RELEASE, Kind.LAST)
                .flatMap(kind -> jobs.stream().filter(job -> job.kind() == kind))
                .iterator();
        runLane(_ -> last.hasNext() ? Optional.of(last.next()) : Optional.empty());
    }

    private void runLane(Function<@Nullable Job, Optional<Job>> after) {
        Optional<Job> next = after.apply(null);
        while (next.isPresent()) {
            Job first = next.get();
            Path launched = Path.of(log(first) + ".launched");
            try (WorkerProcess worker = new WorkerProcess(command.of(first, launched), launched)) {
                boolean isReusable = true;
                while (isReusable && next.isPresent() && next.get().sharesJvmWith(first)) {
                    Job job = next.get();
                    ClassResult result = worker.run(job, log(job), timeout);
                    results.accept(result);
                    // a failed test may have left nodes and clients, which would disturb the next
                    isReusable = worker.isAlive() && !result.hasFailed();
                    next = after.apply(job);
                }
            }
        }
    }

    private Path log(Job job) {
        return command.project()
                .results()
                .resolve(job.module().name())
                .resolve(job.testClass().name() + ".log");
    }
}
