package io.jofka.sdk;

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

/**
 * Reads records, alone or as a member of a group. Not thread-safe, except for {@link #wakeUp} and {@link #close}.
 * For most applications, a {@link Listener} is simpler.
 *
 * <p>Calling {@code poll} confirms that you have processed the records from earlier polls. By default the consumer
 * commits them periodically: after a crash some records are read again, but none is skipped. Records of a partition
 * arrive in order. Methods throw {@link io.jofka.sdk.error.JofkaException}.
 */
public interface Consumer<K, V> extends AutoCloseable {
    /**
     * Subscribes to these topics as a member of the group, replacing any earlier subscription or assignment. The group
     * divides their partitions among its members.
     */
    void subscribe(Collection<String> topics, RebalanceListener listener);

    default void subscribe(String... topics) {
        subscribe(List.of(topics), new RebalanceListener() {});
    }

    /** Subscribes to all topics whose full name matches an RE2 pattern, including topics created later. */
    void subscribeMatching(String pattern, RebalanceListener listener);

    /**
     * Reads these partitions, whichever other consumers read them too. Replaces any earlier subscription or assignment.
     */
    void assign(Collection<TopicPartition> partitions);

    /**
     * Returns the next records as soon as some are available, or an empty list after {@code longest} or {@link
     * #wakeUp}. Rebalances take effect during this call. While no node responds, it warns and returns no records.
     * The next poll confirms all of them, so a loop that catches exceptions needs the variant with a handler.
     *
     * @throws io.jofka.sdk.error.DataException if the next record cannot be deserialized; see {@link
     *     ConsumerConfig#onUnreadable}
     */
    List<ConsumerRecord<K, V>> poll(Duration longest);

    /**
     * Polls, and passes the records to the handler unless there are none. They count as processed only if it returns. If it
     * throws, so does this method, and the next poll returns all of them again.
     */
    default void poll(Duration longest, java.util.function.Consumer<? super List<ConsumerRecord<K, V>>> handler) {
        List<ConsumerRecord<K, V>> records = poll(longest);
        if (records.isEmpty()) {
            return;
        }
        try {
            handler.accept(new ArrayList<>(records));
        } catch (Throwable failure) {
            Map<TopicPartition, Long> starts = new HashMap<>();
            records.forEach(record -> starts.putIfAbsent(record.topicPartition(), record.offset()));
            // the handler may have closed the consumer
            starts.keySet().retainAll(assignment());
            starts.forEach(this::seek);
            throw failure;
        }
    }

    /** Makes a waiting {@code poll}, or else the next one, return without records. May be called from any thread. */
    void wakeUp();

    /** Commits all records that {@code poll} has returned so far. */
    void commit();

    /** Commits these offsets: for each partition, the offset of the next record to read. */
    void commit(Map<TopicPartition, Long> offsets);

    /** Like {@link #commit()}, but does not wait. The future completes in a thread of the consumer. */
    CompletableFuture<Void> commitAsync();

    /** Returns the committed offsets of the group. */
    Map<TopicPartition, Long> committed();

    /** Returns the partitions currently assigned to this consumer. */
    Set<TopicPartition> assignment();

    /** Returns the offset of the next record that {@code poll} will return from this partition. */
    long position(TopicPartition partition);

    /** Returns how many records {@code poll} has yet to return from this partition; -1 if unknown. */
    long lag(TopicPartition partition);

    /**
     * Returns the latest time, by this machine's clock, at which the partition is known to have had no records beyond
     * those that {@code poll} has returned, not even in open transactions. Empty if it has more.
     */
    default Optional<Instant> caughtUpAt(TopicPartition partition) {
        return Optional.empty();
    }

    /** Continues reading at this offset. */
    void seek(TopicPartition partition, long offset);

    void seekToBeginning(Collection<TopicPartition> partitions);

    void seekToEnd(Collection<TopicPartition> partitions);

    /** Continues at the first record with this timestamp or a later one, or at the end if there is none. */
    void seek(Collection<TopicPartition> partitions, Instant time);

    /** Stops returning records from these partitions. They stay assigned to the consumer. */
    void pause(Collection<TopicPartition> partitions);

    void resume(Collection<TopicPartition> partitions);

    Set<TopicPartition> paused();

    /**
     * Leaves the group and closes the consumer. With auto-commit, it commits what has been confirmed, which excludes the records of
     * the last poll: call {@link #commit()} once you have processed them. A static member keeps its partitions until its session
     * times out. May be called from any thread.
     */
    @Override
    void close();
}
