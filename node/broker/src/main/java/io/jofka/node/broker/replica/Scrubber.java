package io.jofka.node.broker.replica;

import io.jofka.node.common.Clock;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.StorageFailure;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads all logs slowly, in order to find damage in data that nobody reads while the other replicas still have it. One
 * thread calls {@link #step} at regular intervals.
 */
final class Scrubber {
    private static final System.Logger LOG = System.getLogger(Scrubber.class.getName());
    /** Opening a file and loading its index cost about as much as reading this. */
    private static final int STEP_OVERHEAD_BYTES = 32 << 10;

    private static final long NAME_CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Clock clock;
    private long namesCheckedNanos;
    private volatile long intervalMs;

    Scrubber(Clock clock) {
        this.clock = clock;
        this.namesCheckedNanos = clock.nanos();
    }

    /** Sets the time from the end of a log's pass to the start of the next; with 0, passes start only on request. */
    void setInterval(long ms) {
        intervalMs = ms;
    }

    /** Reads about this many bytes: first of the logs whose pass has begun, then of those that have waited longest. */
    void step(Stream<MaintainedLog> logs, long bytes) {
        long dueMs = intervalMs == 0 ? Long.MIN_VALUE : clock.wallMs() - intervalMs;
        List<Due> due = logs.filter(one -> one.log().integrity().isScrubbing()
                        || one.log().integrity().scrubbedMs() <= dueMs)
                .map(one -> new Due(
                        one,
                        !one.log().integrity().isScrubbing(),
                        one.log().integrity().scrubbedMs()))
                .sorted(Comparator.comparing(Due::waiting).thenComparingLong(Due::scrubbedMs))
                .toList();

        long left = bytes;
        long share = Math.max(
                STEP_OVERHEAD_BYTES,
                bytes / Math.max(1, due.stream().filter(one -> !one.waiting()).count()));
        for (int i = 0; i < due.size() && left > 0; i++) {
            left -= scrub(due.get(i).log(), Math.min(left, share));
        }
    }

    /** Every few seconds, checks that the files that are being written still exist. */
    void findDeletedFiles(Stream<MaintainedLog> logs) {
        if (clock.nanos() - namesCheckedNanos >= NAME_CHECK_NANOS) {
            namesCheckedNanos = clock.nanos();
            logs.filter(one -> one.log().integrity().hasUncheckedFiles())
                    .forEach(one -> one.maintain().accept(log -> {
                        try {
                            log.integrity().findDeletedFiles();
                        } catch (StorageFailure e) {
                            LOG.log(
                                    System.Logger.Level.ERROR,
                                    "The scrubber cannot list the files of " + one.partition(),
                                    e);
                        }
                    }));
        }
    }

    private record Due(MaintainedLog log, boolean waiting, long scrubbedMs) {}

    private long scrub(MaintainedLog one, long bytes) {
        long[] read = {0};
        one.maintain().accept(log -> {
            LogIntegrity integrity = log.integrity();
            if (!integrity.isScrubbing()) {
                integrity.startScrub();
            }
            try {
                while (read[0] < bytes && integrity.isScrubbing()) {
                    read[0] += STEP_OVERHEAD_BYTES + integrity.scrub(bytes - read[0]);
                }
            } catch (StorageFailure e) {

                integrity.endScrub();
                LOG.log(System.Logger.Level.ERROR, "The scrubber cannot read " + one.partition(), e);
            }
        });
        return read[0];
    }
}
