package io.jofka.node.storage.log;

import static io.jofka.node.common.Meters.counter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** Metrics of a log directory; hot paths only add to counters. */
final class LogMetrics {
    final LongAdder appends;
    final LongAdder appendedBytes;
    final LongAdder readSlices;
    final LongAdder filesOpened;
    final LongAdder segmentsRolled;
    final LongAdder segmentsDeleted;
    final LongAdder indexesRebuilt;
    final LongAdder compactions;
    final LongAdder compactedBytesFreed;
    final LongAdder checkpoints;
    final LongAdder damageFound;
    final LongAdder repairedBytes;
    final LongAdder scrubbedBytes;
    final LongAdder journalFlushes;
    final LongAdder journalBytes;
    final Timer flushTimer;

    LogMetrics(MeterRegistry registry) {
        appends = counter(registry, "jofka.log.appends", "Appends, each a single write to a segment");
        appendedBytes = counter(registry, "jofka.log.appended.bytes", "Bytes appended");
        readSlices = counter(registry, "jofka.log.reads", "Reads from logs");
        filesOpened = counter(registry, "jofka.log.files.opened", "Segment files opened");
        segmentsRolled = counter(registry, "jofka.log.segments.rolled", "Segments rolled");
        segmentsDeleted = counter(registry, "jofka.log.segments.deleted", "Segments deleted");
        indexesRebuilt = counter(registry, "jofka.log.indexes.rebuilt", "Indexes rebuilt from their segment");
        compactions = counter(registry, "jofka.log.compactions", "Compaction passes that changed a log");
        compactedBytesFreed = counter(registry, "jofka.log.compacted.bytes.freed", "Bytes freed by compaction");
        checkpoints = counter(registry, "jofka.log.checkpoints", "Checkpoints written");
        damageFound = counter(registry, "jofka.log.damage.found", "Damaged ranges found in logs");
        repairedBytes = counter(registry, "jofka.log.repair.bytes", "Bytes fetched from other replicas to repair logs");
        scrubbedBytes = counter(registry, "jofka.log.scrub.bytes", "Bytes checked by the scrubber");
        journalFlushes =
                counter(registry, "jofka.log.journal.flushes", "Flushes of the journal, each for all logs that waited");
        journalBytes = counter(registry, "jofka.log.journal.bytes", "Bytes written to the journal");
        flushTimer = Timer.builder("jofka.log.force")
                .description("Time to flush a log or the journal to disk")
                .serviceLevelObjectives(
                        Duration.ofMillis(1), Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(100))
                .register(registry);
    }

    static void registerGauges(MeterRegistry registry, LogContext context, LogTable logs) {
        Gauge.builder(
                        "jofka.log.directory.offline",
                        context.health(),
                        health -> health.failure().isPresent() ? 1 : 0)
                .description("1 when the log directory is offline after a failed write")
                .register(registry);
        Gauge.builder("jofka.log.files.open", context.files(), FileCache::openFiles)
                .description("Open segment files")
                .register(registry);
        Gauge.builder(
                        "jofka.log.damaged.ranges",
                        logs,
                        table -> table.opened().stream()
                                .mapToInt(log -> log.integrity().damage().size()
                                        + (log.integrity().missingEnd().isPresent() ? 1 : 0))
                                .sum())
                .description("Damaged ranges of offsets that have not been repaired")
                .register(registry);
        Gauge.builder(
                        "jofka.log.scrub.age",
                        logs,
                        table -> table.opened().stream()
                                .filter(log -> !log.internals().isClosed()
                                        && log.integrity().scrubbedMs() > 0)
                                .mapToLong(log -> (context.clock().wallMs()
                                                - log.integrity().scrubbedMs())
                                        / 1000)
                                .max()
                                .orElse(0))
                .description("Time since the scrubber finished the log that has waited longest")
                .baseUnit("seconds")
                .register(registry);
    }
}
