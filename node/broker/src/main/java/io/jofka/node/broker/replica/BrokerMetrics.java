package io.jofka.node.broker.replica;

import static io.jofka.node.common.Meters.counter;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Counters of the broker layer. Thread-safe; the hot paths only add to a {@link LongAdder}. */
final class BrokerMetrics {
    final LongAdder producedBytes;
    final LongAdder producedRecords;
    final LongAdder producedBatches;
    final LongAdder duplicateBatches;
    final LongAdder rejectedProduces;
    final LongAdder unknownProduces;
    final LongAdder fetchedBytes;
    final LongAdder followerBytes;
    final LongAdder fetches;
    final LongAdder fetchWaits;

    BrokerMetrics(MeterRegistry registry) {
        producedBytes = counter(registry, "jofka.broker.produced.bytes", "Bytes of appended batches");
        producedRecords = counter(registry, "jofka.broker.produced.records", "Appended records");
        producedBatches = counter(registry, "jofka.broker.produced.batches", "Appended batches");
        duplicateBatches = counter(registry, "jofka.broker.produced.duplicates", "Duplicate batches that were skipped");
        rejectedProduces =
                counter(registry, "jofka.broker.produce.refused", "Rejected produce requests, per partition");
        unknownProduces = counter(
                registry, "jofka.broker.produce.unknown", "Produce requests with an unknown outcome, per partition");
        fetchedBytes = counter(registry, "jofka.broker.fetched.bytes", "Bytes returned by fetches");
        followerBytes = counter(
                registry, "jofka.broker.follower.read.bytes", "Bytes read for clients from replicas that follow");
        fetches = counter(registry, "jofka.broker.fetches", "Fetches");
        fetchWaits = counter(registry, "jofka.broker.fetch.waits", "Fetches that waited for data");
    }
}
