package io.jofka.node.transactions.rest;

import io.jofka.api.model.TransactionOffsets;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.produce.BatchCollector;
import io.jofka.node.records.produce.PartitionBatchBuilder;
import io.jofka.node.records.produce.ProduceResults;
import io.jofka.node.records.produce.Producer;
import io.jofka.node.records.produce.RecordErrors;
import io.jofka.node.records.produce.RecordFields;
import io.jofka.node.records.produce.RecordLocation;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The records of a request for several topics, and the offsets that it commits with them. Not thread-safe. */
final class TopicBatches {
    /** The records of one partition. */
    record Part(TopicTarget target, int partition, ByteBuffer batch) {}

    private record Topic(TopicTarget target, BatchCollector records) {}

    private record Slot(BatchCollector records, int number) {}

    private final Function<TopicTarget, BatchCollector> collectors;
    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private final List<Slot> slots = new ArrayList<>();
    private @Nullable TransactionOffsets offsets;

    /** @param collectors creates a collector for the records of a topic */
    TopicBatches(Function<TopicTarget, BatchCollector> collectors) {
        this.collectors = collectors;
    }

    boolean hasTopic(String topic) {
        return topics.containsKey(topic);
    }

    void begin(TopicTarget target) {
        topics.put(target.topic().name(), new Topic(target, collectors.apply(target)));
    }

    /** Adds a record to a topic that has begun. */
    void add(RecordFields record, RecordLocation location, RecordErrors errors) {
        Topic topic = topics.get(record.topic);
        if (topic == null) {
            throw new IllegalStateException("topic " + record.topic + " has not begun");
        }
        int before = topic.records().size();
        topic.records().add(record, location, errors);
        if (topic.records().size() > before) {
            slots.add(new Slot(topic.records(), before));
        }
    }

    int size() {
        return slots.size();
    }

    void offsets(TransactionOffsets given) {
        offsets = given;
    }

    /** Null if there are none. */
    @Nullable
    TransactionOffsets offsets() {
        return offsets;
    }

    /** The topics with their partition counts, as part of what identifies a request. */
    String identity(Function<TopicImage, String> ofTopic) {
        StringBuilder text = new StringBuilder("transaction\n");
        topics.values()
                .forEach(topic -> text.append(ofTopic.apply(topic.target().topic()))
                        .append(' ')
                        .append(topic.target().partitions())
                        .append('\n'));
        return text.toString();
    }

    /** All partitions that get records, in an order that depends only on the request. Call once. */
    List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        for (Topic topic : topics.values()) {
            for (PartitionBatchBuilder batch : topic.records().batches()) {
                batch.setTransactionalProducer(new Producer(0, (short) 0, 0));
                parts.add(new Part(topic.target(), batch.partition(), batch.build()));
            }
        }
        return parts;
    }

    /** Writes the result of each record, in the order of the request. */
    void write(JsonOut out, List<Appended> stored) {
        Map<BatchCollector, Integer> firstParts = new LinkedHashMap<>();
        int parts = 0;
        for (Topic topic : topics.values()) {
            firstParts.put(topic.records(), parts);
            parts += topic.records().batches().size();
        }
        out.ascii("{\"results\":[");
        for (int i = 0; i < slots.size(); i++) {
            BatchCollector records = slots.get(i).records();
            int slot = slots.get(i).number();
            int batch = records.batchOf(slot);
            out.ascii(i == 0 ? "{" : ",{");
            ProduceResults.writeStoredMembers(
                    out,
                    records.batches().get(batch).partition(),
                    stored.get(firstParts.getOrDefault(records, 0) + batch),
                    records.indexOf(slot),
                    records.timeOf(slot));
            out.raw('}');
        }
        out.ascii("],\"failed\":0}");
    }

    List<TopicImage> topics() {
        return topics.values().stream().map(topic -> topic.target().topic()).toList();
    }
}
