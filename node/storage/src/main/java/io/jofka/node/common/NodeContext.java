package io.jofka.node.common;

import io.micrometer.core.instrument.MeterRegistry;

/** What nearly every part of a node needs. */
public record NodeContext(
        int nodeId, Clock clock, RandomSource random, EventSink events, MeterRegistry metrics, MemoryBudget memory) {
    public NodeContext(int nodeId, Clock clock, RandomSource random, EventSink events, MeterRegistry metrics) {
        this(nodeId, clock, random, events, metrics, MemoryBudget.ofHeap());
    }
}
