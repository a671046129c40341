package io.jofka.sdk;

import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.SocketTransport;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client for a Jofka cluster. One client is enough for an application: it is thread-safe, reuses connections, and
 * creates producers and consumers. Close those before you close the client.
 *
 * <pre>{@code
 * try (JofkaClient client = JofkaClient.connect("http://localhost:8080");
 *         Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
 *     producer.send("greetings", "hello").join();
 * }
 * }</pre>
 */
public final class JofkaClient implements AutoCloseable {
    private final ClientConfig config;
    private final Nodes nodes;
    private final ClientContext context;
    private final OpenProducers producers;

    /** Creates a client. It connects on the first request. */
    public JofkaClient(ClientConfig config) {
        this(
                config,
                new SocketTransport(
                        config.connectTimeout(), config.tls().orElse(null), config.credentials()::authorization));
    }

    JofkaClient(ClientConfig config, Transport transport) {
        this.config = config;
        this.nodes = new Nodes(transport, config.nodes(), config.timeout());
        this.context = ClientContext.of(nodes, config.metrics());
        this.producers = new OpenProducers(nodes.closeActions());
    }

    /** Creates a client with the defaults of {@link ClientConfig#of}. */
    public static JofkaClient connect(String... addresses) {
        return new JofkaClient(ClientConfig.of(addresses));
    }

    public Admin admin() {
        return context.admin();
    }

    /** Where this client and the libraries that use it count what they do. */
    public ClientMetrics metrics() {
        return config.metrics();
    }

    public <K, V> Producer<K, V> producer(Serde<K> keys, Serde<V> values) {
        return producer(new ProducerConfig(), keys, values);
    }

    public <K, V> Producer<K, V> producer(ProducerConfig settings, Serde<K> keys, Serde<V> values) {
        RecordProducer<K, V> producer =
                new RecordProducer<>(context, settings, settings.settings(), keys, values, producers::remove);
        config.metrics().gauge(Meter.BUFFER_USED, producer::usedBytes);
        producers.add(producer);
        return producer;
    }

    /** Takes over a transactional id, for text. See {@link #transactions(String, ProducerConfig, Serde, Serde)}. */
    public Transactions<String, String> transactions(String id) {
        return transactions(id, Serde.text(), Serde.text());
    }

    public <K, V> Transactions<K, V> transactions(String id, Serde<K> keys, Serde<V> values) {
        return transactions(id, new ProducerConfig(), keys, values);
    }

    /**
     * Takes over a transactional id. When the call returns, everything that another process has left open with this id is
     * aborted, and that process can no longer use it.
     */
    public <K, V> Transactions<K, V> transactions(String id, ProducerConfig settings, Serde<K> keys, Serde<V> values) {
        return new RecordTransactions<>(context, id, settings, keys, values);
    }

    /** Creates a consumer in this group with the defaults of {@link ConsumerConfig}. */
    public <K, V> Consumer<K, V> consumer(String group, Serde<K> keys, Serde<V> values) {
        return consumer(new ConsumerConfig(group), keys, values);
    }

    public <K, V> Consumer<K, V> consumer(ConsumerConfig settings, Serde<K> keys, Serde<V> values) {
        return new RecordConsumer<>(context, settings, settings.polling(), keys, values, null);
    }

    /** Prepares a listener in this group with the defaults of {@link ConsumerConfig}. */
    public <K, V> ListenerBuilder<K, V> listener(String group, Serde<K> keys, Serde<V> values) {
        return listener(new ConsumerConfig(group), keys, values);
    }

    /** Prepares a listener. It commits by itself, whatever {@link ConsumerConfig#autoCommit} says. */
    public <K, V> ListenerBuilder<K, V> listener(ConsumerConfig settings, Serde<K> keys, Serde<V> values) {
        return new ListenerBuilder<>(context, settings, keys, values);
    }

    /** Prepares a worker for a queue, which must exist. */
    public <K, V> WorkerBuilder<K, V> worker(String queue, Serde<K> keys, Serde<V> values) {
        return new WorkerBuilder<>(context, queue, reader(keys, values));
    }

    /** Follows a topic live, without a group. */
    public <K, V> Tail<K, V> tail(TailConfig what, Serde<K> keys, Serde<V> values) {
        return new EventTail<>(nodes, what, reader(keys, values));
    }

    private <K, V> RecordReader<K, V> reader(Serde<K> keys, Serde<V> values) {
        return new RecordReader<>(context.schemas(), List.of(), keys, values);
    }

    /** Prepares a search. The serdes get plain JSON for keys and values with a schema, as described at {@link TypedTopic}. */
    public <K, V> Search<K, V> search(SearchConfig what, Serde<K> keys, Serde<V> values) {
        return what.start(nodes, config.timeout(), keys, values);
    }

    /** Returns the newest committed record of a key, as text or plain JSON; empty if there is none or it is a tombstone. */
    public Optional<ConsumerRecord<String, String>> latest(String topic, String key) {
        return latest(new KeyLookup(topic, key), Serde.text(), Serde.text());
    }

    /** Like {@link #latest(String, String)}. Blocks until the scan is complete, which may take longer than the client's timeout. */
    public <K, V> Optional<ConsumerRecord<K, V>> latest(KeyLookup what, Serde<K> keys, Serde<V> values) {
        return what.run(nodes, config.timeout(), keys, values);
    }

    /** Looks up the schemas of a topic, to write and read its records as plain JSON. */
    public TypedTopic typed(String topic) {
        return new TypedTopic(nodes, config.timeout(), topic, admin().schemas().ofTopic(topic));
    }

    /**
     * Returns stored records in their order, with the bytes that {@link Serde#text} would read. Pass many at a time: those that name
     * a schema share requests.
     *
     * @param readerVersion the version whose field names and defaults the values get: a number or {@code latest}; null for their own
     * @param onError gets each record that keeps its stored bytes because they do not decode, and the reason
     */
    public List<ConsumerRecord<byte[], byte[]>> decode(
            List<ConsumerRecord<byte[], byte[]>> records,
            @Nullable String readerVersion,
            BiConsumer<ConsumerRecord<byte[], byte[]>, String> onError) {
        return RecordReader.decode(context.schemas(), records, readerVersion, onError);
    }

    /**
     * Closes all connections, so calls in progress fail. Before that, open listeners and workers interrupt their handlers,
     * open producers get ten seconds to send their records, and open consumers leave their groups without a commit.
     */
    @Override
    public void close() {
        nodes.close();
    }
}
