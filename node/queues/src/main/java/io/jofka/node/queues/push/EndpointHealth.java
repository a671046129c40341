package io.jofka.node.queues.push;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.queues.proto.PushStatus;
import java.util.concurrent.TimeUnit;

/** Counts the failures of an endpoint. After many in a row, single requests probe it, so that a backlog keeps its attempts. Thread-safe. */
final class EndpointHealth {
    private static final int FAILURES_BEFORE_PROBING = 10;
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    @GuardedBy("this")
    private final PushStatus.Builder status = PushStatus.newBuilder();

    @GuardedBy("this")
    private int probes;

    @GuardedBy("this")
    private long nextProbeNanos;

    synchronized void succeeded(long nowMs) {
        status.setFailures(0).setProbing(false).setLastSuccessMs(nowMs);
    }

    synchronized void rejected(String error) {
        status.setFailures(0).setProbing(false).setLastError(error);
    }

    /** Returns true if probing begins now. */
    synchronized boolean failed(String error, long nowNanos) {
        status.setFailures(status.getFailures() + 1)
                .setLastError(error)
                .setProbing(status.getFailures() >= FAILURES_BEFORE_PROBING);
        boolean begins = status.getFailures() == FAILURES_BEFORE_PROBING;
        nextProbeNanos = begins ? nowNanos + PROBE_NANOS : nextProbeNanos;
        return begins;
    }

    synchronized void probed(long nowNanos) {
        probes++;
        nextProbeNanos = nowNanos + PROBE_NANOS;
    }

    /** Probes take new and waiting records in turn, since either kind may be the cause of the failures. */
    synchronized boolean prefersNew() {
        return status.getProbing() && probes % 2 == 0;
    }

    synchronized boolean isProbeDue(long nowNanos) {
        return nowNanos - nextProbeNanos >= 0;
    }

    /** @param why empty if requests may be sent */
    synchronized void stopped(String why) {
        status.setStopped(why);
    }

    synchronized PushStatus status() {
        return status.build();
    }
}
