package io.jofka.cli;

import io.jofka.api.model.PartitionOffset;
import io.jofka.cli.StartOffset.Span;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts a consumer at an offset, and remembers where its partitions ended at that time. */
final class StartPosition {
    private final Consumer<?, ?> consumer;
    private final TopicAdmin topics;
    private final Main main;
    private final Map<TopicPartition, Span> spans = new LinkedHashMap<>();

    StartPosition(Consumer<?, ?> consumer, Main main) {
        this.consumer = consumer;
        this.topics = main.admin().topics();
        this.main = main;
    }

    /** Reads these partitions (all if null) from a start offset. */
    void assign(List<String> names, @Nullable List<Integer> partitions, StartOffset start) {
        spans.putAll(spans(topics, names, partitions));
        for (int partition : partitions == null ? List.<Integer>of() : partitions) {
            Usage.rejectIf(
                    spans.keySet().stream().noneMatch(one -> one.partition() == partition),
                    "no such partition: " + partition);
        }
        StartOffset resolved = start.within(spans);
        consumer.assign(spans.keySet());
        resolved.seek(consumer, spans, main);
    }

    /** Joins the group. The start offset applies to partitions without a committed offset. */
    void subscribe(List<String> names, StartOffset start) {
        if (start.isEarliestOrLatest()) {
            consumer.subscribe(names.toArray(String[]::new));
            return;
        }
        StartOffset resolved = start.within(spans(topics, names, null));
        consumer.subscribe(names, new RebalanceListener() {
            @Override
            public void onAssigned(Set<TopicPartition> partitions) {
                Map<TopicPartition, Span> fresh = spans(topics, names, null);
                fresh.keySet().retainAll(partitions);
                fresh.keySet().removeAll(consumer.committed().keySet());
                resolved.seek(consumer, fresh, main);
            }
        });
    }

    /** Returns the first and end offsets of these partitions (all if null). */
    static Map<TopicPartition, Span> spans(TopicAdmin topics, List<String> names, @Nullable List<Integer> partitions) {
        Map<TopicPartition, Span> result = new LinkedHashMap<>();
        for (String topic : names) {
            List<PartitionOffset> ends = topics.offsets(topic, "latest").offsets();
            List<PartitionOffset> starts = topics.offsets(topic, "earliest").offsets();
            for (int i = 0; i < ends.size(); i++) {
                int partition = ends.get(i).partition();
                if (partitions == null || partitions.contains(partition)) {
                    result.put(
                            new TopicPartition(topic, partition), new Span(offset(starts.get(i)), offset(ends.get(i))));
                }
            }
        }
        return result;
    }

    private static long offset(PartitionOffset at) {
        if (at.problem() != null) {
            throw new ProblemException(at.problem());
        }
        return at.offset() == null ? 0 : at.offset();
    }

    /**
     * Whether all records that existed at the start have been read. In a group: all records that now exist in the
     * assigned partitions.
     */
    boolean atEnd() {
        if (spans.isEmpty()) {
            return !consumer.assignment().isEmpty()
                    && consumer.assignment().stream().allMatch(partition -> consumer.lag(partition) == 0);
        }
        return spans.entrySet().stream()
                .allMatch(span ->
                        consumer.position(span.getKey()) >= span.getValue().end());
    }
}
