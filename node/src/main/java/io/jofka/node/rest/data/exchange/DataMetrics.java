package io.jofka.node.rest.data.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics of the REST data path, {@code jofka.rest.data.*}, described in docs/reference/metrics.md. Requests only increment a
 * {@link LongAdder}, without any lookup by name. Thread-safe.
 */
public final class DataMetrics {
    /** Operations of the data path, named as in the OpenAPI document. */
    public enum Operation {
        PRODUCE_RECORDS("produceRecords"),
        PRODUCE_BYTES("produceBytes"),
        PRODUCE_PARTITION_RECORDS("producePartitionRecords"),
        PRODUCE_BATCHES("produceBatches"),
        PRODUCE_IN_TRANSACTION("produceInTransaction"),
        CREATE_PRODUCER("createProducer"),
        READ_TOPIC("readTopic"),
        READ_PARTITION("readPartition"),
        READ_BATCHES("readBatches"),
        FETCH_RECORDS("fetchRecords"),
        LIST_OFFSETS("listOffsets"),
        TRUNCATE_PARTITION("truncatePartition"),
        JOIN_GROUP("joinGroup"),
        LEAVE_GROUP("leaveGroup"),
        POLL_RECORDS("pollRecords"),
        STREAM_MEMBER_RECORDS("streamMemberRecords"),
        SEND_HEARTBEAT("sendHeartbeat"),
        COMMIT_OFFSETS("commitOffsets"),
        SEEK_OFFSETS("seekOffsets"),
        /** An unsupported method or an invalid address. */
        NONE("none");

        private final String id;

        Operation(String id) {
            this.id = id;
        }
    }

    private static final String[] OUTCOMES = {"2xx", "4xx", "5xx", "gone"};
    private static final int GONE = 3;

    /** Written only by the constructor. */
    private final Map<Operation, LongAdder[]> requests = new EnumMap<>(Operation.class);

    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder recordsOut = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final Map<Fault, LongAdder> tooLarge = new EnumMap<>(Map.of(
            Fault.BODY_TOO_LARGE, new LongAdder(),
            Fault.RECORD_TOO_LARGE, new LongAdder(),
            Fault.RECORD_LIST_TOO_LARGE, new LongAdder()));
    private final MeterRegistry registry;
    private final TrafficListener traffic;

    /** @param traffic called for each partition that was read */
    public DataMetrics(MeterRegistry registry, TrafficListener traffic) {
        this.registry = registry;
        this.traffic = traffic;
        for (Operation operation : Operation.values()) {
            requests.put(operation, adders(OUTCOMES.length));
            for (int outcome = 0; outcome < OUTCOMES.length; outcome++) {
                FunctionCounter.builder("jofka.rest.data.requests", adder(operation, outcome), LongAdder::sum)
                        .description(
                                "Completed requests by operation and status; gone means that the client disconnected")
                        .tag("operation", operation.id)
                        .tag("status", OUTCOMES[outcome])
                        .register(registry);
            }
        }
        moved("records", "Records appended (in) and returned to readers (out)", recordsIn, recordsOut);
        moved("bytes", "Bytes of batches appended (in) and read for responses (out)", bytesIn, bytesOut);
        tooLarge.forEach((fault, count) -> refusals(
                switch (fault) {
                    case BODY_TOO_LARGE -> "body";
                    case RECORD_TOO_LARGE -> "record";
                    default -> "batch";
                },
                count));
    }

    private static LongAdder[] adders(int count) {
        LongAdder[] adders = new LongAdder[count];
        for (int i = 0; i < count; i++) {
            adders[i] = new LongAdder();
        }
        return adders;
    }

    private LongAdder adder(Operation operation, int outcome) {
        return Objects.requireNonNull(requests.get(operation))[outcome];
    }

    private void moved(String what, String description, LongAdder in, LongAdder out) {
        for (LongAdder one : new LongAdder[] {in, out}) {
            FunctionCounter.builder("jofka.rest.data." + what, one, LongAdder::sum)
                    .description(description)
                    .tag("direction", one.equals(in) ? "in" : "out")
                    .register(registry);
        }
    }

    private void refusals(String limit, LongAdder count) {
        FunctionCounter.builder("jofka.rest.data.refusals", count, LongAdder::sum)
                .description("Requests rejected by a limit")
                .tag("limit", limit)
                .register(registry);
    }

    /** Exports the current use, the value and the rejections of each limit. */
    public void watch(Admission admission) {
        gate("requests", admission.requests());
        gate("bodyBytes", admission.bodies());
        gate("longPolls", admission.longPolls());
        gate("tails", admission.tails());
    }

    private void gate(String name, AdmissionLimit gate) {
        refusals(name, gate.refusals());
        Gauge.builder("jofka.rest.data.taken", gate, AdmissionLimit::taken)
                .description("Requests, long polls, live tails and body bytes in use")
                .tag("limit", name)
                .strongReference(true)
                .register(registry);
        Gauge.builder("jofka.rest.data.limit", gate, AdmissionLimit::limit)
                .description("Maximum number of requests, long polls, live tails and body bytes in use")
                .tag("limit", name)
                .strongReference(true)
                .register(registry);
    }

    /** Counts a response with this status, or the end of a stream that started with it. */
    public void answered(Operation operation, int status) {
        adder(operation, status < 400 ? 0 : status < 500 ? 1 : 2).increment();
    }

    /** Counts a connection that closed before the response was complete. */
    public void gone(Operation operation) {
        adder(operation, GONE).increment();
    }

    public void refused(Fault fault) {
        LongAdder count = tooLarge.get(fault);
        if (count != null) {
            count.increment();
        }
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
