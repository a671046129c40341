package io.jofka.node.rest.data.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.MemoryBudget;

/**
 * The limits on concurrent work of the data path. Beyond them, requests are rejected. All limits in bytes share one part of the
 * {@link MemoryBudget}.
 *
 * @param requests requests that are answered immediately
 * @param bodies bytes of memory for request bodies and responses
 * @param readBytes the part of {@code bodies} for the batches of JSON reads
 * @param produceBytes estimated memory of produce requests that are read whole: bodies, batches and results
 * @param longPolls reads that may wait for records
 * @param tails live tails and streams
 * @param searches searches that are running
 * @param searchBytes bytes of memory that searches hold
 * @param expansion bytes of memory for what schemas add to records: defaults when encoding, and large decoded JSON
 */
public record Admission(
        AdmissionLimit requests,
        AdmissionLimit bodies,
        AdmissionLimit readBytes,
        AdmissionLimit produceBytes,
        AdmissionLimit longPolls,
        AdmissionLimit tails,
        AdmissionLimit searches,
        AdmissionLimit searchBytes,
        AdmissionLimit expansion) {
    /** What they hold while they wait, besides their connection. */
    private static final int LONG_POLL_BYTES = 16 << 10;

    private static final int STREAM_BYTES = 32 << 10;

    public static Admission of(DataLimits limits, MemoryBudget budget) {
        long heap = budget.heapBytes();
        MemoryBudget.Account memory = budget.account(MemoryBudget.Part.REST_REQUESTS);
        AdmissionLimit bodies = limit(limits.bodyBudgetBytes(), Fault.OVERLOADED, "bytes of request bodies")
                .chargedTo(memory);
        // a tenth of the web server's requests stays free for short ones and for health checks
        AdmissionLimit waiting = limit(
                limits.concurrentRequests() - limits.concurrentRequests() / 10L,
                Fault.TOO_MANY_REQUESTS,
                "long polls and streams, which follows from jofka.rest.max-concurrent");
        return new Admission(
                limit(limits.concurrentRequests(), Fault.OVERLOADED, "data requests"),
                bodies,
                limit(heap / 3, Fault.OVERLOADED, "bytes for reading records as JSON")
                        .within(bodies),
                limit(heap * 2 / 5, Fault.OVERLOADED, "bytes for produce requests")
                        .chargedTo(memory),
                limit(limits.longPolls(), Fault.TOO_MANY_REQUESTS, "long polls")
                        .within(waiting)
                        .chargedTo(memory, LONG_POLL_BYTES),
                limit(limits.sseClients(), Fault.TOO_MANY_REQUESTS, "live tails")
                        .within(waiting)
                        .chargedTo(memory, STREAM_BYTES),
                limit(limits.searches(), Fault.TOO_MANY_REQUESTS, "searches"),
                limit(heap / 4, Fault.TOO_MANY_REQUESTS, "bytes for searches").chargedTo(memory),
                limit(
                                Math.max(limits.maxBodyBytes(), heap / 8),
                                Fault.OVERLOADED,
                                "bytes for encoding and decoding records")
                        .chargedTo(memory));
    }

    private static AdmissionLimit limit(long limit, Fault fault, String what) {
        return new AdmissionLimit(limit, fault, "The node has reached its limit of " + limit + " " + what + ".");
    }

    /** The limit for a read that waits up to {@code waitMs}. */
    public AdmissionLimit reads(int waitMs) {
        return waitMs > 0 ? longPolls : requests;
    }
}
