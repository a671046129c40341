package io.jofka.node.kafka;

import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.security.AccessControl;
import java.util.function.Consumer;

/** Shared by all connections of a listener. */
record ListenerContext(
        ApiTable apis,
        KafkaLimits limits,
        Clock clock,
        Memory memory,
        Reports reports,
        AccessControl access,
        Consumer<Connection> onEnd) {
    /** Where connections report what happens. */
    record Reports(ListenerMetrics metrics, RateLimitedLog log) {}

    /** Limits the memory of all connections together. */
    record Memory(ChunkPool requests, ChunkPool responses) {
        static Memory of(KafkaLimits limits, MemoryBudget.Account heap) {
            return new Memory(new ChunkPool(limits.requestBytes(), heap), new ChunkPool(limits.responseBytes(), heap));
        }
    }

    ListenerMetrics metrics() {
        return reports.metrics();
    }

    RateLimitedLog log() {
        return reports.log();
    }

    void ended(Connection connection) {
        onEnd.accept(connection);
    }
}
