package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka Streams with {@code group.protocol=streams}: the coordinator assigns the tasks (KIP-1071). */
@Tag("extended")
class StreamsGroupIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int PARTITIONS = 4;
    private static final int WORDS = 20;
    private static final int LINES = 200;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final Path scratch = Folders.temporary("word-count");
    private final List<ExampleProcess> instances = new ArrayList<>();
    private final Map<String, List<Long>> counts = new TreeMap<>();

    @Test
    void wordCountIsExactWhenAnInstanceJoinsAndAnotherIsKilled() throws Exception {
        try (TestNode node = TestNode.start("streams-group");
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            count(node.kafka(), admin, 1, () -> {});
            instances.getLast().stop();
            Await.until(
                    DEADLINE,
                    "the last member has left",
                    () -> description(admin).members().isEmpty());
            admin.deleteStreamsGroups(Set.of(KafkaWordCount.APPLICATION)).all().get();
            assertThat(admin.listGroups().all().get().size(), is(0));
        } finally {
            instances.forEach(ExampleProcess::close);
            Folders.delete(scratch);
        }
    }

    @Tag("cluster")
    @Test
    void wordCountIsExactWhenItsCoordinatorIsKilled() throws Exception {
        TestCluster cluster = SHARED.get();
        cluster.awaitOnline();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            count(cluster.bootstrap(), admin, 3, () -> {
                int coordinator = description(admin).coordinator().id();
                cluster.process(coordinator).kill();
                cluster.start(coordinator);
            });
        } finally {
            instances.forEach(ExampleProcess::close);
            Folders.delete(scratch);
        }
    }

    private void count(String bootstrap, Admin admin, int replicas, Runnable fault) throws Exception {
        admin.createTopics(
                        List.of(new NewTopic("lines", PARTITIONS, (short) replicas), new NewTopic("counts", 1, (short)
                                replicas)))
                .all()
                .get();
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, KafkaWordCount.APPLICATION);
        admin.incrementalAlterConfigs(Map.of(group, List.of(set("streams.session.timeout.ms", "6000"))))
                .all()
                .get();
        start(bootstrap);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, Long> reader = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                bootstrap,
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new LongDeserializer())) {
            reader.assign(List.of(new TopicPartition("counts", 0)));
            round(producer, reader, 1);
            start(bootstrap);
            Await.until(DEADLINE, () -> "both have tasks: " + tasks(admin) + printed(), () -> shares(admin, 2));
            round(producer, reader, 2);
            fault.run();
            instances.getFirst().kill();
            round(producer, reader, 3);
            Await.until(DEADLINE, () -> "one has all tasks: " + tasks(admin) + printed(), () -> shares(admin, 1));
        }
        // Kafka Streams leaves out some counts, but none may be there twice, or go back
        counts.forEach((word, found) -> {
            assertThat(word, found.getLast(), is(3L * LINES));
            assertThat(word, found, is(found.stream().distinct().sorted().toList()));
        });
        assertThat(
                admin.listGroups().all().get().stream()
                        .map(listed -> listed.type().orElseThrow())
                        .toList(),
                is(List.of(GroupType.STREAMS)));
        assertThat("all lines are committed", committed(admin), is(3L * LINES));
    }

    /** The sum of the committed offsets, without the markers of transactions, which the input does not have. */
    private static long committed(Admin admin) throws InterruptedException, ExecutionException {
        return admin
                .listStreamsGroupOffsets(Map.of(KafkaWordCount.APPLICATION, new ListStreamsGroupOffsetsSpec()))
                .partitionsToOffsetAndMetadata(KafkaWordCount.APPLICATION)
                .get()
                .entrySet()
                .stream()
                .filter(entry -> entry.getKey().topic().equals("lines"))
                .mapToLong(entry -> entry.getValue().offset())
                .sum();
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    private void start(String bootstrap) {
        int number = instances.size();
        Path folder = scratch.resolve("instance" + number);
        instances.add(new ExampleProcess(
                KafkaWordCount.class.getName(),
                folder,
                List.of(bootstrap, folder.resolve("state").toString())));
    }

    private String printed() {
        return instances.stream().map(ExampleProcess::printed).collect(Collectors.joining("\n---\n", "\n", ""));
    }

    /** Sends lines that have each word once, and waits for all of their counts. */
    private void round(KafkaProducer<String, String> producer, KafkaConsumer<String, Long> reader, int round) {
        String line = IntStream.range(0, WORDS).mapToObj(i -> "word" + i).collect(Collectors.joining(" "));
        for (int i = 0; i < LINES; i++) {
            var _ = producer.send(new ProducerRecord<>("lines", i % PARTITIONS, null, line));
        }
        producer.flush();
        Await.until(DEADLINE, () -> "round " + round + ": " + counts + printed(), () -> {
            for (ConsumerRecord<String, Long> count : reader.poll(Duration.ofMillis(100))) {
                counts.computeIfAbsent(count.key(), _ -> new ArrayList<>()).add(count.value());
            }
            return counts.size() == WORDS
                    && counts.values().stream().allMatch(found -> found.getLast() >= (long) round * LINES);
        });
    }

    private static StreamsGroupDescription description(Admin admin) {
        try {
            return admin.describeStreamsGroups(Set.of(KafkaWordCount.APPLICATION)).all().get().values().stream()
                    .findFirst()
                    .orElseThrow();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** Active tasks of each member. */
    private static Map<String, Integer> tasks(Admin admin) {
        Map<String, Integer> tasks = new HashMap<>();
        description(admin)
                .members()
                .forEach(member -> tasks.put(
                        member.memberId(),
                        member.assignment().activeTasks().stream()
                                .mapToInt(one -> one.partitions().size())
                                .sum()));
        return tasks;
    }

    /** Whether so many members have equal shares of all tasks: there are two for each partition. */
    private static boolean shares(Admin admin, int members) {
        Map<String, Integer> tasks = tasks(admin);
        return tasks.size() == members && tasks.values().stream().allMatch(count -> count == 2 * PARTITIONS / members);
    }
}
