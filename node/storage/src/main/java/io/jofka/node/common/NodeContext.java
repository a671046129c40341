package io.jofka.node.common;

import io.micrometer.core.instrument.MeterRegistry;

/** The node id and the shared services that nearly every component depends on. */
public record NodeContext(
        int nodeId, Clock clock, RandomSource random, EventSink events, MeterRegistry metrics, MemoryBudget memory) {
    public NodeContext(int nodeId, Clock clock, RandomSource random, EventSink events, MeterRegistry metrics) {
        this(nodeId, clock, random, events, metrics, MemoryBudget.ofHeap());
    }
}
