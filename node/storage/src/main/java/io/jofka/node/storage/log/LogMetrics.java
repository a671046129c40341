package io.jofka.node.storage.log;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** Metrics of a log directory; hot paths only add to counters. */
final class LogMetrics {
    final LongAdder appends = new LongAdder();
    final LongAdder appendedBytes = new LongAdder();
    final LongAdder readSlices = new LongAdder();
    final LongAdder filesOpened = new LongAdder();
    final LongAdder segmentsRolled = new LongAdder();
    final LongAdder segmentsDeleted = new LongAdder();
    final LongAdder indexesRebuilt = new LongAdder();
    final LongAdder compactions = new LongAdder();
    final LongAdder compactedBytesFreed = new LongAdder();
    final LongAdder checkpoints = new LongAdder();
    final LongAdder damageFound = new LongAdder();
    final LongAdder repairedBytes = new LongAdder();
    final LongAdder scrubbedBytes = new LongAdder();
    final Timer forces;

    LogMetrics(MeterRegistry registry) {
        counter(registry, "jofka.log.appends", appends, "Appends, each a single write to a segment");
        counter(registry, "jofka.log.appended.bytes", appendedBytes, "Bytes appended");
        counter(registry, "jofka.log.reads", readSlices, "Reads from logs");
        counter(registry, "jofka.log.files.opened", filesOpened, "Segment files opened");
        counter(registry, "jofka.log.segments.rolled", segmentsRolled, "Segments rolled");
        counter(registry, "jofka.log.segments.deleted", segmentsDeleted, "Segments deleted");
        counter(registry, "jofka.log.indexes.rebuilt", indexesRebuilt, "Indexes rebuilt from their segment");
        counter(registry, "jofka.log.compactions", compactions, "Compaction passes that changed a log");
        counter(registry, "jofka.log.compacted.bytes.freed", compactedBytesFreed, "Bytes freed by compaction");
        counter(registry, "jofka.log.checkpoints", checkpoints, "Checkpoints written");
        counter(registry, "jofka.log.damage.found", damageFound, "Damaged ranges found in logs");
        counter(registry, "jofka.log.repair.bytes", repairedBytes, "Bytes fetched from other replicas to repair logs");
        counter(registry, "jofka.log.scrub.bytes", scrubbedBytes, "Bytes checked by the scrubber");
        forces = Timer.builder("jofka.log.force")
                .description("Time to flush a log to disk")
                .serviceLevelObjectives(
                        Duration.ofMillis(1), Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(100))
                .register(registry);
    }

    private static void counter(MeterRegistry registry, String name, LongAdder adder, String description) {
        FunctionCounter.builder(name, adder, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }
}
