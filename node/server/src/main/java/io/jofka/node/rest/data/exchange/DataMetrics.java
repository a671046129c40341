package io.jofka.node.rest.data.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Meters;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Metrics of the REST data path, {@code jofka.rest.data.*}, described in docs/reference/metrics.md. Requests only increment a
 * {@link LongAdder}, without any lookup by name. Thread-safe.
 */
public final class DataMetrics {

    private static final String[] OUTCOMES = {"2xx", "4xx", "5xx", "gone"};
    private static final int GONE = 3;

    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder recordsOut = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final Map<Fault, LongAdder> tooLarge = new EnumMap<>(Map.of(
            Fault.BODY_TOO_LARGE, new LongAdder(),
            Fault.RECORD_TOO_LARGE, new LongAdder(),
            Fault.RECORD_LIST_TOO_LARGE, new LongAdder()));
    private final LongAdder scannedRecords;
    private final LongAdder scannedBytes;
    private final MeterRegistry registry;
    private final TrafficListener traffic;

    /** @param traffic called for each partition that was read */
    public DataMetrics(MeterRegistry registry, TrafficListener traffic) {
        this.registry = registry;
        this.traffic = traffic;
        this.scannedRecords = Meters.counter(registry, "jofka.rest.search.records", "Records scanned by searches");
        this.scannedBytes = Meters.counter(registry, "jofka.rest.search.bytes", "Bytes of batches scanned by searches");
        registerTraffic("records", "Records appended (in) and returned to readers (out)", recordsIn, recordsOut);
        registerTraffic("bytes", "Bytes of batches appended (in) and read for responses (out)", bytesIn, bytesOut);
        tooLarge.forEach((fault, count) -> rejections(
                switch (fault) {
                    case BODY_TOO_LARGE -> "body";
                    case RECORD_TOO_LARGE -> "record";
                    default -> "batch";
                },
                count));
    }

    private void registerTraffic(String what, String description, LongAdder in, LongAdder out) {
        for (LongAdder one : new LongAdder[] {in, out}) {
            FunctionCounter.builder("jofka.rest.data." + what, one, LongAdder::sum)
                    .description(description)
                    .tag("direction", one.equals(in) ? "in" : "out")
                    .register(registry);
        }
    }

    private void rejections(String limit, LongAdder count) {
        FunctionCounter.builder("jofka.rest.data.refusals", count, LongAdder::sum)
                .description("Requests rejected by a limit")
                .tag("limit", limit)
                .register(registry);
    }

    /** Counts the requests of one operation. */
    public static final class Requests {
        private final List<LongAdder> byOutcome =
                Stream.generate(LongAdder::new).limit(OUTCOMES.length).toList();

        /** Counts a response with this status, or the end of a stream that started with it. */
        public void recordResponse(int status) {
            byOutcome.get(status < 400 ? 0 : status < 500 ? 1 : 2).increment();
        }

        /** Counts a connection that closed before the response was complete. */
        public void recordDisconnect() {
            byOutcome.get(GONE).increment();
        }
    }

    /** Call once for each operation, with its id in the OpenAPI document. */
    public Requests requests(String operation) {
        Requests requests = new Requests();
        for (int outcome = 0; outcome < OUTCOMES.length; outcome++) {
            FunctionCounter.builder("jofka.rest.data.requests", requests.byOutcome.get(outcome), LongAdder::sum)
                    .description("Completed requests by operation and status; gone means that the client disconnected")
                    .tag("operation", operation)
                    .tag("status", OUTCOMES[outcome])
                    .register(registry);
        }
        return requests;
    }

    /** Exports the current use, the value and the rejections of each limit. */
    public void watch(Admission admission) {
        registerLimit("requests", admission.requests());
        registerLimit("bodyBytes", admission.bodies());
        registerLimit("readBytes", admission.readBytes());
        registerLimit("produceBytes", admission.produceBytes());
        registerLimit("longPolls", admission.longPolls());
        registerLimit("tails", admission.tails());
        registerLimit("searches", admission.searches());
        registerLimit("searchBytes", admission.searchBytes());
    }

    private void registerLimit(String name, AdmissionLimit gate) {
        rejections(name, gate.rejections());
        Gauge.builder("jofka.rest.data.taken", gate, AdmissionLimit::used)
                .description("Requests, long polls, live tails, searches and bytes in use")
                .tag("limit", name)
                .strongReference(true)
                .register(registry);
        Gauge.builder("jofka.rest.data.limit", gate, AdmissionLimit::limit)
                .description("Maximum number of requests, long polls, live tails, searches and bytes in use")
                .tag("limit", name)
                .strongReference(true)
                .register(registry);
    }

    public void rejected(Fault fault) {
        LongAdder count = tooLarge.get(fault);
        if (count != null) {
            count.increment();
        }
    }

    public void scanned(long records, int bytes) {
        scannedRecords.add(records);
        scannedBytes.add(bytes);
    }

    public void appended(long records, int bytes) {
        recordsIn.add(records);
        bytesIn.add(bytes);
    }

    /** Counts records that a reader, in a group or not, read from a partition. */
    public void read(TopicPartition partition, String group, long records, long bytes) {
        traffic.fetched(partition, "", group, records, bytes);
    }

    /**
     * @param records records returned
     * @param bytes size of the batches that were read for them
     */
    public void read(int records, long bytes) {
        recordsOut.add(records);
        bytesOut.add(bytes);
    }
}
