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
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs plans side by side, since each of them mostly waits, and shrinks the first one that fails. */
public final class PlanSearch {
    /** Each try that fails by waiting in vain takes this long. */
    private static final Duration DEADLINE_OF_TRIES = Duration.ofSeconds(6);

    private static final int TRIES = 3;

    private final int parallel = number("plans.parallel", 3, 1);
    private final Duration shrinking = Duration.ofMinutes(number("shrink.minutes", 10, 0));
    private final Duration deadline = Duration.ofSeconds(number("deadline.seconds", 90, 1));
    private final Map<String, Optional<Failure>> results = Collections.synchronizedMap(new LinkedHashMap<>());
    private volatile boolean hasFailed;

    private PlanSearch() {}

    /** The value of an option, which is checked. */
    public static int number(String option, int fallback, int least) {
        String text = System.getProperty(option, Integer.toString(fallback));
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < least) {
            throw new IllegalArgumentException(
                    "-D" + option + " must be a number of at least " + least + ", not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    /**
     * Returns the plans that have run, each with the report of its failure. The failed ones are also in {@code
     * tests/target/plans}. Each name says how to repeat its plan.
     */
    public static SequencedMap<String, Optional<String>> run(SequencedMap<String, Plan> plans) {
        return new PlanSearch().search(plans);
    }

    private SequencedMap<String, Optional<String>> search(SequencedMap<String, Plan> plans) {
        Deque<String> waiting = new ConcurrentLinkedDeque<>(plans.keySet());
        try (ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
            IntStream.range(0, parallel)
                    .mapToObj(_ -> CompletableFuture.runAsync(() -> runLane(plans, waiting), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        SequencedMap<String, Optional<String>> reports = new LinkedHashMap<>();
        results.forEach((name, failure) -> {
            boolean shrinks = !shrinking.isZero() && reports.values().stream().allMatch(Optional::isEmpty);
            reports.put(name, failure.map(found -> shrinks ? reportShrunk(name, found) : report(name, found)));
        });
        return reports;
    }

    private static String report(String name, Failure failure) {
        return failure.message() + "\nThe plan is in " + save(name, failure)
                + ", and its requests are in the log beside it.";
    }

    private String reportShrunk(String name, Failure original) {
        Failure shrunk = shrink(original);
        return report(name + "-shrunk", shrunk) + "\n" + shrunk.plan();
    }

    private void runLane(Map<String, Plan> plans, Deque<String> waiting) {
        for (String name = waiting.poll(); name != null && (!hasFailed || shrinking.isZero()); name = waiting.poll()) {
            Plan plan = Objects.requireNonNull(plans.get(name));
            long began = System.nanoTime();
            Transcript transcript = new Transcript();
            Optional<Failure> failure = PlanRun.run(plan, deadline, transcript);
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
                hasFailed = true;
            }
            results.put(name, failure);
        }
    }

    /** A plan that does not fail each time gets several tries for every removal. */
    private Failure shrink(Failure original) {
        long endNanos = System.nanoTime() + shrinking.toNanos();
        int tries = repeat(original, original.plan(), 1, DEADLINE_OF_TRIES).isPresent() ? 1 : TRIES;
        Plan shrunk = Shrinker.shrink(
                original.plan(),
                plan -> repeat(original, plan, tries, DEADLINE_OF_TRIES).map(Failure::plan),
                () -> System.nanoTime() - endNanos < 0);
        // a busy machine alone may have missed the short deadline
        return repeat(original, shrunk, TRIES, deadline).orElse(original);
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
        Path file = folder.resolve(name.replaceAll("^-D|\\.plan", "").replaceAll("[=/]| -D", "-") + extension);
        try {
            return Folders.root().relativize(Files.writeString(file, text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
