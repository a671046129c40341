package io.jofka.tests.bench;

import java.util.List;

/**
 * Decides when a server is warm. A rate can stand still for a while before it rises again, so the JIT compilers must have come
 * to rest too. The template of the page states this rule.
 *
 * @param minSeconds of load, before the rule applies
 * @param maxSeconds of load, after which a server is measured even if it is not level
 */
record WarmUp(int minSeconds, int maxSeconds) {
    private static final int WINDOW = 3;
    private static final double MAX_RISE = 1.05;
    private static final double MAX_COMPILER_SHARE = 0.1;

    /** A short run of the load, and the CPU time that the server's JIT compilers took meanwhile. */
    record Slice(double seconds, double rate, double compilerSeconds) {}

    static WarmUp atMost(int seconds) {
        return new WarmUp(0, seconds);
    }

    static double seconds(List<Slice> slices) {
        return slices.stream().mapToDouble(Slice::seconds).sum();
    }

    boolean isOver(List<Slice> slices) {
        return isLevel(slices) || seconds(slices) >= maxSeconds;
    }

    boolean isLevel(List<Slice> slices) {
        int count = slices.size();
        if (count < 2 * WINDOW || seconds(slices) < minSeconds) {
            return false;
        }
        List<Slice> last = slices.subList(count - WINDOW, count);
        double compiling = last.stream().mapToDouble(Slice::compilerSeconds).sum();
        return medianRate(last) <= MAX_RISE * medianRate(slices.subList(count - 2 * WINDOW, count - WINDOW))
                && compiling <= MAX_COMPILER_SHARE * seconds(last);
    }

    private static double medianRate(List<Slice> slices) {
        return FigureTable.median(slices.stream().map(Slice::rate).toList());
    }
}
