package io.jofka.node.kafka;

import io.jofka.node.common.Invariant;
import org.jspecify.annotations.Nullable;

/**
 * An unanswered request: what is needed to encode its response, and the request's memory until it is released. Owned by
 * the thread that holds the response: first the reader, then the sender.
 */
final class PendingResponse {
    private final Frame frame;
    private final ListenerMetrics metrics;
    private final ListenerMetrics.ApiMeter meter;
    private final short version;
    private final short headerVersion;
    private final int correlationId;
    private final long sinceNanos;

    PendingResponse(
            Frame frame,
            ListenerMetrics metrics,
            ListenerMetrics.ApiMeter meter,
            short version,
            short headerVersion,
            int correlationId,
            long sinceNanos) {
        this.frame = frame;
        this.metrics = metrics;
        this.meter = meter;
        this.version = version;
        this.headerVersion = headerVersion;
        this.correlationId = correlationId;
        this.sinceNanos = sinceNanos;
    }

    /** Null if no response is to be sent. */
    ResponseBuffer.@Nullable Sized size(HandlerReply reply) {
        return switch (reply) {
            case HandlerReply.Now(var body) -> ResponseBuffer.Sized.of(body, version, correlationId, headerVersion);
            case HandlerReply.WithSlices(var body, var slices) ->
                ResponseBuffer.Sized.of(body, version, correlationId, headerVersion);
            case HandlerReply.None none -> null;
            case HandlerReply.Later _, HandlerReply.Blocked _ ->
                throw new IllegalStateException("the response is not ready to send");
        };
    }

    /** Call after the response was encoded. */
    void finish() {
        meter.answered(metrics.nanos() - sinceNanos);
        frame.release();
    }

    /** Call if the response will not be sent. */
    void abandon(@Nullable HandlerReply reply) {
        if (reply instanceof HandlerReply.WithSlices(var body, var slices)) {
            slices.forEach(SliceRecords::close);
        }
        Invariant.check(!(reply instanceof HandlerReply.Later), "a later reply is abandoned through its future");
        frame.release();
    }
}
