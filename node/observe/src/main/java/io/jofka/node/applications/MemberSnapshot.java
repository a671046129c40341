package io.jofka.node.applications;

import io.jofka.api.model.StreamsReport;
import java.util.List;

/**
 * A member as the node that it is connected to knows it. Sent between nodes as JSON.
 *
 * @param ageMs time since its last report
 * @param inPerSecond events that each step takes; empty until a second has passed, as {@code outPerSecond}
 */
public record MemberSnapshot(
        String application,
        String member,
        int node,
        long ageMs,
        StreamsReport report,
        List<Double> inPerSecond,
        List<Double> outPerSecond) {}
