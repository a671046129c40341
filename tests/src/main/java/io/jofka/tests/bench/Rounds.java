package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleUnaryOperator;

/** Warms servers one after the other, and then measures them in turns, so that all find the machine in the same state. */
final class Rounds {
    static final int USUAL_SECONDS = 2;

    private static final double SLICE_SECONDS = 1;
    private static final Duration QUIET = Duration.ofMillis(50);
    private static final Duration MAX_QUIET_WAIT = Duration.ofMillis(700);

    private final Figures figures;
    private final BenchOptions options;

    /**
     * A load on a server.
     *
     * @param pids the server's processes; none for a measurement that needs no warm-up
     * @param round runs for so many seconds, adds its figures and returns its rate
     */
    record Load(String target, String config, List<Long> pids, DoubleUnaryOperator round) {
        static Load on(BenchTarget target, String config, DoubleUnaryOperator round) {
            return new Load(target.name(), config, target.server().pids(), round);
        }
    }

    Rounds(Figures figures, BenchOptions options) {
        this.figures = figures;
        this.options = options;
    }

    /** The number of measured rounds. */
    static int count(BenchOptions options) {
        return options.number("runs", options.has("smoke") ? 1 : 7);
    }

    /** The length of a measured round. */
    static int seconds(BenchOptions options, int usual) {
        return options.number("seconds", options.has("smoke") ? 1 : usual);
    }

    void warm(List<Load> loads, WarmUp rule) {
        loads.stream().filter(load -> !load.pids.isEmpty()).forEach(load -> warm(load, rule));
    }

    private void warm(Load load, WarmUp usual) {
        int max = options.has("smoke") ? 0 : options.number("warm", usual.maxSeconds());
        WarmUp rule = new WarmUp(Math.min(usual.minSeconds(), max), max);
        List<WarmUp.Slice> slices = new ArrayList<>();
        figures.recording(false);
        awaitQuiet();
        while (!rule.isOver(slices)) {
            long started = System.nanoTime();
            double compiled = compilerSeconds(load);
            double rate = load.round.applyAsDouble(SLICE_SECONDS);
            slices.add(new WarmUp.Slice((System.nanoTime() - started) / 1e9, rate, compilerSeconds(load) - compiled));
        }
        figures.recording(true);
        if (!slices.isEmpty()) {
            System.out.println("# warm-up of " + load.target + ", as rate/percent of a core for its compilers: "
                    + slices.stream()
                            .map(slice -> Math.round(slice.rate()) + "/"
                                    + Math.round(100 * slice.compilerSeconds() / slice.seconds()))
                            .toList());
        }
        String metric = rule.isLevel(slices) ? ReportFigures.LEVEL : ReportFigures.CAPPED;
        figures.add(load.target, metric, load.config, WarmUp.seconds(slices), "s");
    }

    private static double compilerSeconds(Load load) {
        return load.pids.stream().mapToDouble(ProcessFigures::compilerSeconds).sum();
    }

    void measure(List<Load> loads, int usualSeconds) {
        for (int round = 0; round < count(options); round++) {
            for (Load load : loads) {
                awaitQuiet();
                var _ = load.round.applyAsDouble(seconds(options, usualSeconds));
            }
        }
    }

    void warmAndMeasure(List<Load> loads, WarmUp rule, int usualSeconds) {
        warm(loads, rule);
        measure(loads, usualSeconds);
    }

    /** Gives the last server a moment to close its connections and delete its files, so that the next one does not pay for that. */
    static void awaitQuiet() {
        Bench.sync();
        var _ = Await.within(MAX_QUIET_WAIT, () -> {
            long before = busyTicks();
            LockSupport.parkNanos(QUIET.toNanos());
            return busyTicks() - before <= 2;
        });
    }

    /** The time that all cores have spent in programs and in the kernel, in hundredths of a second. */
    private static long busyTicks() {
        try {
            String[] fields =
                    Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
            return Long.parseLong(fields[1]) + Long.parseLong(fields[2]) + Long.parseLong(fields[3]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
