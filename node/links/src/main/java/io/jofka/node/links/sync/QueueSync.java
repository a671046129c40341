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
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Stores the state of the source's queues in the rounds of a standby link, and restores it for a promotion. Blocks. Not thread-safe. */
final class QueueSync {
    /** A large state is copied less often, so that it burdens neither the source nor the metadata log. */
    private static final int READ_BYTES_PER_MS = 500;

    private static final int WRITTEN_BYTES_PER_MS = 50;

    private final LinkContext context;
    private final StoredQueues stored;
    private Set<UUID> storedTopics = Set.of();
    private long dueNanos;

    QueueSync(LinkContext context, String link) {
        this.context = context;
        this.stored = new StoredQueues(context.table(), link);
        this.dueNanos = context.platform().clock().nanos();
    }

    Report round(LinkRow link, SourceAdmin source) {
        List<TopicCopy> following = context.copies(link, TopicCopy::isFollowing);
        if (following.isEmpty()
                || (context.platform().clock().nanos() - dueNanos < 0
                        && storedTopics.containsAll(TopicCopy.ids(following)))) {
            return new Report();
        }
        try {
            ByteString newer = read(source, following);
            ByteString older = stored.read(context.image());
            if (newer.isEmpty() && older.isEmpty()) {
                return new Report();
            }
            // afterwards: if the source has replaced records, its state is about other jobs than the copy has at these
            // offsets
            NodeReports reports = NodeReports.collect(context);
            var continued = context.copies(
                    link, copy -> copy.isFollowing() && reports.uncompared(copy).isEmpty());
            Set<UUID> valid = Sets.intersection(TopicCopy.ids(following), TopicCopy.ids(continued));
            int written = stored.write(
                    context.queues().merge(older, newer, valid, TopicCopy.ids(context.copies(link, _ -> true))));
            long pauseMs = (long) newer.size() / READ_BYTES_PER_MS + written / WRITTEN_BYTES_PER_MS;
            storedTopics = TopicCopy.ids(valid.isEmpty() ? List.of() : following);
            dueNanos = context.platform().clock().nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
            return new Report();
        } catch (SourceException | ProblemException e) {
            return new Report().add("queues-failed", "", String.valueOf(e.getMessage()));
        }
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
