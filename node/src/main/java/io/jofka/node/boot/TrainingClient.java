package io.jofka.node.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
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

/** The requests of {@link AotCacheTraining}. It does little work of its own, which would take the place of the node's in the cache. Thread-safe. */
record TrainingClient(int restPort, int kafkaPort, Optional<SSLContext> tls) {
    private static final int TIMEOUT_MS = 30_000;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Returns the body of the response. Single quotes in the request stand for double ones. */
    String call(String method, String path, String json) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create((tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + restPort + path)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.orElseThrow().getSocketFactory());
        }
        http.setReadTimeout(TIMEOUT_MS);
        http.setRequestMethod(method);
        http.setRequestProperty("Accept", "*/*");
        if (!json.isEmpty()) {
            http.setRequestProperty("Content-Type", "application/json");
            http.setDoOutput(true);
            http.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
        }
        try (InputStream body = http.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Posts the same records again whenever some response has arrived. */
    void post(String topic, String headers, String records, int times) throws IOException {
        String body = "{\"records\":[" + records.replace('\'', '"') + "]}";
        byte[] request = ("POST /api/v1/topics/" + topic + "/records HTTP/1.1\r\nHost: 127.0.0.1:" + restPort + "\r\n"
                        + headers + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n"
                        + body)
                .getBytes(UTF_8);
        byte[] response = new byte[BUFFER_BYTES];
        try (Socket socket = connect(restPort)) {
            for (int i = 0; i < times; i++) {
                socket.getOutputStream().write(request);
                if (socket.getInputStream().read(response) < 0) {
                    throw new EOFException("the node has closed the connection");
                }
            }
        }
    }

    /** Writes to the first two partitions as an idempotent Kafka producer, and reads them. */
    void produceAndFetch(String topic, int times) throws IOException {
        try (Socket socket = connect(kafkaPort)) {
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
            SimpleRecord[] records = Collections.nCopies(
                            16, new SimpleRecord(System.currentTimeMillis(), new byte[200]))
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
                                                    id, offset, -1, BUFFER_BYTES, Optional.empty()))));
                }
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

    private Socket connect(int port) throws IOException {
        Socket socket = tls.<SocketFactory>map(SSLContext::getSocketFactory)
                .orElseGet(SocketFactory::getDefault)
                .createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        return socket;
    }
}
