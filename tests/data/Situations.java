import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Ordinary situations of an application, for any kafka-clients from 3.6; KafkaClientSituationsIT compares what this prints.
 * Arguments: BOOTSTRAP NAME SITUATION VARIANT.
 */
public record Situations(String bootstrap, String name, String variant, Admin admin) {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    public static void main(String[] args) throws Exception {
        var version = new java.util.Properties();
        version.load(Admin.class.getResourceAsStream("/kafka/kafka-version.properties"));
        System.out.println(version.getProperty("version").replaceAll("\\.\\d+$", ""));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
            Situations situations = new Situations(args[0], args[1], args[3], admin);
            switch (args[2]) {
                case "static-member" -> situations.staticMember();
                case "pending-offsets" -> situations.pendingOffsets();
                case "recreated-topic" -> situations.recreatedTopic();
                default -> throw new IllegalArgumentException(args[2]);
            }
        }
    }

    private void staticMember() throws Exception {
        create();
        try (var producer = producer(false)) {
            for (String value : List.of("before", "after")) {
                send(producer, value);
                try (var member = consumer(Map.of("group.instance.id", "pod-0", "group.protocol", variant))) {
                    read(member, 1);
                    member.commitSync();
                }
            }
        }
    }

    private void pendingOffsets() throws Exception {
        create();
        try (var plain = producer(false);
                var producer = producer(true);
                var member = consumer(Map.of("group.protocol", variant))) {
            send(plain, "processed", "next");
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(1)), member.groupMetadata());
            List<String> early = new ArrayList<>();
            until("an assignment", () -> {
                poll(member, 100, early);
                return !member.assignment().isEmpty();
            });
            poll(member, 1000, early);
            System.out.println("while pending " + early);
            producer.commitTransaction();
            read(member, 1);
        }
    }

    private void recreatedTopic() throws Exception {
        boolean transactional = variant.equals("transactional");
        try (var producer = producer(transactional);
                var member = consumer(Map.of())) {
            create();
            write(producer, transactional, "old", "old");
            admin.deleteTopics(List.of(name)).all().get();
            create();
            write(producer, transactional, "first", "second");
            write(producer, transactional, "third");
            read(member, 3);
        }
    }

    private void create() throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    }

    private KafkaProducer<String, String> producer(boolean transactional) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "enable.idempotence", true));
        if (transactional) {
            config.put("transactional.id", name);
        }
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        if (transactional) {
            producer.initTransactions();
        }
        return producer;
    }

    private KafkaConsumer<String, String> consumer(Map<String, String> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.putAll(Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", name,
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false,
                "isolation.level", "read_committed"));
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    private void write(KafkaProducer<String, String> producer, boolean transactional, String... values)
            throws Exception {
        if (transactional) {
            producer.beginTransaction();
        }
        send(producer, values);
        if (transactional) {
            producer.commitTransaction();
        }
    }

    private void send(KafkaProducer<String, String> producer, String... values) throws Exception {
        List<Future<?>> results = new ArrayList<>();
        for (String value : values) {
            results.add(producer.send(new ProducerRecord<>(name, value)));
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    private static void poll(KafkaConsumer<String, String> consumer, int ms, List<String> into) {
        consumer.poll(Duration.ofMillis(ms)).forEach(record -> into.add(record.value()));
    }

    private static void read(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        until(count + " records", () -> {
            poll(consumer, 100, values);
            return values.size() >= count;
        });
        System.out.println("read " + String.join(" ", values));
    }

    private static void until(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + DEADLINE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("timed out: " + what);
            }
        }
    }
}
