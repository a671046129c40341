package io.jofka.streams.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The graph of a topology, for monitoring. A task counts the events of each point. */
public final class Diagram {
    private final List<Point> points = new ArrayList<>();
    private final Set<Arrow> arrows = new LinkedHashSet<>();
    private final Map<String, Integer> topics = new HashMap<>();
    private final Set<Node<?, ?, ?>> seen = new LinkedHashSet<>();
    /** Which points the events of an output come from. */
    private final Map<StepOutput<?, ?>, Set<Integer>> origins = new HashMap<>();

    /** What a point stands for. */
    public enum Kind {
        TOPIC,
        STEP,
        /** A step with rows, which can be asked for. */
        TABLE
    }

    /** @param operation what made a table, for example {@code count}; otherwise the name */
    public record Point(Kind kind, String name, String operation) {}

    /**
     * Events go from one point to another.
     *
     * @param isLookup whether rows are looked up there instead
     */
    public record Arrow(int from, int to, boolean isLookup) {}

    Diagram(Plan plan) {
        plan.sources().forEach((name, source) -> {
            if (source.readers().isEmpty()) {
                return;
            }
            int topic = topic(name);
            source.number(topic);
            source.readers().forEach(reader -> follow(reader.output(), topic));
        });
        for (Node<?, ?, ?> node : seen) {
            for (StepOutput<?, ?> table : node.output().tables()) {
                origins.getOrDefault(table, Set.of()).forEach(from -> arrows.add(new Arrow(from, node.number(), true)));
            }
            node.output().globals().forEach(name -> arrows.add(new Arrow(topic(name), node.number(), true)));
        }
    }

    private int add(Point point) {
        points.add(point);
        return points.size() - 1;
    }

    private int topic(String name) {
        return topics.computeIfAbsent(name, any -> add(new Point(Kind.TOPIC, name, name)));
    }

    private void follow(StepOutput<?, ?> output, int from) {
        origins.computeIfAbsent(output, any -> new HashSet<>()).add(from);
        for (Step<?, ?> step : output.steps()) {
            if (step instanceof Node<?, ?, ?> node) {
                boolean isNew = seen.add(node);
                if (isNew) {
                    State<?> state = node.output().state();
                    node.number(add(
                            state == null
                                    ? new Point(Kind.STEP, node.name(), node.name())
                                    : new Point(Kind.TABLE, state.name(), state.kind())));
                }
                arrows.add(new Arrow(from, node.number(), false));
                if (isNew) {
                    String written = node.output().topic();
                    if (written != null) {
                        arrows.add(new Arrow(node.number(), topic(written), false));
                    }
                    follow(node.output(), node.number());
                }
            } else {
                follow(step.output(), from);
            }
        }
    }

    public List<Point> points() {
        return points;
    }

    public List<Arrow> arrows() {
        return List.copyOf(arrows);
    }
}
