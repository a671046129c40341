package io.jofka.node.tier;

import io.jofka.node.common.Meters;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.upload.Uploader;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The metrics of uploads and of the store's state. */
final class TierMetrics {
    private TierMetrics() {}

    static void register(Platform platform, LeasedStore store, StoreJobs jobs, Uploader uploader, long intervalMs) {
        MeterRegistry metrics = platform.node().metrics();
        gauge(
                metrics,
                "store.failing",
                "1 while this node cannot use the object store or store backups, or a restore is unfinished",
                () -> store.problem().or(jobs::problem).isPresent() ? 1 : 0);
        Supplier<Uploader.Status> status = uploader::status;
        gauge(
                metrics,
                "partitions",
                "Tiered partitions that this node leads",
                () -> status.get().partitions());
        gauge(
                metrics,
                "remote.bytes",
                "Uploaded records of the partitions that this node leads",
                () -> status.get().remoteBytes());
        gauge(
                metrics,
                "pending.bytes",
                "Records that wait for their upload",
                () -> status.get().pendingBytes());
        gauge(
                metrics,
                "overdue.seconds",
                "How much longer than jofka.tier.interval a record has waited for its upload",
                () -> Math.max(0, status.get().oldestPendingMs() - intervalMs) / 1000.0);
        gauge(
                metrics,
                "damaged.objects",
                "Objects that were found missing or damaged",
                () -> status.get().damagedObjects());
        FunctionCounter.builder("jofka.tier.upload.errors", uploader, of ->
                        (double) of.status().errors())
                .description("Uploads, commits and deletions that failed")
                .register(metrics);
    }

    static void register(MeterRegistry metrics, Backups backups) {
        Gauge.builder("jofka.backup.age.seconds", () -> backups.ageMs() / 1000.0)
                .description("Age of the last complete backup in the store; without one, the uptime of the node")
                .register(metrics);
        Gauge.builder("jofka.backup.interval.seconds", () -> backups.intervalMs() / 1000.0)
                .description("Time between scheduled backups; 0 without them")
                .register(metrics);
        Gauge.builder("jofka.backup.overdue", () -> backups.isOverdue() ? 1 : 0)
                .description("1 while a scheduled backup is overdue")
                .register(metrics);
    }

    static LongAdder jobFailures(MeterRegistry metrics) {
        return Meters.counter(
                metrics,
                "jofka.tier.snapshot.failures",
                "Failed scheduled backups, and failed copies of restored objects");
    }

    private static void gauge(MeterRegistry metrics, String name, String description, Supplier<Number> value) {
        Gauge.builder("jofka.tier." + name, value).description(description).register(metrics);
    }
}
