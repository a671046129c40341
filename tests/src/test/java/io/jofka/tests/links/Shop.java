package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** The programs that move from one cluster to another: producers, groups of Java and librdkafka, and a Kafka Streams application. */
final class Shop {
    static final String ORDERS = "orders";
    static final String PRICES = "prices";
    private static final String COUNTS = "counts";
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int PARTITIONS = 3;
    private static final int ORDERS_PER_TRANSACTION = 6;
    private static final int CUSTOMERS = 4;
    private static final int LONG_TIMEOUT_MS = 300_000;

    private final Path scratch;
    private final Map<String, String> prices = new ConcurrentHashMap<>();
    private final AtomicInteger transactions = new AtomicInteger();
    final List<String> committed = new CopyOnWriteArrayList<>();
    final List<String> readByJava = new ArrayList<>();
    final List<String> readByKcat = new ArrayList<>();

    Shop(Path scratch) {
        this.scratch = scratch;
    }

    static void createTopics(Site site) {
        site.createTopic(ORDERS, PARTITIONS, Map.of());
        site.createTopic(COUNTS, 1, Map.of());
        site.createTopic(
                PRICES,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "200", "min.cleanable.dirty.ratio", "0.01"));
    }

    /** Writes transactions with each codec in turn, and aborts every third. */
    void produce(Site site, BooleanSupplier goesOn) {
        List<KafkaProducer<String, String>> producers = CODECS.stream()
                .map(codec -> site.producer(Map.of(
                        "transactional.id", "shop-" + codec,
                        "compression.type", codec,
                        "transaction.timeout.ms", LONG_TIMEOUT_MS,
                        "delivery.timeout.ms", LONG_TIMEOUT_MS,
                        "max.block.ms", LONG_TIMEOUT_MS)))
                .toList();
        try {
            producers.forEach(KafkaProducer::initTransactions);
            do {
                producers.forEach(this::transaction);
            } while (goesOn.getAsBoolean());
        } finally {
            producers.forEach(KafkaProducer::close);
        }
    }

    private void transaction(KafkaProducer<String, String> producer) {
        int number = transactions.incrementAndGet();
        List<String> orders = IntStream.range(0, ORDERS_PER_TRANSACTION)
                .mapToObj(i -> number + "-" + i)
                .toList();
        String article = "article-" + number % CUSTOMERS;
        producer.beginTransaction();
        Stream.concat(
                        orders.stream().map(order -> new ProducerRecord<>(ORDERS, order, order)),
                        Stream.of(new ProducerRecord<>(PRICES, article, "price-" + number)))
                .map(producer::send)
                .toList()
                .forEach(Site::get);
        if (number % 3 == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            committed.addAll(orders);
            prices.put(article, "price-" + number);
        }
    }

    /** Reads until the group has this many orders, and commits. */
    void readWithJava(Site site, int total) {
        try (KafkaConsumer<String, String> consumer =
                site.consumer(Map.of("group.id", "java", "group.protocol", "consumer", "max.poll.records", 7))) {
            consumer.subscribe(List.of(ORDERS));
            Await.until(Site.DEADLINE, "the Java group has " + total + " orders", () -> {
                ConsumerRecords<String, String> records;
                do {
                    records = consumer.poll(Duration.ofMillis(100));
                    records.forEach(record -> readByJava.add(record.value()));
                } while (!records.isEmpty() && readByJava.size() < total);
                return readByJava.size() >= total;
            });
            consumer.commitSync();
        }
    }

    /** Reads to the end, and commits. */
    void readWithKcat(Site site, List<String> login) {
        List<String> command = new ArrayList<>(
                List.of("kcat", "-b", String.valueOf(site.settings.get("bootstrap.servers")), "-q", "-e"));
        Stream.concat(Stream.of("auto.offset.reset=earliest"), login.stream())
                .forEach(setting -> command.addAll(List.of("-X", setting)));
        command.addAll(List.of("-G", "librdkafka", ORDERS));
        readByKcat.addAll(Commands.run(Site.DEADLINE, command).orFail().lines().toList());
    }

    /** Counts the orders by customer, exactly once. Each instance starts without local state. */
    KafkaStreams startCounting(Site site, String instance) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(ORDERS, Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((_, order) -> customer(order), Grouped.with(Serdes.String(), Serdes.String()))
                .count()
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.String()));
        KafkaStreams streams = new KafkaStreams(
                builder.build(),
                new StreamsConfig(site.with(Map.of(
                        StreamsConfig.APPLICATION_ID_CONFIG,
                        "tally",
                        StreamsConfig.PROCESSING_GUARANTEE_CONFIG,
                        StreamsConfig.EXACTLY_ONCE_V2,
                        StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                        BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                        StreamsConfig.STATE_DIR_CONFIG,
                        scratch.resolve(instance).toString(),
                        StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG,
                        500L,
                        StreamsConfig.producerPrefix("transaction.timeout.ms"),
                        LONG_TIMEOUT_MS))));
        streams.start();
        return streams;
    }

    static void stop(KafkaStreams streams) {
        assertThat(
                streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
                        .withTimeout(Site.DEADLINE)),
                is(true));
    }

    private static String customer(String order) {
        return "customer-" + Math.floorMod(order.hashCode(), CUSTOMERS);
    }

    /** Waits until the application has counted every order, and checks that it has counted none twice. */
    void awaitCounts(Site site) {
        Map<String, String> expected = committed.stream()
                .collect(Collectors.groupingBy(
                        Shop::customer, Collectors.collectingAndThen(Collectors.counting(), String::valueOf)));
        Await.until(
                Site.DEADLINE,
                () -> "the counts are " + expected + ", not " + newest(site, COUNTS),
                () -> newest(site, COUNTS).equals(expected));
        site.records(COUNTS).stream()
                .collect(Collectors.groupingBy(
                        ConsumerRecord::key, Collectors.mapping(one -> Long.valueOf(one.value()), Collectors.toList())))
                .values()
                .forEach(counts -> assertThat(
                        counts, is(counts.stream().distinct().sorted().toList())));
    }

    void checkPrices(Site site) {
        assertThat(newest(site, PRICES), is(prices));
    }

    private static Map<String, String> newest(Site site, String topic) {
        Map<String, String> newest = new HashMap<>();
        site.records(topic).forEach(record -> newest.put(record.key(), record.value()));
        return newest;
    }
}
