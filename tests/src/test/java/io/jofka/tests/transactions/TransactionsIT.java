package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasValue;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.KafkaJs;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Transactional producers of Apache Kafka's Java client on one node. */
class TransactionsIT {
    private static final int PARTITIONS = 3;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start("transactions");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void create(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
    }

    private static KafkaProducer<String, String> producer(String id, int timeoutMs) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        node.kafka(),
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        timeoutMs,
                        "max.block.ms",
                        20_000),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Sends one record to each partition. */
    private static void send(KafkaProducer<String, String> producer, String topic, String value) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, value + "-" + partition));
        }
    }

    /** A commit is acknowledged before its markers are written. */
    private static void awaitMarkers() {
        ListTransactionsOptions ending = new ListTransactionsOptions()
                .filterStates(Set.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            Await.until(
                    Duration.ofSeconds(30),
                    "the markers are written",
                    () -> admin.listTransactions(ending)
                            .all()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .isEmpty());
        }
    }

    /** Reads all partitions to their ends. */
    private static Set<String> read(String topic, String isolation) {
        awaitMarkers();
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.kafka(), "isolation.level", isolation),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.getOrDefault(one, 0L))) {
                for (ConsumerRecord<String, String> one : consumer.poll(Duration.ofMillis(100))) {
                    values.add(one.value());
                }
            }
        }
        Set<String> distinct = new TreeSet<>(values);
        assertThat("each once", values.size(), equalTo(distinct.size()));
        return distinct;
    }

    @Test
    void recordsOfAllPartitionsAreVisibleTogetherOrNotAtAll() throws Exception {
        create("ledger");
        Set<String> committed = new TreeSet<>();
        Set<String> sent = new TreeSet<>();
        try (KafkaProducer<String, String> producer = producer("ledger", 60_000)) {
            producer.initTransactions();
            for (int i = 0; i < 30; i++) {
                boolean commits = i % 3 != 0;
                producer.beginTransaction();
                send(producer, "ledger", "t" + i);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    sent.add("t" + i + "-" + partition);
                    if (commits) {
                        committed.add("t" + i + "-" + partition);
                    }
                }
                producer.flush();
                if (commits) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
            assertThat(read("ledger", "read_committed"), equalTo(committed));
            assertThat(read("ledger", "read_uncommitted"), equalTo(sent));

            producer.beginTransaction();
            send(producer, "ledger", "open");
            producer.flush();
            assertThat("an open transaction is invisible", read("ledger", "read_committed"), equalTo(committed));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
                TransactionDescription open = admin.describeTransactions(List.of("ledger"))
                        .description("ledger")
                        .get();
                assertThat(open.state(), equalTo(TransactionState.ONGOING));
                assertThat(open.topicPartitions().size(), equalTo(PARTITIONS));
                assertThat(
                        admin.listTransactions().all().get().stream()
                                .map(TransactionListing::transactionalId)
                                .toList(),
                        hasItem("ledger"));
            }
            producer.commitTransaction();
            assertThat(read("ledger", "read_committed"), hasItem("open-0"));
        }
    }

    @Test
    void newProducerWithTheSameIdFencesTheFormerOne() throws Exception {
        create("fenced");
        try (KafkaProducer<String, String> former = producer("same", 60_000);
                KafkaProducer<String, String> next = producer("same", 60_000)) {
            former.initTransactions();
            former.beginTransaction();
            send(former, "fenced", "former");
            former.flush();
            next.initTransactions();
            assertThrows(ProducerFencedException.class, former::commitTransaction);
            next.beginTransaction();
            send(next, "fenced", "next");
            next.commitTransaction();
        }
        assertThat(read("fenced", "read_committed"), equalTo(Set.of("next-0", "next-1", "next-2")));
    }

    private static KafkaConsumer<String, String> member() {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        node.kafka(),
                        "group.id",
                        "copier",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false,
                        "max.poll.records",
                        20,
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** The consumer has other partitions by then, so its offsets must not count; the producer is still good. */
    @Test
    void rebalanceBetweenPollAndCommitAbortsOnlyTheTransaction() throws Exception {
        create("shared-in");
        create("shared-out");
        try (KafkaConsumer<String, String> first = member();
                KafkaConsumer<String, String> second = member();
                KafkaProducer<String, String> producer = producer("shared", 60_000)) {
            producer.initTransactions();
            first.subscribe(List.of("shared-in"));
            poll(first, () -> first.assignment().size() == PARTITIONS);
            ConsumerGroupMetadata before = first.groupMetadata();
            second.subscribe(List.of("shared-in"));
            poll(second, () -> {
                first.poll(Duration.ofMillis(10));
                return !second.assignment().isEmpty()
                        && !first.assignment().isEmpty()
                        && first.assignment().size() < PARTITIONS;
            });

            Map<TopicPartition, OffsetAndMetadata> offsets =
                    Map.of(first.assignment().iterator().next(), new OffsetAndMetadata(0));
            producer.beginTransaction();
            send(producer, "shared-out", "late");
            assertThrows(CommitFailedException.class, () -> {
                producer.sendOffsetsToTransaction(offsets, before);
                producer.commitTransaction();
            });
            producer.abortTransaction();

            producer.beginTransaction();
            send(producer, "shared-out", "good");
            producer.sendOffsetsToTransaction(offsets, first.groupMetadata());
            producer.commitTransaction();
        }
        assertThat(read("shared-out", "read_committed"), equalTo(Set.of("good-0", "good-1", "good-2")));
    }

    private static void poll(KafkaConsumer<String, String> consumer, BooleanSupplier done) {
        Await.until(Duration.ofSeconds(60), "the partitions are assigned", () -> {
            consumer.poll(Duration.ofMillis(10));
            return done.getAsBoolean();
        });
    }

    /** Copies records in transactions until some had records, and crashes within the last one if {@code crashes}. */
    private static void copy(int transactions, boolean crashes) {
        KafkaConsumer<String, String> consumer = member();
        KafkaProducer<String, String> producer = producer("copier", 60_000);
        consumer.subscribe(List.of("in"));
        producer.initTransactions();
        for (int done = 0; done < transactions; ) {
            Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
            producer.beginTransaction();
            for (ConsumerRecord<String, String> one : consumer.poll(Duration.ofMillis(500))) {
                var _ = producer.send(new ProducerRecord<>("out", one.partition(), null, one.value()));
                next.put(new TopicPartition("in", one.partition()), new OffsetAndMetadata(one.offset() + 1));
            }
            producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
            done += next.isEmpty() ? 0 : 1;
            if (crashes && done == transactions) {
                producer.flush();
            } else {
                producer.commitTransaction();
            }
        }
        producer.close(Duration.ZERO);
        consumer.close();
    }

    @Test
    void copyOfATopicHasEveryRecordOnceAlthoughTheCopierCrashes() throws Exception {
        create("in");
        create("out");
        Set<String> all = new TreeSet<>();
        try (KafkaProducer<String, String> producer = producer("source", 60_000)) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 60; i++) {
                send(producer, "in", "r" + i);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    all.add("r" + i + "-" + partition);
                }
            }
            producer.commitTransaction();
        }
        copy(3, true);
        while (read("out", "read_committed").size() < all.size()) {
            copy(1, false);
        }
        assertThat(read("out", "read_committed"), equalTo(all));
    }

    /** Uses earlier versions of the protocol: the producer keeps its epoch. */
    @Test
    void kafkajsCommitsAndAborts() throws Exception {
        create("js");
        JsonNode seen = KafkaJs.run("transactions.js", node.kafka(), "js", "js-group", "11");
        assertThat(seen.get("aborted").asInt(), equalTo(4));
        assertThat(
                "offset of the last committed transaction", seen.get("offset").asInt(), equalTo(10));
        Set<String> committed = new TreeSet<>();
        for (int i = 0; i < 11; i++) {
            for (int partition = 0; partition < PARTITIONS && i % 3 != 0; partition++) {
                committed.add("js" + i + "-" + partition);
            }
        }
        assertThat(read("js", "read_committed"), equalTo(committed));
    }

    @Test
    void transactionThatTakesTooLongIsAborted() throws Exception {
        create("slow");
        try (KafkaProducer<String, String> slow = producer("slow", 3_000)) {
            slow.initTransactions();
            slow.beginTransaction();
            send(slow, "slow", "slow");
            slow.flush();
            try (KafkaProducer<String, String> other = producer("other", 60_000)) {
                other.initTransactions();
                other.beginTransaction();
                send(other, "slow", "other");
                other.commitTransaction();
            }
            Await.until(
                    Duration.ofSeconds(20),
                    "the open transaction to end",
                    () -> read("slow", "read_committed").size() == PARTITIONS);
            assertThrows(KafkaException.class, slow::commitTransaction);
        }
        assertThat(read("slow", "read_committed"), equalTo(Set.of("other-0", "other-1", "other-2")));
    }

    /** Otherwise, no consumer of the group could start for ever. */
    @Test
    void offsetsOfAProducerThatDiedDoNotBlockItsGroup() throws Exception {
        create("input");
        TopicPartition partition = new TopicPartition("input", 0);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                node.kafka(),
                                "group.id",
                                "blocked",
                                "isolation.level",
                                "read_committed"),
                        new StringDeserializer(),
                        new StringDeserializer());
                KafkaProducer<String, String> killed = producer("killed", 3_000)) {
            killed.initTransactions();
            killed.beginTransaction();
            killed.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(7)), consumer.groupMetadata());
            killed.close(Duration.ZERO);
            assertThat(consumer.committed(Set.of(partition), Duration.ofSeconds(30)), not(hasValue(notNullValue())));
        }
    }

    /** Sinks of Apache Flink do this: they keep id and epoch in their checkpoint. */
    @Test
    void anotherProcessCommitsTheTransactionByProducerIdAndEpoch() throws Exception {
        create("flink");
        ResumedProducer.Position position;
        try (KafkaProducer<String, String> first = producer("flink", 60_000)) {
            first.initTransactions();
            first.beginTransaction();
            send(first, "flink", "resumed");
            first.flush();
            position = ResumedProducer.position(first);
            first.close(Duration.ZERO);
        }
        try (KafkaProducer<String, String> second = producer("flink", 60_000)) {
            ResumedProducer.resume(second, position);
            second.commitTransaction();
        }
        assertThat(read("flink", "read_committed"), equalTo(Set.of("resumed-0", "resumed-1", "resumed-2")));
    }
}
