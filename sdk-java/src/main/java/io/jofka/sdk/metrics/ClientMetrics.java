package io.jofka.sdk.metrics;

import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Receives the metrics of the SDK; {@link MicrometerMetrics} passes them to Micrometer. Methods are called often and
 * from many threads, and must not block. {@link Meter} and {@link TaggedMeter} have the names.
 */
public interface ClientMetrics {
    /** Ignores all metrics. */
    ClientMetrics NONE = new ClientMetrics() {};

    default void count(Meter counter, long amount) {}

    default void time(Meter timer, long nanos) {}

    /** Registers a value that can be read at any time until the client is closed. */
    default void gauge(Meter gauge, LongSupplier value) {}

    default void count(TaggedMeter counter, Map<String, String> tags, long amount) {}

    /** Registers a value, which is NaN while it is unknown. Returns the action that removes it again. */
    default Runnable gauge(TaggedMeter gauge, Map<String, String> tags, DoubleSupplier value) {
        return () -> {};
    }

    /** The metrics of a whole client. The names are stable. */
    enum Meter {
        /** Records acknowledged by a node. */
        RECORDS_SENT("jofka.client.records.sent"),
        /** Records whose {@code send} failed, whether stored or not. */
        RECORDS_FAILED("jofka.client.records.failed"),
        /** Compressed size of the batches sent in bytes, including retries. */
        BYTES_SENT("jofka.client.bytes.sent"),
        /** Time from sending a batch to its response. */
        PRODUCE_TIME("jofka.client.produce.time"),
        /** Buffer space used by unacknowledged records, in bytes. */
        BUFFER_USED("jofka.client.buffer.used"),
        /** Records returned to consumers. */
        RECORDS_READ("jofka.client.records.read"),
        /** Compressed size of the batches fetched, in bytes. */
        BYTES_READ("jofka.client.bytes.read"),
        /** Changes to the assignment of a group member. */
        REBALANCES("jofka.client.rebalances"),
        /** Time of each commit of a task of stream processing. */
        STREAMS_COMMIT("jofka.streams.commit"),
        /** Time that a task needs until it has its rows, each time that it begins. */
        STREAMS_RESTORE("jofka.streams.restore"),
        /** Tasks that this member has got from its group. */
        STREAMS_MOVES("jofka.streams.moves");

        private final String meterName;

        Meter(String meterName) {
            this.meterName = meterName;
        }

        public String meterName() {
            return meterName;
        }
    }
}
