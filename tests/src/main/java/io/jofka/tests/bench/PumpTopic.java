package io.jofka.tests.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * A topic, and the requests for it in the versions that {@code tests/bench/pump.c} understands.
 *
 * @param ports the port of the leader of each partition
 */
record PumpTopic(String name, List<Integer> ports) {
    static final int PARTITIONS = 12;
    static final int RECORD_BYTES = 1_024;
    /** What fits into the default {@code batch.size} of Kafka's producer. */
    static final int FULL_BATCH = 15;

    private static final short PRODUCE_VERSION = 3;
    private static final short FETCH_VERSION = 4;
    private static final List<String> VALUES = Payloads.lines(RECORD_BYTES, FULL_BATCH);

    /** Creates a topic, and waits until each partition has acknowledged a record. */
    static PumpTopic create(BenchTarget target) {
        if (target.server() instanceof LimitServer ideal) {
            return new PumpTopic("bench", Collections.nCopies(PARTITIONS, ideal.port()));
        }
        String name = target.createTopic(PARTITIONS);
        List<PumpTopic> found = new ArrayList<>();
        Await.until(Duration.ofMinutes(1), "the leaders of " + name + " on " + target.name(), () -> {
            found.add(new PumpTopic(name, leaderPorts(target, name)));
            return found.getLast().ports.size() == PARTITIONS
                    && found.getLast().append(1).values().stream()
                            .allMatch(result -> result.errorCode() == Errors.NONE.code());
        });
        return found.getLast();
    }

    /** Leaves out the partitions without a leader. */
    private static List<Integer> leaderPorts(BenchTarget target, String name) {
        MetadataResponse metadata = (MetadataResponse)
                call(target.server().kafka(), new MetadataRequest.Builder(List.of(name), false).build((short) 9));
        Map<Integer, Integer> ports = new TreeMap<>();
        for (MetadataResponsePartition partition :
                metadata.data().topics().find(name).partitions()) {
            var leader = metadata.data().brokers().find(partition.leaderId());
            if (leader != null) {
                ports.put(partition.partitionIndex(), leader.port());
            }
        }
        return List.copyOf(ports.values());
    }

    private static AbstractResponse call(String address, AbstractRequest request) {
        try (KafkaConnection connection = new KafkaConnection(address)) {
            return connection.call(request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The partitions of each leader, by its port. */
    Map<Integer, List<Integer>> partitionsByPort() {
        return IntStream.range(0, PARTITIONS).boxed().collect(Collectors.groupingBy(ports::get));
    }

    private Map<Integer, PartitionProduceResponse> append(int records) {
        Map<Integer, PartitionProduceResponse> results = new TreeMap<>();
        partitionsByPort()
                .forEach((port, partitions) -> ((ProduceResponse) call(":" + port, produce(partitions, records)))
                        .data()
                        .responses()
                        .forEach(topic ->
                                topic.partitionResponses().forEach(result -> results.put(result.index(), result))));
        return results;
    }

    /** Appends one batch to each partition, and returns their end offsets. */
    List<Long> appendOrFail(int records) {
        Collection<PartitionProduceResponse> results = append(records).values();
        results.forEach(result -> Errors.forCode(result.errorCode()).maybeThrow());
        return results.stream().map(result -> result.baseOffset() + records).toList();
    }

    /** A batch of so many records for each of the partitions, with {@code acks=all} and without a producer id. */
    ProduceRequest produce(List<Integer> partitions, int records) {
        long now = System.currentTimeMillis();
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE,
                VALUES.stream()
                        .limit(records)
                        .map(value -> new SimpleRecord(now, null, value.getBytes(UTF_8)))
                        .toArray(SimpleRecord[]::new));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(name)
                        .setPartitionData(partitions.stream()
                                .map(partition -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(partition)
                                        .setRecords(batch))
                                .toList()));
        return new ProduceRequest(data, PRODUCE_VERSION);
    }

    /** A long poll with the defaults of Kafka's consumer. */
    FetchRequest fetch(int partition, long offset) {
        FetchRequestData.FetchPartition position = new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
        return new FetchRequest(
                new FetchRequestData()
                        .setMaxWaitMs(500)
                        .setMinBytes(1)
                        .setMaxBytes(50 << 20)
                        .setTopics(List.of(
                                new FetchRequestData.FetchTopic().setTopic(name).setPartitions(List.of(position)))),
                FETCH_VERSION);
    }
}
