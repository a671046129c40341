package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.GroupOffset;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.consume.AssignmentListener;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.Fetcher;
import io.jofka.sdk.consume.GroupAssignment;
import io.jofka.sdk.consume.LagGauges;
import io.jofka.sdk.consume.ManualAssignment;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.consume.Poller;
import io.jofka.sdk.consume.ReadSettings;
import io.jofka.sdk.consume.UnconfirmedRecords;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnreadableRecord;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.TaggedMeter;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A consumer of typed records. A {@link Poller} supplies them as bytes. */
final class RecordConsumer<K, V> implements Consumer<K, V> {
    private final Nodes nodes;
    private final Admin admin;
    private final ClientMetrics metrics;
    private final ConsumerConfig config;
    private final ConsumerConfig.Polling polling;
    private final RecordReader<K, V> reader;
    private final Fetcher fetcher;
    private final Poller poller;
    private final LagGauges lags;
    private final boolean commitsItself;
    /** Lets another thread close the consumer between two calls. */
    private final Object lock = new Object();

    /** @param firstUnhandled of a listener: the first offset of a partition that it has polled and not handled */
    RecordConsumer(
            ClientContext context,
            ConsumerConfig config,
            ConsumerConfig.Polling polling,
            Serde<K> keys,
            Serde<V> values,
            @Nullable Function<PartitionName, OptionalLong> firstUnhandled) {
        this.nodes = context.nodes();
        this.admin = context.admin();
        this.metrics = context.metrics();
        this.config = config;
        this.polling = polling;
        this.reader = new RecordReader<>(context.schemas(), polling.interceptors(), keys, values);
        this.fetcher = new Fetcher(nodes, context.topics(), config.reading(), metrics);
        this.poller = new Poller(fetcher, polling.autoCommit(), this::countRead, this::committed);
        this.commitsItself = polling.autoCommit().isPresent() || firstUnhandled != null;
        this.lags = new LagGauges(
                nodes,
                fetcher,
                metrics,
                polling.group(),
                config.reading().committedOnly(),
                firstUnhandled == null ? partition -> OptionalLong.empty() : firstUnhandled);
    }

    private void locked(Runnable call) {
        synchronized (lock) {
            call.run();
        }
    }

    private void countRead(PartitionName partition, int records) {
        metrics.count(
                TaggedMeter.GROUP_RECORDS_READ, Map.of("group", polling.group(), "topic", partition.topic()), records);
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
                lags.track(fetcher.partitions());
                listener.onAssigned(TopicPartition.of(names));
                commitStart(names);
            }

            @Override
            public void revoked(Set<PartitionName> names) {
                listener.onRevoked(TopicPartition.of(names));
                Set<PartitionName> kept = new HashSet<>(fetcher.partitions());
                kept.removeAll(names);
                lags.track(kept);
            }

            @Override
            public void lost(Set<PartitionName> names) {
                lags.track(Set.of());
                listener.onLost(TopicPartition.of(names));
            }
        };
        locked(() -> poller.setAssignment(from -> new GroupAssignment(
                nodes, fetcher, config.member(topics, pattern), from.withCommitOnRevoke(translated), metrics)));
    }

    /** The end moves on: without this commit, a successor would start at a later end, and skip the records between the two. */
    private void commitStart(Set<PartitionName> names) {
        if (commitsItself && config.reading().reset() == ReadSettings.Reset.LATEST) {
            Map<PartitionName, Long> starts = poller.positions();
            starts.keySet().retainAll(names);
            poller.tryCommit(starts);
        }
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        Set<PartitionName> names = names(partitions);
        locked(() -> poller.setAndLoadAssignment(from -> new ManualAssignment(
                nodes, fetcher, admin, polling.group(), config.reading().reset(), names)));
        lags.track(names);
    }

    private static Set<PartitionName> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::name).collect(Collectors.toSet());
    }

    @Override
    public List<ConsumerRecord<K, V>> poll(Duration longest) {
        long endNanos = Timeouts.endNanos(longest);
        synchronized (lock) {
            return read(poller.poll(polling.maxRecords(), longest), endNanos);
        }
    }

    /** Whatever fails, the next poll starts with the first record that is not returned. */
    private List<ConsumerRecord<K, V>> read(List<FetchedRecord> fetched, long endNanos) {
        RecordReader<K, V>.Batch batch = reader.batch(fetched);
        List<ConsumerRecord<K, V>> records = new ArrayList<>(fetched.size());
        int done = 0;
        try {
            for (; done < fetched.size(); done++) {
                try {
                    records.add(batch.read(done));
                } catch (DataException failure) {
                    UnreadableRecord unreadable = failure.unreadableRecord().orElseThrow(() -> failure);
                    polling.onUnreadable().orElseThrow(() -> failure).accept(unreadable);
                }
            }
        } catch (Throwable failure) {
            fetcher.rewind(fetched.subList(done, fetched.size()));
            // the next fetch finds out what became of a deleted topic
            boolean isDeleted =
                    failure instanceof ProblemException problem && problem.is(Fault.UNKNOWN_TOPIC_OR_PARTITION);
            if (records.isEmpty()
                    && failure instanceof JofkaException request
                    && (request.isTransient() || isDeleted)) {
                poller.pauseAfter(request, endNanos);
            } else if (records.isEmpty()) {
                throw failure;
            }
        }
        return records;
    }

    /** For a listener, which deserializes in the threads of its handlers. */
    List<FetchedRecord> pollStored(Duration longest) {
        return poller.poll(polling.maxRecords(), longest);
    }

    RecordReader<K, V> reader() {
        return reader;
    }

    Poller poller() {
        return poller;
    }

    Fetcher fetcher() {
        return fetcher;
    }

    @Override
    public void wakeUp() {
        poller.wakeUp();
    }

    @Override
    public void commit() {
        locked(() -> poller.commit(poller.positions()));
    }

    @Override
    public void commit(Map<TopicPartition, Long> offsets) {
        Map<PartitionName, Long> names = new HashMap<>();
        offsets.forEach((partition, offset) -> names.put(partition.name(), offset));
        locked(() -> poller.commit(names));
    }

    @Override
    public CompletableFuture<Void> commitAsync() {
        synchronized (lock) {
            return poller.commitAsync(poller.positions());
        }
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
        locked(() -> poller.seek(Map.of(partition.name(), offset)));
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
        locked(() -> poller.seek(offsets));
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
        poller.beginClose();
        try {
            locked(poller::close);
        } finally {
            lags.track(Set.of());
        }
    }
}
