package io.jofka.sdk;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.model.GroupOffset;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.consume.AssignmentListener;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.Fetcher;
import io.jofka.sdk.consume.GroupAssignment;
import io.jofka.sdk.consume.ManualAssignment;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.consume.Poller;
import io.jofka.sdk.consume.UnconfirmedRecords;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.metrics.ClientMetrics;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A consumer of typed records. A {@link Poller} supplies them as bytes. */
final class RecordConsumer<K, V> implements Consumer<K, V> {
    private final Nodes nodes;
    private final Admin admin;
    private final ClientMetrics metrics;
    private final ConsumerConfig config;
    private final ConsumerConfig.Polling polling;
    private final Serde<K> keys;
    private final Serde<V> values;
    private final Fetcher fetcher;
    private final Poller poller;

    RecordConsumer(
            Nodes nodes,
            TopicLeaders topics,
            Admin admin,
            ClientMetrics metrics,
            ConsumerConfig config,
            Serde<K> keys,
            Serde<V> values) {
        this.nodes = nodes;
        this.admin = admin;
        this.metrics = metrics;
        this.config = config;
        this.polling = config.polling();
        this.keys = keys;
        this.values = values;
        this.fetcher = new Fetcher(nodes, topics, config.reading(), metrics);
        this.poller = new Poller(fetcher, polling.autoCommit(), this::committed);
    }

    @Override
    public void subscribe(Collection<String> topics, RebalanceListener listener) {
        join(List.copyOf(topics), "", listener);
    }

    @Override
    public void subscribeMatching(String pattern, RebalanceListener listener) {
        join(List.of(), pattern, listener);
    }

    private void join(List<String> topics, String pattern, RebalanceListener listener) {
        if (polling.group().isEmpty()) {
            throw new IllegalStateException("A consumer without a group cannot subscribe. Call assign instead.");
        }
        AssignmentListener translated = new AssignmentListener() {
            @Override
            public void assigned(Set<PartitionName> names) {
                listener.onAssigned(TopicPartition.of(names));
            }

            @Override
            public void revoked(Set<PartitionName> names) {
                listener.onRevoked(TopicPartition.of(names));
            }

            @Override
            public void lost(Set<PartitionName> names) {
                listener.onLost(TopicPartition.of(names));
            }
        };
        poller.use(from -> new GroupAssignment(
                nodes, fetcher, config.member(topics, pattern), from.committing(translated), metrics));
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        Set<PartitionName> names = names(partitions);
        poller.useNow(from -> new ManualAssignment(
                nodes, fetcher, admin, polling.group(), config.reading().reset(), names));
    }

    private static Set<PartitionName> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::name).collect(Collectors.toSet());
    }

    @Override
    public List<ConsumerRecord<K, V>> poll(Duration longest) {
        List<FetchedRecord> fetched = poller.poll(polling.maxRecords(), longest);
        List<ConsumerRecord<K, V>> records = new ArrayList<>(fetched.size());
        for (FetchedRecord next : fetched) {
            try {
                records.add(record(next));
            } catch (DataException unreadable) {
                rewind(fetched.subList(records.size(), fetched.size()));
                if (records.isEmpty()) {
                    throw unreadable;
                }
                // return the records before it; the next poll fails
                return records;
            }
        }
        return records;
    }

    /** Seeks each partition to its first record in the list. */
    private void rewind(List<FetchedRecord> fetched) {
        Map<PartitionName, Long> offsets = new HashMap<>();
        fetched.forEach(
                next -> offsets.putIfAbsent(next.partition(), next.record().offset()));
        fetcher.seek(offsets);
    }

    private ConsumerRecord<K, V> record(FetchedRecord fetched) {
        LogRecord read = fetched.record();
        ByteBuffer key = read.key();
        ByteBuffer value = read.value();
        List<Header> headers = headers(read.headers());
        if (!polling.interceptors().isEmpty()) {
            ConsumerRecord<byte[], byte[]> raw = record(fetched, bytes(key), bytes(value), headers);
            for (Interceptor interceptor : polling.interceptors()) {
                raw = interceptor.afterRead(raw);
            }
            byte[] newKey = raw.key();
            byte[] newValue = raw.value();
            key = newKey == null ? null : ByteBuffer.wrap(newKey);
            value = newValue == null ? null : ByteBuffer.wrap(newValue);
            headers = raw.headers();
        }
        return record(fetched, read(fetched, keys, key, "key"), read(fetched, values, value, "value"), headers);
    }

    private static <A, B> ConsumerRecord<A, B> record(
            FetchedRecord fetched, @Nullable A key, @Nullable B value, List<Header> headers) {
        return new ConsumerRecord<>(
                fetched.partition().topic(),
                fetched.partition().partition(),
                fetched.record().offset(),
                fetched.record().timestampMs(),
                key,
                value,
                headers);
    }

    private static List<Header> headers(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        List<Header> all = new ArrayList<>(headers.size());
        headers.forEach(header -> all.add(new Header(header.name(), bytes(header.value()))));
        return all;
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private static <T> @Nullable T read(
            FetchedRecord fetched, Serde<T> serde, @Nullable ByteBuffer bytes, String what) {
        if (bytes == null) {
            return null;
        }
        try {
            return serde.fromBytes(bytes);
        } catch (RuntimeException e) {
            throw new DataException(
                    "Cannot deserialize the " + what + " at offset "
                            + fetched.record().offset() + " of "
                            + TopicPartition.of(fetched.partition()) + ": " + e.getMessage()
                            + ". Seek past the record to continue.",
                    e);
        }
    }

    @Override
    public void wakeUp() {
        poller.wakeUp();
    }

    @Override
    public void commit() {
        poller.commit(poller.positions());
    }

    @Override
    public void commit(Map<TopicPartition, Long> offsets) {
        Map<PartitionName, Long> names = new HashMap<>();
        offsets.forEach((partition, offset) -> names.put(partition.name(), offset));
        poller.commit(names);
    }

    @Override
    public CompletableFuture<Void> commitAsync() {
        return poller.commitAsync(poller.positions());
    }

    /** The offsets that a transaction commits if it covers everything that {@code poll} has returned. */
    Map<PartitionName, Long> uncommitted() {
        if (polling.autoCommit().isPresent()) {
            throw new IllegalStateException("The consumer commits by itself. Create it with autoCommit(false).");
        }
        return poller.unconfirmedPositions();
    }

    UnconfirmedRecords unconfirmed() {
        return poller.unconfirmed();
    }

    void commit(Map<PartitionName, Long> offsets, java.util.function.Consumer<Map<String, Object>> transaction) {
        poller.commit(offsets, transaction);
    }

    /** After a transaction with these offsets. */
    void confirm(Map<PartitionName, Long> offsets) {
        poller.confirm(offsets);
    }

    /** Returns all records again that are not committed. */
    void rewind() {
        poller.rewind();
    }

    private void committed(Map<PartitionName, Long> offsets) {
        if (!polling.interceptors().isEmpty()) {
            Map<TopicPartition, Long> partitions = new HashMap<>();
            offsets.forEach((name, offset) -> partitions.put(TopicPartition.of(name), offset));
            polling.interceptors().forEach(interceptor -> interceptor.afterCommit(partitions));
        }
    }

    @Override
    public Map<TopicPartition, Long> committed() {
        return admin.groups().offsets(polling.group()).stream()
                .collect(Collectors.toMap(at -> new TopicPartition(at.topic(), at.partition()), GroupOffset::offset));
    }

    @Override
    public Set<TopicPartition> assignment() {
        return TopicPartition.of(fetcher.partitions());
    }

    @Override
    public long position(TopicPartition partition) {
        return fetcher.position(partition.name());
    }

    @Override
    public long lag(TopicPartition partition) {
        return fetcher.lag(partition.name());
    }

    @Override
    public Optional<Instant> caughtUpAt(TopicPartition partition) {
        return fetcher.caughtUpAt(partition.name());
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        poller.seek(Map.of(partition.name(), offset));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        seek(partitions, "earliest");
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        seek(partitions, "latest");
    }

    @Override
    public void seek(Collection<TopicPartition> partitions, Instant time) {
        seek(partitions, time.toString());
    }

    private void seek(Collection<TopicPartition> partitions, String to) {
        Set<PartitionName> names = names(partitions);
        Map<PartitionName, Long> offsets = new HashMap<>();
        partitions.stream().map(TopicPartition::topic).distinct().forEach(topic -> {
            // partitions without a record at or after the time start at the end
            offsets.putAll(ManualAssignment.offsets(admin, topic, "latest", names));
            offsets.putAll(ManualAssignment.offsets(admin, topic, to, names));
        });
        poller.seek(offsets);
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        fetcher.pause(names(partitions), true);
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        fetcher.pause(names(partitions), false);
    }

    @Override
    public Set<TopicPartition> paused() {
        return TopicPartition.of(fetcher.paused());
    }

    @Override
    public void close() {
        poller.close();
    }
}
