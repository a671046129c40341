package io.jofka.node.applications;

import io.jofka.api.model.StreamsPoint;
import io.jofka.api.model.StreamsReport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The last reports of the members that are connected to a node. Forgets those that are silent. Not thread-safe. */
final class MemberRegistry {
    static final int MAX_MEMBERS = 1_000;
    /** A member reports each second. */
    static final long EXPIRY_MS = 5_000;
    /** Rates are averaged over a window of one to two times this length. */
    private static final long RATE_MS = 3_000;

    private static final long MIN_RATE_MS = 500;

    private final int node;
    private final Map<Name, Entry> members = new TreeMap<>();

    record Name(String application, String member) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            int order = application.compareTo(other.application);
            return order == 0 ? member.compareTo(other.member) : order;
        }
    }

    private record Sample(StreamsReport report, long atMs) {
        /** Whether events of both can be compared: the topology is the same, and no count is smaller. */
        boolean isComparableTo(StreamsReport later) {
            return report.steps().size() == later.steps().size()
                    && IntStream.range(0, later.steps().size())
                            .allMatch(step -> report.steps()
                                            .get(step)
                                            .name()
                                            .equals(later.steps().get(step).name())
                                    && report.steps().get(step).in()
                                            <= later.steps().get(step).in()
                                    && report.steps().get(step).out()
                                            <= later.steps().get(step).out());
        }
    }

    /** The last report, and earlier ones to compare its counts with. */
    private record Entry(Sample first, Sample middle, Sample last) {
        Entry then(Sample next) {
            if (!first.isComparableTo(next.report())) {
                return new Entry(next, next, next);
            }
            return next.atMs() - middle.atMs() >= RATE_MS
                    ? new Entry(middle, next, next)
                    : new Entry(first, middle, next);
        }

        List<Double> rates(ToLongFunction<StreamsPoint> count) {
            long ms = last.atMs() - first.atMs();
            return ms < MIN_RATE_MS
                    ? List.of()
                    : IntStream.range(0, last.report().steps().size())
                            .mapToObj(step -> 1000.0
                                    * (count.applyAsLong(last.report().steps().get(step))
                                            - count.applyAsLong(
                                                    first.report().steps().get(step)))
                                    / ms)
                            .toList();
        }
    }

    MemberRegistry(int node) {
        this.node = node;
    }

    /** Returns false if there are too many members. */
    boolean report(String application, String member, StreamsReport report, long nowMs) {
        removeExpired(nowMs);
        Name name = new Name(application, member);
        Sample sample = new Sample(report, nowMs);
        Entry known = members.get(name);
        if (known == null && members.size() >= MAX_MEMBERS) {
            return false;
        }
        members.put(name, known == null ? new Entry(sample, sample, sample) : known.then(sample));
        return true;
    }

    private void removeExpired(long nowMs) {
        members.values().removeIf(entry -> nowMs - entry.last().atMs() > EXPIRY_MS);
    }

    int size() {
        return members.size();
    }

    Set<Name> names() {
        return members.keySet();
    }

    /** The members of an application, or all if its name is empty, sorted by application and name. */
    List<MemberSnapshot> members(String application, long nowMs) {
        removeExpired(nowMs);
        return members.entrySet().stream()
                .filter(entry ->
                        application.isEmpty() || entry.getKey().application().equals(application))
                .map(entry -> new MemberSnapshot(
                        entry.getKey().application(),
                        entry.getKey().member(),
                        node,
                        nowMs - entry.getValue().last().atMs(),
                        entry.getValue().last().report(),
                        entry.getValue().rates(StreamsPoint::in),
                        entry.getValue().rates(StreamsPoint::out)))
                .toList();
    }
}
