package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.assertRejected;
import static io.jofka.tests.schemas.TypedTopic.body;
import static io.jofka.tests.schemas.TypedTopic.framed;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.producer;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Typed topics at nodes that learn of a schema later than their clients. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TypedClusterIT {
    @RegisterExtension
    static final SharedCluster SHARED =
            SharedCluster.ofClass(() -> TestCluster.embeddedRelayed("typed", 3, NodeOptions::withLongSessions));

    private final TestCluster cluster = SHARED.get();
    private final int controller = cluster.controller();
    private final int leader = cluster.others(controller).getFirst();

    private TypedTopic at(int node, String name) {
        return new TypedTopic(cluster.node(node).api(), name, Map.of());
    }

    /** Returns the topic as the controller's node serves it, which forwards its records. */
    private TypedTopic create(String name) {
        cluster.createTopicOn(name, List.of(leader), Map.of("schema.value", "full"));
        return at(controller, name);
    }

    @AfterEach
    void heal() {
        cluster.links().heal();
    }

    @Test
    void aVersionIsUsedAtOnceAtAnotherNodeAndBatchesKeepTheirOrder() {
        TypedTopic topic = create("lagging");
        int first = topic.register("-value", order(""));
        int second;
        try (var producer =
                producer(cluster.bootstrap(), Map.of("enable.idempotence", false, "retries", 0, "batch.size", 0))) {
            var _ = producer.send(topic.record(framed(first, "00")));
            producer.flush();
            cluster.links().delay(controller, leader, Duration.ofMillis(100));
            second = topic.register("-value", order(",{'name':'a','type':'int','default':0}"));
            var _ = producer.send(topic.record(framed(second, "0000")));
            var _ = producer.send(topic.record(framed(first, "00")));
        }
        int third = topic.register("-value", order(",{'name':'b','type':'int','default':0}"));
        at(leader, "lagging").produce("{'value':{'n':1}}").orFail();
        assertThat(topic.column("valueSchemaId"), contains("" + first, "" + second, "" + first, "" + third));
    }

    @Test
    void aForwardedBatchIsRejectedWithItsReasonsAndAnIdempotentProducerGoesOn() {
        TypedTopic topic = create("rejecting");
        int id = topic.register("-value", "'int'");
        assertRejected(
                topic.postBatch("", new BatchBuilder(Compression.GZIP, -1), framed(id, "ff"), 2),
                "/records/0",
                "/records/1");
        try (var producer = producer(cluster.bootstrap(), Map.of("batch.size", 0, "delivery.timeout.ms", 60_000))) {
            for (String value : List.of("ff", "02", "04", "06", "08", "0a", "0c", "ff", "0e", "10")) {
                var _ = producer.send(topic.record(framed(id, value)));
            }
        }
        assertThat(topic.column("value"), contains("1", "2", "3", "4", "5", "6", "7", "8"));
    }

    @Test
    void aForwardedRetryWithSequenceNumbersIsADuplicateAfterItsVersionWasDeleted() {
        TypedTopic topic = create("forwarded");
        topic.register("-value", order(""));
        String id = topic.send("POST", "/producers", "")
                .orFail()
                .json()
                .required("producerId")
                .asText();
        IntFunction<Rest.Answer> send = sequence -> topic.with("Producer-Id", id)
                .with("Producer-Epoch", "0")
                .with("Producer-Seq", "" + sequence)
                .post("/partitions/0/records", body("{'value':{'n':1}}"));
        send.apply(0).orFail();
        topic.deleteSubject("-value");
        assertThat(send.apply(0).text(), containsString("\"duplicate\":true"));
        assertRejected(send.apply(1), "/records/0/value");
        assertThat(topic.column("value"), contains("{'n':1}"));
    }

    /** Last, as the cluster takes a while to recover. */
    @Order(Integer.MAX_VALUE)
    @Test
    void withoutAControllerKnownSchemasWorkAndAnUnknownIdCanBeRetried() {
        int id = create("isolated").register("-value", "'int'");
        cluster.createTopicOn("unread", List.of(leader), Map.of());
        TypedTopic unread = at(leader, "unread");
        unread.register("-value", "'int'");
        unread.register("-key", "'int'");
        unread.postBatch("", new BatchBuilder(Compression.NONE, -1), framed(9999, "02"), 1)
                .orFail();
        cluster.awaitSameMetadata();
        cluster.links().isolate(leader);
        TypedTopic topic = at(leader, "isolated");
        topic.post("/records?acks=1", body("{'value':1}")).orFail();
        assertThat(topic.produce("{'value':1,'valueSchemaId':9999}").problem(), is("metadata-behind"));
        Rest.Answer answer = topic.postBatch(
                "?acks=1&timeoutMs=1000", new BatchBuilder(Compression.NONE, -1), framed(id + 1, "02"), 1);
        assertThat(answer.status() + answer.text(), allOf(startsWith("503"), containsString("cannot look up schema")));
        for (String query : List.of("", "?jsonPointer=&equals=1", "?order=newest", "/latest?key=1")) {
            assertThat(
                    query,
                    unread.api().get("/topics/unread/records" + query).text(),
                    containsString("METADATA_BEHIND"));
        }
        assertThat(unread.read("&format=base64").size(), is(1));
    }
}
