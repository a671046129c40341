package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/** Single requests of the Kafka protocol. Unlike Kafka's producer, the caller chooses the producer id, and the site. */
final class KafkaRequests {
    private static final int TIMEOUT_MS = 10_000;
    private static final int BACKOFF_MS = 50;

    /** The last version that names topics. */
    private static final short PRODUCE_VERSION = 12;

    private KafkaRequests() {}

    /** Repeats a batch with one record until its leader gives a definite answer, and notes that. */
    static Errors produce(World world, Batch batch, long producerId, int sequence) {
        RecordFacts facts = batch.records().getFirst();
        Header[] headers = {new RecordHeader("id", bytes(facts.id()))};
        var record = new SimpleRecord(facts.timestampMs(), bytes(facts.key()), bytes(facts.value()), headers);
        List<ProduceResponseData.PartitionProduceResponse> answers = new ArrayList<>();
        world.site().repeatUntil(() -> "a batch gets only " + answers, () -> {
            var partition = new ProduceRequestData.PartitionProduceData()
                    .setIndex(batch.partition())
                    .setRecords(MemoryRecords.withIdempotentRecords(
                            Compression.NONE, producerId, (short) 0, sequence, record));
            var data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS / 2);
            data.topicData()
                    .add(new ProduceRequestData.TopicProduceData()
                            .setName(batch.topicName())
                            .setPartitionData(List.of(partition)));
            var config = new AdminClientConfig(KafkaClients.config(world, Site.ADMIN, Map.of()));
            int leader = world.api()
                    .get("/topics/" + batch.topicName() + "/partitions/" + batch.partition())
                    .path("leader")
                    .asInt(-1);
            answers.clear();
            if (leader > 0) {
                String[] address =
                        world.site().kafkaAddresses().split(",", -1)[leader - 1].split(":", -1);
                Node node = new Node(leader, address[0], Integer.parseInt(address[1]));
                world.site()
                        .await("a batch", () -> send(config, node, data))
                        .ifPresent(response -> response.data()
                                .responses()
                                .forEach(topic -> answers.addAll(topic.partitionResponses())));
            }
            return !answers.isEmpty()
                    && !(Errors.forCode(answers.getFirst().errorCode()).exception() instanceof RetriableException);
        });
        Errors error = Errors.forCode(answers.getFirst().errorCode());
        if (error == Errors.NONE) {
            batch.acknowledge(0, batch.partition(), answers.getFirst().baseOffset());
        }
        return error;
    }

    private static byte[] bytes(@Nullable String text) {
        return Objects.requireNonNull(text).getBytes(StandardCharsets.UTF_8);
    }

    /** Empty if no response comes. */
    private static Optional<ProduceResponse> send(AdminClientConfig config, Node node, ProduceRequestData data) {
        LogContext log = new LogContext();
        try (Metrics metrics = new Metrics();
                NetworkClient client = new NetworkClient(
                        new Selector(
                                TIMEOUT_MS,
                                metrics,
                                Time.SYSTEM,
                                "plan",
                                ClientUtils.createChannelBuilder(config, Time.SYSTEM, log),
                                log),
                        new ManualMetadataUpdater(),
                        "plan",
                        1,
                        BACKOFF_MS,
                        BACKOFF_MS,
                        Selectable.USE_DEFAULT_BUFFER_SIZE,
                        Selectable.USE_DEFAULT_BUFFER_SIZE,
                        TIMEOUT_MS,
                        TIMEOUT_MS,
                        TIMEOUT_MS,
                        Time.SYSTEM,
                        true,
                        new ApiVersions(),
                        log,
                        MetadataRecoveryStrategy.NONE,
                        BootstrapConfiguration.DISABLED,
                        false)) {
            if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, TIMEOUT_MS)) {
                return Optional.empty();
            }
            var builder = new ProduceRequest.Builder(PRODUCE_VERSION, PRODUCE_VERSION, data);
            ClientRequest request = client.newClientRequest(node.idString(), builder, Time.SYSTEM.milliseconds(), true);
            return Optional.of((ProduceResponse) NetworkClientUtils.sendAndReceive(client, request, Time.SYSTEM)
                    .responseBody());
        } catch (IOException disconnected) {
            return Optional.empty();
        }
    }
}
