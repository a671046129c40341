package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups of Java consumers on three nodes, whose members start together, join late, die and leave. */
@Tag("cluster")
@Tag("extended")
class RebalanceIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");
    private static final String TOPIC = "shared";
    private static final int PARTITIONS = 8;
    private static final int RECORDS = 800;
    private static final int GROUPS = 20;
    private static final int GROUPS_AT_ONCE = 5;
    private static final int SESSION_MS = 6_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();
    private int sent;

    @ParameterizedTest
    @CsvSource({"2, consumer", "4, consumer", "2, Range", "4, Range"})
    void membersThatStartTogetherShareThePartitionsAndReadAll(int members, String protocol) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, TWO_IN_SYNC);
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            NumberedRecords.await(NumberedRecords.send(producer, TOPIC, 0, RECORDS, "a"));
        }
        Background.forEach(IntStream.range(0, GROUPS_AT_ONCE).boxed().toList(), first -> {
            for (int group = first; group < GROUPS; group += GROUPS_AT_ONCE) {
                readTogether(Member.config(cluster.bootstrap(), "group-" + group, protocol), members);
            }
        });
    }

    private static void readTogether(Map<String, Object> config, int members) {
        Queue<String> seen = Member.nothingSeen();
        List<Member> together = new ArrayList<>();
        try {
            for (int i = 0; i < members; i++) {
                together.add(new Member("member-" + i, config, TOPIC, seen));
            }
            Member.awaitShared(DEADLINE, PARTITIONS, together.toArray(Member[]::new));
            awaitRead(seen, RECORDS);
        } finally {
            Background.forEach(together, Member::close);
        }
        assertThat("different records", new HashSet<>(seen).size(), is(RECORDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "CooperativeSticky"})
    void theOthersReadAllWhenMembersJoinDieAndLeaveAndTheCoordinatorIsKilled(String protocol) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, TWO_IN_SYNC);
        Map<String, Object> config = withShortSession("changing", protocol);
        Queue<String> seen = Member.nothingSeen();
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all");
                Member first = new Member("first", config, TOPIC, seen);
                Member second = new Member("second", config, TOPIC, seen)) {
            Member.awaitShared(DEADLINE, PARTITIONS, first, second);
            readMore(producer, seen);
            try (Member late = new Member("late", config, TOPIC, seen)) {
                Member.awaitShared(DEADLINE, PARTITIONS, first, second, late);
                readMore(producer, seen);
                late.die();
            }
            Member.awaitShared(DEADLINE, PARTITIONS, first, second);
            readMore(producer, seen);

            second.leave();
            Member.awaitShared(DEADLINE, PARTITIONS, first);
            readMore(producer, seen);

            try (Member third = new Member("third", config, TOPIC, seen)) {
                Member.awaitShared(DEADLINE, PARTITIONS, first, third);
                int killed = cluster.killCoordinator(List.of("changing"));
                readMore(producer, seen);
                Member.awaitShared(DEADLINE, PARTITIONS, first, third);
                cluster.start(killed);
            }
        }
        assertThat("different records", new HashSet<>(seen).size(), is(sent));
    }

    /** In the consumer protocol, the session timeout is a configuration of the group. */
    private Map<String, Object> withShortSession(String group, String protocol) throws Exception {
        Map<String, Object> config = Member.config(cluster.bootstrap(), group, protocol);
        if (!protocol.equals("consumer")) {
            config.put("session.timeout.ms", SESSION_MS);
            return config;
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            ConfigEntry session = new ConfigEntry("consumer.session.timeout.ms", Integer.toString(SESSION_MS));
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, group),
                            List.of(new AlterConfigOp(session, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        return config;
    }

    private void readMore(KafkaProducer<String, String> producer, Queue<String> seen) throws Exception {
        NumberedRecords.await(NumberedRecords.send(producer, TOPIC, sent, sent + RECORDS, "a"));
        sent += RECORDS;
        awaitRead(seen, sent);
    }

    private static void awaitRead(Queue<String> seen, int records) {
        Await.until(
                DEADLINE,
                () -> records + " records, not " + new HashSet<>(seen).size(),
                () -> new HashSet<>(seen).size() >= records);
    }
}
