package io.jofka.tests.product;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Shrinker;
import io.jofka.tests.product.site.Transcript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs plans side by side, since each of them mostly waits, and shrinks the first one that fails. */
public final class PlanSearch {
    private static final int PARALLEL = Integer.getInteger("plans.parallel", 3);
    private static final Duration SHRINKING = Duration.ofMinutes(Long.getLong("shrink.minutes", 10));
    private static final Duration DEADLINE = Duration.ofSeconds(Long.getLong("deadline.seconds", 90));
    /** Each try that fails by waiting in vain takes this long. */
    private static final Duration DEADLINE_OF_TRIES = Duration.ofSeconds(6);

    private static final int TRIES = 3;

    private PlanSearch() {}

    /** Fails with the shrunk plan, which is also in {@code tests/target/plans}. Each name says how to repeat its plan. */
    public static void run(SequencedMap<String, Plan> plans) {
        Deque<String> waiting = new java.util.concurrent.ConcurrentLinkedDeque<>(plans.keySet());
        Map<String, Failure> failures = Collections.synchronizedMap(new LinkedHashMap<>());
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
            IntStream.range(0, PARALLEL)
                    .mapToObj(_ -> CompletableFuture.runAsync(() -> runLane(plans, waiting, failures), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        for (Map.Entry<String, Failure> failed : failures.entrySet()) {
            Failure failure = shrink(failed.getValue());
            throw new AssertionError(failed.getKey() + ": " + failure.message() + "\n" + failure.plan()
                    + "This plan is in " + save(failed.getKey() + "-shrunk", failure)
                    + ", and its requests are in the log beside it.");
        }
    }

    private static void runLane(Map<String, Plan> plans, Deque<String> waiting, Map<String, Failure> failures) {
        for (String name = waiting.poll();
                name != null && (failures.isEmpty() || SHRINKING.isZero());
                name = waiting.poll()) {
            Plan plan = Objects.requireNonNull(plans.get(name));
            long began = System.nanoTime();
            Transcript transcript = new Transcript();
            Optional<Failure> failure = PlanRun.run(plan, DEADLINE, transcript);
            System.out.printf(
                    Locale.ROOT,
                    "plan %s (%s) %s after %.1f s%n",
                    name,
                    plan.cluster(),
                    failure.isEmpty() ? "passed" : "FAILED",
                    (System.nanoTime() - began) / 1e9);
            write(name, ".log", transcript.toString());
            if (failure.isPresent()) {
                save(name, failure.orElseThrow());
                failures.put(name, failure.orElseThrow());
            }
        }
    }

    /** A plan that does not fail each time gets several tries for every removal. */
    private static Failure shrink(Failure original) {
        if (SHRINKING.isZero()) {
            return original;
        }
        long endNanos = System.nanoTime() + SHRINKING.toNanos();
        int tries = repeat(original, original.plan(), 1, DEADLINE_OF_TRIES).isPresent() ? 1 : TRIES;
        Plan shrunk = Shrinker.shrink(
                original.plan(),
                plan -> repeat(original, plan, tries, DEADLINE_OF_TRIES).map(Failure::plan),
                () -> System.nanoTime() - endNanos < 0);
        // a busy machine alone may have missed the short deadline
        return repeat(original, shrunk, TRIES, DEADLINE).orElse(original);
    }

    private static Optional<Failure> repeat(Failure original, Plan plan, int tries, Duration deadline) {
        return Stream.generate(() -> PlanRun.run(plan, deadline, new Transcript()))
                .limit(tries)
                .flatMap(Optional::stream)
                .filter(failure -> failure.rule().equals(original.rule()))
                .findFirst();
    }

    private static Path save(String name, Failure failure) {
        String comment =
                failure.message().lines().map(line -> "# " + line + "\n").collect(Collectors.joining());
        write(name, ".log", failure.transcript().toString());
        return write(name, ".plan", comment + failure.plan());
    }

    private static Path write(String name, String extension, String text) {
        Path folder = Folders.target().resolve("plans");
        Folders.make(folder);
        Path file = folder.resolve(name.replaceAll("^-D|\\.plan", "").replace('=', '-') + extension);
        try {
            return Folders.root().relativize(Files.writeString(file, text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
