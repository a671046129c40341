package io.jofka.cli;

import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Sends records, stops at the first failure, and shows the progress. */
final class RecordSender {
    private static final long SHOW_NANOS = 200_000_000;

    private final Producer<byte[], byte[]> producer;
    private final Progress progress;
    private final long size;
    private final AtomicLong stored = new AtomicLong();
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private long sent;

    private long shownAt = System.nanoTime();

    /** {@code size} is the total number of bytes; 0 if unknown. */
    RecordSender(Producer<byte[], byte[]> producer, Progress progress, long size) {
        this.producer = producer;
        this.progress = progress;
        this.size = size;
    }

    /**
     * A record that was not stored. {@code number} is its position among the records sent, {@code origin} the place
     * where it was read.
     */
    record Failure(long number, String origin, JofkaException why) {
        /** Whether the record itself is invalid, rather than a problem of the topic or the cluster. */
        boolean isOfRecord() {
            return why instanceof ProblemException rejected
                    ? rejected.problem().status() == 413 || rejected.problem().status() == 422
                    : !why.isRetriable();
        }

        private static @Nullable Failure earlier(@Nullable Failure one, @Nullable Failure other) {
            return one == null || (other != null && other.number() < one.number()) ? other : one;
        }
    }

    /** Sends a record, unless an earlier one has failed. Returns whether it was sent. {@code bytes} of the input have been read. */
    boolean send(ProducerRecord<byte[], byte[]> record, long bytes, Origin origin) {
        if (failure.get() != null) {
            return false;
        }
        long number = ++sent;
        producer.send(record, (location, failed) -> {
            if (failed == null) {
                stored.incrementAndGet();
            } else {
                failure.accumulateAndGet(new Failure(number, origin.text(), failed), Failure::earlier);
            }
        });

        if (System.nanoTime() - shownAt > SHOW_NANOS) {
            shownAt = System.nanoTime();
            if (size > 0) {
                progress.show(bytes, size, "bytes");
            } else {
                progress.show(NumberFormat.of(stored.get(), "record") + ", " + NumberFormat.bytes((double) bytes));
            }
        }
        return true;
    }

    /** Names the place where a record was read, only when needed. */
    interface Origin {
        String text();
    }

    /** Records a failure that does not belong to a particular record. */
    void failed(JofkaException cause) {
        failure.compareAndSet(null, new Failure(0, "", cause));
    }

    /** Number of records sent, whether stored or not. */
    long sent() {
        return sent;
    }

    /** Number of records stored. Final once the producer has been flushed. */
    long stored() {
        return stored.get();
    }

    /** Returns the first record of the input that was not stored. */
    @Nullable
    Failure failure() {
        return failure.get();
    }

    static StoppedException stopped(Failure failure, long stored, long sent) {
        String why = Main.errorMessage(failure.why());
        if (stored == 0) {
            return new StoppedException(
                    ExitCode.of(failure.why()),
                    failure.isOfRecord() ? failure.origin() + ": " + why : why,
                    failure.why());
        }
        return new StoppedException(
                ExitCode.PARTLY,
                String.format(
                        Locale.ROOT,
                        "%s: %s %,d of the %,d records sent were stored.",
                        failure.origin(),
                        why,
                        stored,
                        sent),
                failure.why());
    }

    static String storedBefore(long stored) {
        return stored == 1
                ? "The record before it was stored."
                : "The " + NumberFormat.of(stored, "record") + " before it were stored.";
    }

    /** Throws the first failure, if there is one. */
    void throwFailure() {
        Failure first = failure.get();
        if (first != null) {
            throw first.why();
        }
    }
}
