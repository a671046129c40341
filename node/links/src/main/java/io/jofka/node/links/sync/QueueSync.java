package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.CompactedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.Question;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.StoredQueues;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Stores the state of the source's queues in the rounds of a standby link, and restores it for a promotion. Like the offsets of groups, a
 * state waits until the copies have all that the workers wrote before it was read. Blocks. Not thread-safe.
 */
final class QueueSync {
    /** A large state is copied less often, so that it burdens neither the source nor the metadata log. */
    private static final int READ_BYTES_PER_MS = 500;

    private static final int WRITTEN_BYTES_PER_MS = 50;

    /**
     * @param valid the copies whose records it is about
     * @param compacted read before the state, which so has no open job that is compacted away
     */
    private record Reading(
            ByteString state, Set<UUID> valid, Map<String, CompactedOffsets> compacted, OffsetSnapshot ends) {}

    private final LinkContext context;
    private final StoredQueues stored;
    private Set<UUID> storedTopics = Set.of();
    private long dueNanos;
    private Optional<Reading> waiting = Optional.empty();

    QueueSync(LinkContext context, String link) {
        this.context = context;
        this.stored = new StoredQueues(context.table(), link);
        this.dueNanos = context.platform().clock().nanos();
    }

    Report round(LinkRow link, SourceAdmin source, SourceView view) {
        List<TopicCopy> following = context.copies(link, TopicCopy::isFollowing);
        if (following.isEmpty()
                || (context.platform().clock().nanos() - dueNanos < 0
                        && storedTopics.containsAll(TopicCopy.ids(following)))) {
            return new Report();
        }
        try {
            SourceCompaction compaction = new SourceCompaction(context);
            var compacted = compaction.read(source, following);
            ByteString state = read(source, following);
            if (state.isEmpty() && stored.read(context.image()).isEmpty()) {
                waiting = Optional.empty();
                compaction.store(link, compacted, compared(link, following));
                return new Report();
            }
            OffsetSnapshot ends = OffsetSnapshot.ofEnds(source, view, following)
                    .orElseThrow(() -> new SourceException("A partition of the source has no leader."));
            Set<UUID> valid = compared(link, following);
            int written = reached(new Reading(state, valid, compacted, ends), following)
                    .map(one -> store(link, one, Sets.intersection(one.valid(), valid)))
                    .orElse(0);
            long pauseMs = (long) state.size() / READ_BYTES_PER_MS + written / WRITTEN_BYTES_PER_MS;
            storedTopics = TopicCopy.ids(valid.isEmpty() ? List.of() : following);
            dueNanos = context.platform().clock().nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
            return new Report();
        } catch (SourceException | ProblemException e) {
            return new Report().add("queues-failed", "", String.valueOf(e.getMessage()));
        }
    }

    /** Another node may store newer states while this one does not work. */
    void dropWaiting() {
        waiting = Optional.empty();
    }

    /** Call it after reading a state: if the source has replaced records, that is about other jobs than the copy has at these offsets. */
    private Set<UUID> compared(LinkRow link, List<TopicCopy> following) {
        NodeReports reports = NodeReports.collect(context);
        var continued = context.copies(
                link, copy -> copy.isFollowing() && reports.uncompared(copy).isEmpty());
        return Sets.intersection(TopicCopy.ids(following), TopicCopy.ids(continued));
    }

    /** The newest reading that the copies have reached. An older one is kept until they have, since they may never catch up with a new one. */
    private Optional<Reading> reached(Reading newer, List<TopicCopy> following) {
        var local = context.offsetsOf(following);
        if (newer.ends().isReached(local)) {
            waiting = Optional.empty();
            return Optional.of(newer);
        }
        Optional<Reading> older = waiting.filter(
                one -> one.ends().appliesTo(following) && !one.ends().isOutdatedBy(newer.ends(), local));
        Optional<Reading> reached = older.filter(one -> one.ends().isReached(local));
        waiting = reached.isEmpty() && older.isPresent() ? older : Optional.of(newer);
        return reached;
    }

    /** Returns the number of bytes that it has written. */
    private int store(LinkRow link, Reading reading, Set<UUID> valid) {
        Set<UUID> copies = TopicCopy.ids(context.copies(link, _ -> true));
        ByteString merged = context.queues().merge(stored.read(context.image()), reading.state(), valid, copies);
        int written = stored.write(merged, context.queues().names(merged));
        new SourceCompaction(context).store(link, reading.compacted(), valid);
        return written;
    }

    ByteString read(SourceAdmin source, List<TopicCopy> copies) {
        UnaryOperator<ByteString> ask =
                question -> source.ask(Question.newBuilder().setQueues(question).build())
                        .map(Answer::getQueues)
                        .orElse(ByteString.EMPTY);
        return context.queues().read(ask, copies);
    }

    ByteString stored() {
        return stored.read(context.table().latest());
    }

    Report restore(
            ByteString state,
            List<TopicCopy> copies,
            Map<SourcePartition, PartitionOffsets> local,
            boolean isRehearsal,
            boolean dryRun) {
        Map<TopicPartition, PartitionOffsets> ends = new HashMap<>();
        Map<String, TopicCopy> byName = Maps.uniqueIndex(copies, TopicCopy::name);
        local.forEach((partition, offsets) -> ends.put(
                new TopicPartition(
                        Objects.requireNonNull(byName.get(partition.topic())).id(), partition.number()),
                offsets));
        try {
            return context.queues().restore(state, copies, ends, isRehearsal, dryRun);
        } catch (ProblemException e) {
            throw new ProblemException(
                    e.problem().fault(),
                    "Nothing was promoted, since the queues cannot be restored. "
                            + e.problem().detail());
        }
    }
}
