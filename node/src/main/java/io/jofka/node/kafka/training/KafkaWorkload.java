package io.jofka.node.kafka.training;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Speaks the protocol without Kafka's clients, whose classes would slow down every start if they were in the cache. */
public final class KafkaWorkload {
    private static final int TIMEOUT_MS = 30_000;
    private static final int FETCH_BYTES = 64 << 10;

    private KafkaWorkload() {}

    /** Writes to the first two partitions as an idempotent producer, and reads the first. */
    public static void produceAndFetch(Socket socket, String topic, int times) throws IOException {
        var _ = exchange(socket, new ApiVersionsRequest.Builder());
        Uuid id = ((MetadataResponse) exchange(socket, new MetadataRequest.Builder(List.of(topic), false)))
                .data()
                .topics()
                .find(topic)
                .topicId();
        long producer = ((InitProducerIdResponse) exchange(
                        socket,
                        new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                                .setTransactionalId(null)
                                .setTransactionTimeoutMs(TIMEOUT_MS))))
                .data()
                .producerId();
        SimpleRecord[] records = Collections.nCopies(16, new SimpleRecord(System.currentTimeMillis(), new byte[200]))
                .toArray(SimpleRecord[]::new);
        for (int i = 0; i < times; i++) {
            MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                    Compression.NONE, producer, (short) 0, i * records.length, records);
            ProduceRequestData produce =
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
            produce.topicData()
                    .add(new TopicProduceData()
                            .setName(topic)
                            .setTopicId(id)
                            .setPartitionData(List.of(
                                    new PartitionProduceData().setRecords(batch),
                                    new PartitionProduceData().setIndex(1).setRecords(batch))));
            long offset = ((ProduceResponse) exchange(socket, ProduceRequest.builder(produce)))
                    .data()
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .getFirst()
                    .baseOffset();
            if (i % 4 == 0) {
                var _ = exchange(
                        socket,
                        FetchRequest.Builder.forConsumer(
                                ApiKeys.FETCH.latestVersion(false),
                                0,
                                1,
                                Map.of(
                                        new TopicPartition(topic, 0),
                                        new FetchRequest.PartitionData(
                                                id, offset, -1, FETCH_BYTES, Optional.empty()))));
            }
        }
    }

    private static AbstractResponse exchange(Socket socket, AbstractRequest.Builder<?> builder) throws IOException {
        AbstractRequest request = builder.build();
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "training", 0);
        ByteBuffer bytes = request.serializeWithHeader(header);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }
}
