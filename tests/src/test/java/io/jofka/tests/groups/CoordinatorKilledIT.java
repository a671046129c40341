package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three nodes, and for each protocol a group of three members under load. The node that coordinates the groups is killed and
 * comes back, twice.
 */
@Tag("cluster")
class CoordinatorKilledIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int PARTITIONS = 12;
    private static final int BURST = 5 * PARTITIONS;

    /** Every member commits after each burst, and must leave CPU time to the node that starts. */
    private static final Duration BETWEEN_BURSTS = Duration.ofMillis(100);

    private static final List<String> PROTOCOLS = List.of("consumer", "Range", "Sticky", "CooperativeSticky");

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();
    private final AtomicInteger sent = new AtomicInteger();

    @Test
    void everyRecordIsReadAndCommittedOffsetsNeverGoBack() {
        cluster.createTopic("work", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        List<Group> groups = new ArrayList<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                Background load = new Background()) {
            PROTOCOLS.forEach(protocol -> groups.add(new Group(admin, protocol)));
            groups.forEach(Group::awaitShared);
            load.start("producer", () -> produce(load));
            for (int round = 0; round < 2; round++) {
                Background.forEach(groups, group -> group.awaitMoreCommitted(1_000));
                int coordinator = cluster.killCoordinator(
                        groups.stream().map(group -> group.name).toList());
                long killed = System.nanoTime();
                Background.forEach(groups, group -> {
                    group.awaitMoreCommitted(1);
                    System.out.println(group + ": commits " + (System.nanoTime() - killed) / 1_000_000
                            + " ms after their coordinator was killed");
                    group.awaitShared();
                });
                cluster.start(coordinator);
                cluster.awaitInSync("__consumer_offsets", 3);
            }
            load.finish();
            groups.forEach(Group::awaitAll);
        } finally {
            Background.forEach(
                    groups.stream().flatMap(group -> group.members.stream()).toList(), Member::close);
        }
        for (Group group : groups) {
            Set<String> different = new HashSet<>(group.seen);
            System.out.println(group + ": " + sent + " records, read again: " + (group.seen.size() - different.size()));
            assertThat(group.name, different.size(), is(sent.get()));
        }
    }

    private void produce(Background load) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            while (load.running()) {
                NumberedRecords.await(IntStream.range(0, BURST)
                        .mapToObj(i -> producer.send(new ProducerRecord<>("work", i % PARTITIONS, null, new byte[10])))
                        .toList());
                sent.addAndGet(BURST);
                LockSupport.parkNanos(BETWEEN_BURSTS.toNanos());
            }
        }
    }

    /** Three members, and the offsets that they have committed so far. */
    private final class Group {
        private final Admin admin;
        private final String name;
        private final Queue<String> seen = Member.nothingSeen();
        private final List<Member> members;
        private final long[] offsets = new long[PARTITIONS];

        Group(Admin admin, String protocol) {
            this.admin = admin;
            this.name = SharedCluster.colocated(protocol);
            Map<String, Object> config = Member.config(cluster.bootstrap(), name, protocol);
            this.members = Stream.of("first", "second", "third")
                    .map(member -> new Member(protocol + " " + member, config, "work", seen))
                    .toList();
        }

        void awaitShared() {
            Member.awaitShared(DEADLINE, PARTITIONS, members.toArray(Member[]::new));
        }

        void awaitMoreCommitted(int more) {
            long before = committed();
            Await.until(DEADLINE, name + ": commits go on from " + before, () -> committed() >= before + more);
        }

        void awaitAll() {
            Await.until(
                    DEADLINE,
                    () -> name + ": " + sent + " records, not " + new HashSet<>(seen).size(),
                    () -> new HashSet<>(seen).size() >= sent.get());
            Await.until(DEADLINE, name + ": all are committed", () -> committed() == sent.get());
        }

        /** The sum of the committed offsets. Fails if one of them has gone back, or a member has failed. */
        private long committed() {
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
            return Arrays.stream(now).sum();
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
