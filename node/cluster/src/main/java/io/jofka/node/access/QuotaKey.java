package io.jofka.node.access;

import java.util.Optional;
import java.util.stream.Stream;

/** What a quota limits, with Kafka's name for it. All are rates per node. */
public enum QuotaKey {
    /** Bytes per second that a client may produce. */
    PRODUCER_BYTE_RATE("producer_byte_rate"),
    /** Bytes per second that a client may consume. */
    CONSUMER_BYTE_RATE("consumer_byte_rate"),
    /** Processing time of a client's requests, in percent of one thread. */
    REQUEST_PERCENTAGE("request_percentage"),
    /** Partitions per second that a client may create or delete (KIP-599). */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate"),
    /** Connections per second that an IP address may open (KIP-612). */
    CONNECTION_CREATION_RATE("connection_creation_rate");

    private final String text;

    QuotaKey(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** Whether this limits IP addresses; the others limit users and client ids. */
    public boolean isIpQuota() {
        return this == CONNECTION_CREATION_RATE;
    }

    public static Optional<QuotaKey> named(String text) {
        return Stream.of(values()).filter(key -> key.text.equals(text)).findFirst();
    }
}
