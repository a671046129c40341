package io.jofka.node.applications;

import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsArrow;
import io.jofka.api.model.StreamsMember;
import io.jofka.api.model.StreamsPoint;
import io.jofka.api.model.StreamsReport;
import io.jofka.api.model.StreamsStep;
import io.jofka.api.model.StreamsSummary;
import io.jofka.api.model.StreamsTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds up what the members of an application have reported. */
public final class ApplicationViews {
    private ApplicationViews() {}

    /** One step in the reports of all members that have it. */
    private record StepReports(List<StreamsPoint> points, List<Double> in, List<Double> out) {
        private static @Nullable Double sum(List<Double> rates) {
            return rates.isEmpty()
                    ? null
                    : Math.round(rates.stream().mapToDouble(Double::doubleValue).sum() * 100) / 100.0;
        }

        StreamsStep view() {
            StreamsPoint first = points.getFirst();
            List<Long> lags = points.stream()
                    .map(StreamsPoint::lag)
                    .filter(Objects::nonNull)
                    .toList();
            return new StreamsStep(
                    first.kind(),
                    first.name(),
                    first.operation(),
                    sum(in),
                    sum(out),
                    points.stream().mapToLong(StreamsPoint::errors).sum(),
                    lags.isEmpty()
                            ? null
                            : lags.stream().mapToLong(Long::longValue).sum());
        }
    }

    private static boolean isSame(StreamsPoint one, StreamsPoint other) {
        return one.kind().equals(other.kind())
                && one.name().equals(other.name())
                && Objects.equals(one.operation(), other.operation());
    }

    /** Members of different releases may have different topologies: the steps are those of the newest report. */
    private static MemberSnapshot newest(List<MemberSnapshot> members) {
        return members.stream()
                .min(Comparator.comparingLong(MemberSnapshot::ageMs))
                .orElseThrow(() -> new IllegalArgumentException("an application has members"));
    }

    private static List<StreamsStep> steps(List<MemberSnapshot> members) {
        List<StreamsPoint> shown = newest(members).report().steps();
        List<StreamsStep> steps = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            int step = i;
            List<MemberSnapshot> with = members.stream()
                    .filter(member -> member.report().steps().size() > step
                            && isSame(shown.get(step), member.report().steps().get(step)))
                    .toList();
            steps.add(new StepReports(
                            with.stream()
                                    .map(member -> member.report().steps().get(step))
                                    .toList(),
                            rates(with, step, MemberSnapshot::inPerSecond),
                            rates(with, step, MemberSnapshot::outPerSecond))
                    .view());
        }
        return steps;
    }

    private static List<Double> rates(
            List<MemberSnapshot> members, int step, Function<MemberSnapshot, List<Double>> rates) {
        return members.stream()
                .map(rates)
                .filter(all -> all.size() > step)
                .map(all -> all.get(step))
                .toList();
    }

    /** @param members at least one, all of the same application */
    public static StreamsSummary summary(List<MemberSnapshot> members) {
        return summary(members, steps(members));
    }

    private static StreamsSummary summary(List<MemberSnapshot> members, List<StreamsStep> steps) {
        Set<Integer> written = newest(members).report().arrows().stream()
                .map(StreamsArrow::to)
                .collect(Collectors.toUnmodifiableSet());
        List<Double> read = IntStream.range(0, steps.size())
                .filter(step -> steps.get(step).kind().equals("topic") && !written.contains(step))
                .mapToObj(step -> steps.get(step).outPerSecond())
                .filter(Objects::nonNull)
                .toList();
        return new StreamsSummary(
                members.getFirst().application(),
                members.size(),
                newest(members).report().tasks(),
                Math.min(newest(members).report().tasks(), countRunningTasks(members)),
                StepReports.sum(read),
                steps.stream().mapToLong(StreamsStep::errors).sum(),
                total(steps, StreamsStep::lag));
    }

    /** Tasks whose statistics did not fit into the report count as running. */
    private static int countRunningTasks(List<MemberSnapshot> members) {
        int own =
                members.stream().mapToInt(member -> member.report().ownTasks()).sum();
        return own
                - (int) members.stream()
                        .flatMap(member -> member.report().taskFigures().stream())
                        .filter(task -> !task.state().equals("running"))
                        .count();
    }

    private static <T> long total(List<T> all, Function<T, @Nullable Long> number) {
        return all.stream()
                .map(number)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
    }

    /** @param members at least one, all of the same application */
    public static StreamsApplication application(List<MemberSnapshot> members) {
        List<StreamsStep> steps = steps(members);
        StreamsReport newest = newest(members).report();
        String leftOut = members.stream()
                .map(member -> member.report().leftOut())
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(" "));
        return new StreamsApplication(
                summary(members, steps),
                steps,
                newest.arrows(),
                members.stream()
                        .map(member -> new StreamsMember(
                                member.member(), member.node(), member.report().ownTasks()))
                        .toList(),
                tasks(members),
                leftOut.isEmpty() ? null : leftOut);
    }

    /** A task that has moved is still in the last report of its previous owner. */
    private static List<StreamsTask> tasks(List<MemberSnapshot> members) {
        Map<Integer, StreamsTask> tasks = new TreeMap<>();
        members.stream()
                .sorted(Comparator.comparingLong(MemberSnapshot::ageMs).reversed())
                .forEach(member ->
                        member.report().taskFigures().forEach(task -> tasks.put(task.task(), at(member, task))));
        return List.copyOf(tasks.values());
    }

    private static StreamsTask at(MemberSnapshot member, StreamsTask task) {
        return new StreamsTask(
                task.task(),
                member.member(),
                task.state(),
                task.restoredPercent(),
                task.lag(),
                task.rows(),
                task.stateBytes(),
                task.eventTimeMs(),
                task.errors(),
                task.late());
    }
}
