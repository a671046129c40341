package io.jofka.tests.streams;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Worker;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.tools.ConnectWorker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the user {@code app} runs on a secured cluster: Connect fills {@code lines}, two libraries count their words, and a worker does jobs. */
final class Applications implements AutoCloseable {
    private static final List<String> LOGIN = List.of(
            "security.protocol=SASL_PLAINTEXT",
            "sasl.mechanism=SCRAM-SHA-256",
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"app\" password=\"app-secret\";");

    final JofkaClient client;
    final ConnectWorker connect;

    /** The jobs that the worker has been given. */
    final Set<Long> started = ConcurrentHashMap.newKeySet();

    private final ExampleProcess kafkaStreams;
    private final Streams streams;
    private final Worker worker;

    Applications(List<URI> rest, String bootstrap, Path folder) throws IOException {
        Files.createDirectories(folder);
        client = client(rest, "app");
        Stream<String> logins = Stream.of("", "producer.", "consumer.", "admin.")
                .flatMap(prefix -> LOGIN.stream().map(prefix::concat));
        connect = ConnectWorker.start(
                "connect",
                bootstrap,
                folder,
                Stream.concat(
                                logins,
                                Stream.of(
                                        "exactly.once.source.support=enabled",
                                        "offset.storage.partitions=1",
                                        "status.storage.partitions=1"))
                        .toArray(String[]::new));
        kafkaStreams = new ExampleProcess(
                KafkaWordCount.class.getName(),
                folder.resolve("kafka"),
                Stream.concat(Stream.of(bootstrap, folder.resolve("kafka-state").toString()), LOGIN.stream())
                        .toList());
        Topology topology = new Topology("words");
        topology.stream(Topic.of("lines", Serde.text(), Serde.text()))
                .flatMap(line -> List.of(line.split(" ", -1)))
                .keyBy(Topic.own("by-word", Serde.text(), Serde.text()), word -> word)
                .count("count")
                .to(counts("totals"));
        streams = Streams.start(client, topology, new StreamsConfig().dir(folder.resolve("sdk")));
        worker = client.worker("mailer", Serde.text(), Serde.int64()).start(job -> {
            long number = Objects.requireNonNull(job.value());
            started.add(number);
            if (isRejected(number)) {
                job.reject("no address");
            }
        });
    }

    static boolean isRejected(long job) {
        return job % 10 == 1;
    }

    static Topic<String, Long> counts(String name) {
        return Topic.of(name, Serde.text(), Serde.int64());
    }

    static JofkaClient client(List<URI> rest, String user) {
        return new JofkaClient(ClientConfig.of(rest.stream().map(URI::toString).toArray(String[]::new))
                .timeout(Duration.ofMinutes(3))
                .credentials(Credentials.basic(user, user + "-secret")));
    }

    @Override
    public String toString() {
        return connect + "\n" + kafkaStreams.printed();
    }

    @Override
    public void close() {
        connect.kill();
        try (client;
                connect;
                kafkaStreams;
                streams) {
            worker.close();
        }
    }
}
