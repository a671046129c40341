package io.jofka.tests.streams;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Counts words with Kafka Streams in a streams group, exactly once: a bootstrap address, a folder for its state, and further settings as key=value. */
final class KafkaWordCount {
    static final String APPLICATION = "word-count";

    private KafkaWordCount() {}

    public static void main(String[] args) throws InterruptedException {
        LogManager.getLogManager().getLogger("").setLevel(Level.WARNING);
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream("lines");
        lines.flatMapValues(line -> List.of(line.split(" ", -1)))
                .groupBy((_, word) -> word)
                .count()
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, APPLICATION);
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, args[0]);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, args[1]);
        settings.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        // what a killed instance has open must not hold up the others for long
        settings.put(StreamsConfig.producerPrefix("transaction.timeout.ms"), 8_000);
        Stream.of(args)
                .skip(2)
                .map(setting -> setting.split("=", 2))
                .forEach(parts -> settings.put(parts[0], parts[1]));
        CountDownLatch ended = new CountDownLatch(1);
        try (KafkaStreams app = new KafkaStreams(builder.build(), settings)) {
            app.setUncaughtExceptionHandler(failure -> {
                failure.printStackTrace(System.out);
                return StreamThreadExceptionResponse.REPLACE_THREAD;
            });
            app.setStateListener((state, _) -> {
                System.out.println(state);
                if (state.hasCompletedShutdown()) {
                    ended.countDown();
                }
            });
            app.start();
            ended.await();
        }
    }
}
