package io.jofka.node.partition;

/** Acknowledgements with {@code acks=1}, which precede replication. They are suspended before a planned change of the leader. */
final class EarlyAcks {
    private long endOffset;
    private boolean isSuspended;
    private long suspendedUntilNanos;

    long endOffset() {
        return endOffset;
    }

    void acknowledged(long lastOffset) {
        endOffset = Math.max(endOffset, lastOffset + 1);
    }

    boolean isSuspended() {
        return isSuspended;
    }

    void suspend(long untilNanos) {
        if (!isSuspended || untilNanos - suspendedUntilNanos > 0) {
            suspendedUntilNanos = untilNanos;
        }
        isSuspended = true;
    }

    void resumeIfDue(long nowNanos) {
        isSuspended &= nowNanos - suspendedUntilNanos < 0;
    }

    void resume() {
        isSuspended = false;
    }
}
