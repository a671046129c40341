package io.jofka.sdk;

import io.jofka.api.batch.DueTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record to send.
 *
 * @param partition null to let the key decide, or the producer if there is no key
 * @param timestamp null for the current time; stored with millisecond precision
 * @param key records with equal keys go to the same partition, in order
 * @param value null for a tombstone, which lets compaction delete the key
 */
public record ProducerRecord<K, V>(
        String topic,
        @Nullable Integer partition,
        @Nullable Instant timestamp,
        @Nullable K key,
        @Nullable V value,
        List<Header> headers) {
    public ProducerRecord {
        headers = List.copyOf(headers);
    }

    public ProducerRecord(String topic, @Nullable K key, @Nullable V value) {
        this(topic, null, null, key, value, List.of());
    }

    /** Returns a copy for this partition. */
    public ProducerRecord<K, V> toPartition(int number) {
        return new ProducerRecord<>(topic, number, timestamp, key, value, headers);
    }

    /** Returns a copy with this timestamp. */
    public ProducerRecord<K, V> at(Instant time) {
        return new ProducerRecord<>(topic, partition, time, key, value, headers);
    }

    /**
     * Returns a copy that queues deliver no earlier than at this time. Other consumers see it immediately. Sending it fails
     * if the topic does not keep it that long.
     */
    public ProducerRecord<K, V> deliverAt(Instant time) {
        return with(DueTime.HEADER, Long.toString(time.toEpochMilli()));
    }

    /** Returns a copy with one more header. */
    public ProducerRecord<K, V> with(Header header) {
        List<Header> more = new ArrayList<>(headers);
        more.add(header);
        return new ProducerRecord<>(topic, partition, timestamp, key, value, more);
    }

    /** Returns a copy with one more header, whose value is text. */
    public ProducerRecord<K, V> with(String header, String text) {
        return with(Header.of(header, text));
    }
}
