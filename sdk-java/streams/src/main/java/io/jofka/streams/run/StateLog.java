package io.jofka.streams.run;

import static io.jofka.streams.engine.TopicLimits.MAX_BATCH_BYTES;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.PartitionOffset;
import io.jofka.api.model.PartitionProducer;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.ProblemException;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * A task's partition of the state topic. A commit is one batch, so it is stored whole or not at all.
 *
 * <p>Its owner writes with the epoch after that of the last one, so that the cluster refuses whoever was the owner
 * before. The first record of an owner is also the last one that it has to read.
 */
final class StateLog {

    /**
     * Producers are known by partition, so the id is the same in all of them. It is far above those that the cluster
     * assigns: transactions write to the same partitions.
     */
    private static final long FIRST_PRODUCER = 1L << 52;

    private static final short LAST_EPOCH = Short.MAX_VALUE;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);

    private final JofkaClient client;
    private final TopicPartition partition;
    private long producer;
    private short epoch;
    private int sequence;
    private volatile double restored;

    StateLog(JofkaClient client, TopicPartition partition) {
        this.client = client;
        this.partition = partition;
    }

    /** The part of the rows that has been read, from 0 to 1. */
    double restoreProgress() {
        return restored;
    }

    /** Becomes the owner and reads all rows. Returns false if {@code isStopped} came first. */
    boolean open(RowStore rows, BooleanSupplier isStopped) {
        ConsumerConfig config = new ConsumerConfig().maxRecords(10_000).from(ConsumerConfig.From.NONE);
        try (Consumer<byte[], byte[]> reader = client.consumer(config, Serde.bytes(), Serde.bytes())) {
            reader.assign(List.of(partition));
            reader.seek(partition, rows.nextOffset());
            while (!isStopped.getAsBoolean()) {
                byte[] name = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
                claimNextEpoch(name);
                long opening = append(List.of(new Row(Task.OWNER, name))) - 1;
                Optional<ConsumerRecord<byte[], byte[]>> last = read(reader, rows, opening, isStopped);
                // another member may have become the owner with the same epoch: the cluster took ours for a repetition
                if (last.isPresent() && Arrays.equals(name, last.get().value())) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Takes the next producer epoch. The highest one only fences the old producer id before a new one is used. */
    private void claimNextEpoch(byte[] name) {
        Optional<PartitionProducer> last =
                client.admin().topics().producers(partition.topic(), partition.partition()).stream()
                        .filter(one -> one.producerId() >= FIRST_PRODUCER)
                        .max(Comparator.comparingLong(PartitionProducer::producerId));
        producer = last.map(PartitionProducer::producerId).orElse(FIRST_PRODUCER);
        epoch = (short) (last.map(PartitionProducer::producerEpoch).orElse(-1) + 1);
        sequence = 0;
        if (last.isPresent() && last.get().producerEpoch() >= LAST_EPOCH - 1) {
            if (last.get().producerEpoch() < LAST_EPOCH) {
                append(List.of(new Row(Task.OWNER, name)));
            }
            producer++;
            epoch = 0;
            sequence = 0;
        }
    }

    /** Reads rows up to this offset and returns the record there. */
    private Optional<ConsumerRecord<byte[], byte[]>> read(
            Consumer<byte[], byte[]> reader, RowStore rows, long upTo, BooleanSupplier isStopped) {
        while (!isStopped.getAsBoolean()) {
            List<ConsumerRecord<byte[], byte[]>> records = poll(reader, rows);
            if (records.isEmpty()) {
                continue;
            }
            List<Row> changed = new ArrayList<>(records.size());
            for (ConsumerRecord<byte[], byte[]> record : records) {
                byte[] key = record.key();
                if (key != null) {
                    changed.add(new Row(Bytes.of(key), record.value()));
                }
            }
            ConsumerRecord<byte[], byte[]> last = records.getLast();
            rows.apply(changed, last.offset() + 1);
            restored = Math.min(1, (last.offset() + 1.0) / (upTo + 1));
            if (last.offset() >= upTo) {
                return records.stream()
                        .filter(record -> record.offset() == upTo)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    private List<ConsumerRecord<byte[], byte[]>> poll(Consumer<byte[], byte[]> reader, RowStore rows) {
        try {
            return reader.poll(POLL_TIMEOUT);
        } catch (ProblemException e) {
            if (!e.is(Fault.OFFSET_OUT_OF_RANGE)) {
                throw e;
            }
            // the topic has lost its last records, which the local rows have, or its first ones, which they lack
            checkBeginning(client, partition.topic(), Set.of(partition.partition()));
            rows.clear();
            reader.seekToBeginning(List.of(partition));
            return List.of();
        }
    }

    /** Throws if these partitions do not start at offset 0, because state has then been deleted. */
    static void checkBeginning(JofkaClient client, String topic, Set<Integer> partitions) {
        for (PartitionOffset first :
                client.admin().topics().offsets(topic, "earliest").offsets()) {
            Long offset = first.offset();
            if (offset != null && offset > 0 && partitions.contains(first.partition())) {
                throw new TaskFailure(
                        "The records of " + topic + "-" + first.partition() + " before offset " + offset
                                + " were deleted, and this member does not have their rows. Start a member with the files"
                                + " of the last one, or " + resetAdvice(topic.substring(0, topic.lastIndexOf('.'))),
                        null);
            }
        }
    }

    /** Appends rows as one batch. Returns the offset after it. */
    long append(List<Row> rows) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1).producer(producer, epoch, sequence);
        long nowMs = System.currentTimeMillis();
        for (Row row : rows) {
            byte[] value = row.value();
            batch.appendBytes(nowMs, row.key().array(), value, List.of());
            if (batch.sizeBytes() > MAX_BATCH_BYTES) {
                throw new TaskFailure(
                        "The rows that changed between two commits have more than " + MAX_BATCH_BYTES
                                + " bytes. Commit more often, or keep smaller rows.",
                        null);
            }
        }
        long first = client.admin().topics().append(partition.topic(), partition.partition(), batch.build(0, -1));
        sequence = (sequence + rows.size()) & Integer.MAX_VALUE;
        return first + rows.size();
    }

    /** The advice for an application that cannot continue. */
    static String resetAdvice(String application) {
        return "reset it: stop all members and delete the topics whose names begin with '" + application
                + ".', including the dot.";
    }
}
