package io.jofka.node.live.metrics;

import io.jofka.api.model.LagSample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The lag of groups over the last minutes. All groups are sampled at the same times. Thread-safe. */
final class LagHistories {
    /** Ten minutes. */
    static final int MAX_SAMPLES = 120;

    /** About a kilobyte each. */
    static final int MAX_GROUPS = 5_000;

    private static final long UNKNOWN = -1;

    private final long[] times = new long[MAX_SAMPLES];
    private final Map<String, long[]> histories = new HashMap<>();
    private int samples;
    private int next;

    /** Adds a sample for these groups. Groups without any sample left are dropped. */
    synchronized void add(long atMs, Map<String, Long> lags) {
        times[next] = atMs;
        histories.values().forEach(history -> history[next] = UNKNOWN);
        lags.forEach((group, lag) -> {
            if (histories.size() < MAX_GROUPS || histories.containsKey(group)) {
                histories.computeIfAbsent(group, _ -> unknown())[next] = lag;
            }
        });
        histories.values().removeIf(history -> Arrays.stream(history).allMatch(lag -> lag == UNKNOWN));
        next = (next + 1) % MAX_SAMPLES;
        samples = Math.min(samples + 1, MAX_SAMPLES);
    }

    private static long[] unknown() {
        long[] history = new long[MAX_SAMPLES];
        Arrays.fill(history, UNKNOWN);
        return history;
    }

    /** In chronological order. */
    synchronized List<LagSample> of(String group) {
        long[] history = histories.get(group);
        List<LagSample> known = new ArrayList<>();
        for (int i = samples; history != null && i > 0; i--) {
            int at = Math.floorMod(next - i, MAX_SAMPLES);
            if (history[at] != UNKNOWN) {
                known.add(new LagSample(Instant.ofEpochMilli(times[at]), history[at]));
            }
        }
        return known;
    }

    /** The lag {@code back} samples before the latest; empty if unknown. */
    synchronized OptionalLong before(String group, int back) {
        long[] history = histories.get(group);
        if (history == null || back >= samples) {
            return OptionalLong.empty();
        }
        long lag = history[Math.floorMod(next - 1 - back, MAX_SAMPLES)];
        return lag == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(lag);
    }
}
