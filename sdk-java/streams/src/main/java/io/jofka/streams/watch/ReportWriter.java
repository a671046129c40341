package io.jofka.streams.watch;

import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsArrow;
import io.jofka.api.model.StreamsPoint;
import io.jofka.api.model.StreamsReport;
import io.jofka.api.model.StreamsTask;
import io.jofka.streams.engine.Diagram;
import io.jofka.streams.engine.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes down what a member does, in about 16 KiB at most: what is too much is left out, and the report says so. */
final class ReportWriter {
    private static final int MAX_STEPS = 60;
    private static final int MAX_TASKS = 60;
    private static final int MAX_NAME = 60;

    private final Diagram diagram;
    private final MemberWatch member;
    private final int tasks;

    /** @param tasks number of tasks of the application */
    ReportWriter(Plan plan, MemberWatch member, int tasks) {
        this.diagram = plan.diagram();
        this.member = member;
        this.tasks = tasks;
    }

    StreamsReport write(List<StreamsAnswer> responses) {
        List<TaskWatch> own = member.tasks();
        Map<String, Long> lags = new HashMap<>();
        List<StreamsTask> stats = new ArrayList<>();
        for (TaskWatch task : own) {
            TaskStats now = task.stats();
            if (now != null) {
                now.lags().forEach((topic, lag) -> lags.merge(topic, lag, Long::sum));
            }
            if (stats.size() < MAX_TASKS) {
                stats.add(task(task, now));
            }
        }
        int stepCount = Math.min(MAX_STEPS, diagram.points().size());
        return new StreamsReport(
                tasks,
                own.size(),
                points(stepCount, lags),
                diagram.arrows().stream()
                        .filter(arrow -> arrow.from() < stepCount && arrow.to() < stepCount)
                        .limit(2 * MAX_STEPS)
                        .map(arrow -> new StreamsArrow(arrow.from(), arrow.to(), arrow.isLookup()))
                        .toList(),
                stats,
                leftOut(diagram.points().size() - stepCount, own.size() - stats.size()),
                responses);
    }

    private static @Nullable String leftOut(int steps, int tasks) {
        return steps == 0 && tasks == 0
                ? null
                : "Left out, since a report is short: " + (steps == 0 ? "" : steps + " steps")
                        + (steps == 0 || tasks == 0 ? "" : " and ")
                        + (tasks == 0 ? "" : tasks + " tasks of a member") + ".";
    }

    private List<StreamsPoint> points(int stepCount, Map<String, Long> lags) {
        long[][] counts = member.counts(diagram.points().size());
        List<StreamsPoint> points = new ArrayList<>();
        for (int i = 0; i < stepCount; i++) {
            Diagram.Point point = diagram.points().get(i);
            boolean isTable = point.kind() == Diagram.Kind.TABLE;
            points.add(new StreamsPoint(
                    point.kind().name().toLowerCase(Locale.ROOT),
                    // a table is asked for by its name, which is short anyway
                    isTable ? point.name() : truncate(point.name()),
                    isTable ? truncate(point.operation()) : null,
                    counts[0][i],
                    counts[1][i],
                    counts[2][i],
                    point.kind() == Diagram.Kind.TOPIC ? lags.get(point.name()) : null));
        }
        return points;
    }

    private static String truncate(String text) {
        return text.length() <= MAX_NAME ? text : text.substring(0, MAX_NAME - 3) + "...";
    }

    private static StreamsTask task(TaskWatch task, @Nullable TaskStats now) {
        int restored = (int) (100 * task.restoreProgress());
        if (now == null) {
            String state = restored < 100 ? "restoring" : "loading";
            return new StreamsTask(task.number(), null, state, restored, 0, 0, 0, null, 0, 0);
        }
        long errors = 0;
        for (long failed : now.errors()) {
            errors += failed;
        }
        return new StreamsTask(
                task.number(),
                null,
                now.isLoaded() ? "running" : "loading",
                100,
                now.lags().values().stream().mapToLong(Long::longValue).sum(),
                now.rows(),
                now.stateBytes(),
                now.eventTime().isPresent() ? (Long) now.eventTime().getAsLong() : null,
                errors,
                now.late());
    }
}
