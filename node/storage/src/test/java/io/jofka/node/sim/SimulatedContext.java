package io.jofka.node.sim;

import io.jofka.node.common.Clock;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.NodeContext;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** The context of a node in a test. */
public final class SimulatedContext {
    private SimulatedContext() {}

    public static NodeContext of(int nodeId, Clock clock) {
        return of(nodeId, clock, (type, message, details) -> {});
    }

    public static NodeContext of(int nodeId, Clock clock, EventSink events) {
        return new NodeContext(nodeId, clock, new SimulatedSeed(nodeId), events, new SimpleMeterRegistry());
    }
}
