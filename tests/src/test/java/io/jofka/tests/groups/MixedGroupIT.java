package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/**
 * A member over REST, kcat and a Java consumer share the partitions of a topic. Each comes late, kcat is halted for longer
 * than its session and goes on, one leaves.
 */
class MixedGroupIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int PARTITIONS = 12;
    private static final int RECORDS = 600;

    private final Map<String, Long> committed = new HashMap<>();

    @Test
    void threeKindsOfMembersShareAndNothingIsLostOrOwnedTwice() throws Exception {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: its test is skipped");
        Progress progress = new Progress();
        Queue<String> seen = Member.nothingSeen();
        try (TestNode node = TestNode.start("mixed-group")) {
            node.api().createTopic("work", PARTITIONS, Map.of());
            try (RestConsumer rest = new RestConsumer(List.of(node.api()), "trio", "rest", "work", progress)) {
                await(node, "all to be with REST", Map.of("rest", PARTITIONS));
                try (KcatMember kcat = new KcatMember(node.kafka(), "trio", "work")) {
                    await(node, "kcat to get a half", Map.of("rest", 6, "rdkafka", 6));
                    try (Member java = new Member("java", config(node), "work", seen)) {
                        await(node, "the Java consumer to get a third", Map.of("rest", 4, "rdkafka", 4, "java", 4));
                        int sent = fill(node, 0);
                        awaitAll(node, sent, progress, seen, kcat);

                        kcat.signal("STOP");
                        await(node, "kcat's session to end", Map.of("rest", 6, "java", 6));
                        sent = fill(node, sent);
                        awaitAll(node, sent, progress, seen, kcat);
                        kcat.signal("CONT");
                        await(node, "kcat to come back", Map.of("rest", 4, "rdkafka", 4, "java", 4));
                        sent = fill(node, sent);
                        awaitAll(node, sent, progress, seen, kcat);
                        assertThat(
                                "the Java consumer has its share",
                                java.assigned().size(),
                                is(4));
                    }
                    await(node, "the others to take over", Map.of("rest", 6, "rdkafka", 6));
                    awaitAll(node, fill(node, 3 * RECORDS), progress, seen, kcat);
                }
                await(node, "REST to have all again", Map.of("rest", PARTITIONS));
                assertThat("partitions of who stays", rest.assigned() >= 6, is(true));
            }
        }
        System.out.println("REST, kcat and Java in one group: " + progress);
    }

    private static Map<String, Object> config(TestNode node) {
        Map<String, Object> config = Member.config(node.kafka(), "trio", "consumer");
        config.put("client.id", "java");
        return config;
    }

    /** Until the group has these members, by the beginning of their ids, with so many partitions each. */
    private void await(TestNode node, String what, Map<String, Integer> wanted) {
        Map<String, Integer> now = new HashMap<>();
        Await.until(DEADLINE, () -> what + ": " + now, () -> {
            now.clear();
            now.putAll(owned(node));
            return now.equals(wanted);
        });
    }

    /** How many partitions each kind of member may have now; none may have two owners, and no commit may go back. */
    private Map<String, Integer> owned(TestNode node) {
        Map<String, Integer> counts = new HashMap<>();
        Set<Integer> all = new HashSet<>();
        for (JsonNode member : node.api().get("/groups/trio/members").json().path("items")) {
            int count = 0;
            for (JsonNode topic : member.path("assignment")) {
                for (JsonNode partition : topic.path("partitions")) {
                    assertThat(partition + " has one owner: " + member, all.add(partition.asInt()), is(true));
                    count++;
                }
            }
            counts.merge(kind(member), count, Integer::sum);
        }
        for (JsonNode partition : node.api().get("/groups/trio/lag").json().path("partitions")) {
            String name = partition.path("partition").asText();
            long offset = partition.path("committedOffset").asLong(0);
            assertThat(name + " goes back", offset >= committed.getOrDefault(name, 0L), is(true));
            committed.put(name, offset);
        }
        return counts;
    }

    private static String kind(JsonNode member) {
        String client = member.path("clientId").asText();
        return client.isEmpty() || client.equals("rest") ? member.path("member").asText() : client;
    }

    private static int fill(TestNode node, int before) {
        Map<String, Object> config = Map.of("bootstrap.servers", node.kafka());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>("work", i % PARTITIONS, null, new byte[10]));
            }
        }
        return before + RECORDS;
    }

    private void awaitAll(TestNode node, int sent, Progress progress, Queue<String> seen, KcatMember kcat) {
        Set<String> all = new HashSet<>();
        Await.until(DEADLINE, () -> sent + " records to be read, not " + all.size(), () -> {
            all.addAll(progress.seen());
            all.addAll(seen);
            all.addAll(kcat.seen());
            return all.size() == sent;
        });
        assertThat("members", owned(node).isEmpty(), is(false));
    }
}
