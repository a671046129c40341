package io.jofka.tests.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records when each client got acknowledgements. The longest time without one shows how long a fault affected clients.
 * Thread-safe. Times are those of {@link System#nanoTime}.
 */
public final class Pace {
    private static final Duration LONG = Duration.ofSeconds(8);

    private static final class Gap {
        long lastNanos;
        long longestNanos;
        long count;

        Gap(long lastNanos) {
            this.lastNanos = lastNanos;
        }

        void next(long nanos) {
            longestNanos = Math.max(longestNanos, nanos - lastNanos);
            lastNanos = Math.max(lastNanos, nanos);
            count++;
        }
    }

    /** A period without acknowledgements. */
    public record Stretch(String client, long fromNanos, long toNanos) {
        public Duration length() {
            return Duration.ofNanos(toNanos - fromNanos);
        }
    }

    private final Map<String, Gap> clients = new TreeMap<>();
    private final List<Stretch> longGaps = new ArrayList<>();

    synchronized void acknowledged(String client, long nanos) {
        Gap gap = clients.computeIfAbsent(client, _ -> new Gap(nanos));
        if (nanos - gap.lastNanos > LONG.toNanos()) {
            longGaps.add(new Stretch(client, gap.lastNanos, nanos));
        }
        gap.next(nanos);
    }

    /** The completed gaps since the mark that are longer than any fault. */
    public synchronized List<Stretch> longGaps() {
        return List.copyOf(longGaps);
    }

    /** Clients that have received an acknowledgement. */
    public synchronized Set<String> clients() {
        return Set.copyOf(clients.keySet());
    }

    /** Number of acknowledgements of each client. */
    public synchronized Map<String, Long> acknowledged() {
        Map<String, Long> counts = new TreeMap<>();
        clients.forEach((client, gap) -> counts.put(client, gap.count));
        return counts;
    }

    /** Discards the gaps so far, and measures from now on. */
    public synchronized void mark() {
        clients.values().forEach(gap -> gap.longestNanos = 0);
        longGaps.clear();
    }

    /** The longest completed gap of each client since the mark, in whole milliseconds. */
    public synchronized Map<String, Long> longestMs() {
        Map<String, Long> gaps = new TreeMap<>();
        clients.forEach((client, gap) ->
                gaps.put(client, Duration.ofNanos(gap.longestNanos).toMillis()));
        return gaps;
    }

    /** How long the client that has waited longest has been waiting now. */
    public synchronized Duration silence() {
        long now = System.nanoTime();
        return clients.values().stream()
                .map(gap -> Duration.ofNanos(now - gap.lastNanos))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
