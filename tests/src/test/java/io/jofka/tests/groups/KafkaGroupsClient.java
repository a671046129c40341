package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestCluster;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A group of three Java consumers for each protocol. Every record is read, and committed offsets never go back. */
public final class KafkaGroupsClient extends FailoverClient {
    private static final String TOPIC = "work";
    private static final int PARTITIONS = 6;
    private static final List<String> PROTOCOLS = List.of("consumer", "Range", "Sticky", "CooperativeSticky");

    private final AtomicInteger sent = new AtomicInteger();
    private final List<Group> groups = PROTOCOLS.stream().map(Group::new).toList();
    private final Admin admin;

    public KafkaGroupsClient(TestCluster cluster) {
        super(cluster);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap(), "default.api.timeout.ms", TIMEOUT_MS));
    }

    @Override
    public void start() {
        createTopics(PARTITIONS, TOPIC);
        groups.forEach(Group::join);
        groups.forEach(Group::awaitShared);
        work.start("producer", this::produce);
        awaitProgress();
    }

    /** Each record costs a commit in every group, so a step has only one. */
    private void produce() throws Exception {
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            while (nextStep()) {
                producer.send(new ProducerRecord<>(TOPIC, sent.get() % PARTITIONS, null, "work"))
                        .get();
                sent.incrementAndGet();
            }
        }
    }

    @Override
    public Map<String, Integer> roles() {
        return groups.stream()
                .map(group -> coordinator("/groups/" + group.name))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Kafka's client of the protocol "consumer" spins while it reaches no node, so new members continue after the outage. */
    @Override
    public void beforeOutage() {
        groups.stream().filter(group -> group.name.equals("consumer")).forEach(Group::leave);
    }

    @Override
    public void afterFault(int survivor) {
        groups.stream().filter(group -> group.members.isEmpty()).forEach(Group::join);
        awaitProgress();
    }

    @Override
    protected void awaitProgress() {
        Background.forEach(groups, group -> {
            awaitMore("records committed by " + group, PARTITIONS, group::committed);
            group.awaitShared();
        });
    }

    @Override
    public void check() {
        work.finish();
        groups.forEach(Group::awaitAll);
        Background.forEach(groups, Group::leave);
        for (Group group : groups) {
            Set<String> different = new HashSet<>(group.seen);
            System.out.println(group + ": " + sent + " records, read again: " + (group.seen.size() - different.size()));
            assertThat(group.name, different.size(), is(sent.get()));
        }
    }

    @Override
    public void close() {
        try (admin) {
            super.close();
            Background.forEach(groups, Group::leave);
        }
    }

    /** A group with the name of its protocol, its three members, and the offsets that they have committed so far. */
    private final class Group {
        private final String name;
        private final Queue<String> seen = Member.nothingSeen();
        private final long[] offsets = new long[PARTITIONS];
        private List<Member> members = List.of();

        Group(String protocol) {
            this.name = protocol;
        }

        void join() {
            Map<String, Object> config = Member.config(cluster.bootstrap(), name, name);
            config.put("default.api.timeout.ms", TIMEOUT_MS);
            // twelve idle members would otherwise cost more than their load
            config.put("fetch.max.wait.ms", 5_000);
            config.replace("heartbeat.interval.ms", 1_000);
            members = Stream.of("first", "second", "third")
                    .map(member -> new Member(name + " " + member, config, TOPIC, seen))
                    .toList();
        }

        void leave() {
            Background.forEach(members, Member::close);
            members = List.of();
        }

        void awaitShared() {
            Member.awaitShared(DEADLINE, PARTITIONS, members.toArray(Member[]::new));
        }

        void awaitAll() {
            Await.until(
                    DEADLINE,
                    () -> name + ": " + sent + " records, not " + new HashSet<>(seen).size(),
                    () -> new HashSet<>(seen).size() >= sent.get());
            Await.until(DEADLINE, name + ": all are committed", () -> committed() == sent.get());
        }

        /** The sum of the committed offsets. Fails if one of them has gone back, or a member has failed. */
        private int committed() {
            members.forEach(Member::assigned);
            long[] now = new long[PARTITIONS];
            admin.listConsumerGroupOffsets(name)
                    .partitionsToOffsetAndMetadata()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .forEach((partition, offset) -> now[partition.partition()] = offset.offset());
            for (int i = 0; i < PARTITIONS; i++) {
                assertThat(name + ": offset of partition " + i, now[i], greaterThanOrEqualTo(offsets[i]));
                offsets[i] = now[i];
            }
            return Math.toIntExact(Arrays.stream(now).sum());
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
