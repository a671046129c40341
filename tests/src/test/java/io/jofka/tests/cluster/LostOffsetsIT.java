package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both coordinators are down when the loss of a group's newest offsets is accepted. */
@Tag("cluster")
class LostOffsetsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final TopicPartition INPUT = new TopicPartition("in", 0);

    /** Node 1 is the only controller, and no broker. */
    private static NodeOptions withRole(NodeOptions options) {
        return options.withLongSessions()
                .withProperty("jofka.groups.partitions", "1")
                .withProperty(
                        "server.cluster.peers",
                        options.properties()
                                .getOrDefault("server.cluster.peers", "")
                                .split(",", 2)[0])
                .withProperty(
                        "server.roles",
                        "1".equals(options.properties().get("server.node-id")) ? "controller" : "broker");
    }

    private static KafkaProducer<String, String> begin(String servers, String id) {
        var producer = new KafkaProducer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        servers,
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        600_000,
                        "max.block.ms",
                        DEADLINE.toMillis()),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    @Test
    void noTransactionCommitsWithoutItsOffsetsAndNoneBlocksTheGroup() {
        try (TestCluster cluster = TestCluster.embedded("lost-offsets", 3, LostOffsetsIT::withRole)) {
            cluster.awaitOnline();
            cluster.createTopicOn("in", List.of(2), Map.of());
            String servers = cluster.node(2).kafka() + "," + cluster.node(3).kafka();
            try (var ended = begin(servers, "ended");
                    var open = begin(servers, "open");
                    var group = new KafkaConsumer<>(
                            Map.<String, Object>of("bootstrap.servers", servers, "group.id", "g"),
                            new StringDeserializer(),
                            new StringDeserializer())) {
                group.commitSync(offset(1), DEADLINE);
                List.of("__consumer_offsets", "__transaction_state").forEach(topic -> cluster.awaitInSync(topic, 2));
                ended.sendOffsetsToTransaction(offset(2), group.groupMetadata());
                cluster.node(2).stop();
                ended.commitTransaction();
                // returns once the end of the last transaction is stored
                begin(servers, "ended").close();
                open.sendOffsetsToTransaction(offset(3), group.groupMetadata());
                cluster.node(3).stop();
                cluster.start(2);
                Rest api = cluster.node(2).api();
                String elect = "/topics/__consumer_offsets/partitions/0/elect-leader";
                Await.until(
                        DEADLINE,
                        "node 2 tells the end of its log",
                        () -> api.post(elect + "?dryRun=true", "{\"acceptLoss\":true}")
                                        .json()
                                        .path("lostFromOffset")
                                        .asLong()
                                > 0);

                api.post(elect, "{\"acceptLoss\":true}").orFail();
                cluster.start(3);

                assertThrows(ProducerFencedException.class, open::commitTransaction);
                assertThat(group.committed(Set.of(INPUT), DEADLINE), is(offset(1)));
            }
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> offset(long offset) {
        return Map.of(INPUT, new OffsetAndMetadata(offset));
    }
}
