package io.jofka.sdk;

import io.jofka.api.batch.Compression;
import io.jofka.api.batch.MissingCodec;
import io.jofka.sdk.produce.ProduceSettings;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Settings for a new producer, for example {@code new ProducerConfig().linger(Duration.ZERO)}. Not thread-safe. Later
 * changes do not affect existing producers.
 */
public final class ProducerConfig {
    private Acks acks = Acks.ALL;
    private boolean idempotent = true;
    private Compression compression = Compression.NONE;
    private int level = -1;
    private int batchBytes = 256 << 10;
    private Duration linger = Duration.ofMillis(5);
    private long bufferBytes = 64L << 20;
    private Duration maxBlock = Duration.ofMinutes(1);
    private Duration deliveryTimeout = Duration.ofMinutes(2);
    private Duration requestTimeout = Duration.ofSeconds(15);
    private int maxInFlight = 8;
    private boolean traceContext = true;
    private Duration transactionTimeout = Duration.ofMinutes(1);
    private final List<Interceptor> interceptors = new ArrayList<>(0);

    /** When a record is acknowledged. */
    public enum Acks {
        /** All in-sync replicas have the record, on disk if the topic has {@code durability=forced}. */
        ALL("all"),
        /** The leader has the record. It is lost if the leader fails before a follower has copied it. */
        LEADER("1"),
        /** Records are not acknowledged, and their offsets are unknown. */
        NONE("0");

        final String word;

        Acks(String word) {
            this.word = word;
        }
    }

    /** Creates the default settings, which suit most applications. */
    public ProducerConfig() {}

    /** {@link Acks#ALL} by default. {@link Acks#NONE} turns {@link #idempotent} off. */
    public ProducerConfig acks(Acks when) {
        acks = when;
        return this;
    }

    /**
     * Whether a record is stored only once even if it is sent several times; true by default. If false, a request is
     * not retried when its outcome is unknown.
     */
    public ProducerConfig idempotent(boolean once) {
        idempotent = once;
        return this;
    }

    /** No compression by default. */
    public ProducerConfig compression(Compression codec) {
        return compression(codec, -1);
    }

    /**
     * {@code codecLevel} is 1 to 9 for gzip, 1 to 17 for lz4, -131072 to 22 for zstd, and -1 for the codec's default.
     *
     * @throws IllegalArgumentException if the library of the codec is not on the class path, or cannot be loaded
     */
    public ProducerConfig compression(Compression codec, int codecLevel) {
        try {
            codec.requireAvailable();
        } catch (MissingCodec missing) {
            throw new IllegalArgumentException(missing.getMessage(), missing);
        }
        compression = codec;
        level = codecLevel;
        return this;
    }

    /**
     * Maximum size of a batch in bytes, before compression; 256 KiB by default. A larger record is sent in a batch of
     * its own.
     */
    public ProducerConfig batchBytes(int most) {
        batchBytes = most;
        return this;
    }

    /**
     * Minimum time between two batches of a partition, unless one is full; 5 ms by default. After a pause, the first
     * batch is sent immediately.
     */
    public ProducerConfig linger(Duration least) {
        linger = Timeouts.bounded(least);
        return this;
    }

    /** Maximum memory for unacknowledged records in bytes; 64 MiB by default. */
    public ProducerConfig bufferBytes(long most) {
        bufferBytes = most;
        return this;
    }

    /**
     * How long {@code send} waits while the buffer is full, or for a node that knows a new topic; 1 minute by default. With
     * zero, a record fails immediately if the buffer is full.
     */
    public ProducerConfig maxBlock(Duration longest) {
        maxBlock = Timeouts.bounded(longest);
        return this;
    }

    /** How long to retry a record before it fails; 2 minutes by default. */
    public ProducerConfig deliveryTimeout(Duration longest) {
        deliveryTimeout = Timeouts.bounded(longest);
        return this;
    }

    /** How long to wait for a response before trying another node; 15 s by default, 1 s to 60 s. */
    public ProducerConfig requestTimeout(Duration longest) {
        requestTimeout = Timeouts.bounded(longest);
        return this;
    }

    /**
     * Maximum number of concurrent requests, each for a different partition; 8 by default. A lower limit makes batches
     * larger.
     */
    public ProducerConfig maxInFlight(int most) {
        maxInFlight = most;
        return this;
    }

    /**
     * Longest duration of a transaction, after which the nodes abort it; 1 minute by default. Only for {@link Transactions}.
     */
    public ProducerConfig transactionTimeout(Duration longest) {
        transactionTimeout = Timeouts.bounded(longest);
        return this;
    }

    Duration transactionTimeout() {
        return transactionTimeout;
    }

    /** Adds an interceptor for all records. Interceptors run in the order in which they were added. */
    public ProducerConfig interceptor(Interceptor interceptor) {
        interceptors.add(interceptor);
        return this;
    }

    /**
     * Whether records get the W3C headers {@code traceparent} and {@code tracestate} of the current span, if the application has
     * OpenTelemetry's API and they have no {@code traceparent} yet; true by default.
     */
    public ProducerConfig traceContext(boolean propagates) {
        traceContext = propagates;
        return this;
    }

    boolean traceContext() {
        return traceContext;
    }

    List<Interceptor> interceptors() {
        return List.copyOf(interceptors);
    }

    ProduceSettings settings() {
        return new ProduceSettings(
                acks.word,
                idempotent && acks != Acks.NONE,
                compression,
                level,
                batchBytes,
                linger,
                bufferBytes,
                maxBlock,
                deliveryTimeout,
                requestTimeout,
                maxInFlight);
    }
}
