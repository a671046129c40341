package io.jofka.tests.transactions;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A Java producer has an open transaction during each fault, and commits it afterwards. It keeps its epoch, so it has to repeat
 * the request over a new connection.
 */
public final class OpenTransactionClient extends FailoverClient {
    /** The name of the topic and the transactional id. */
    private static final String NAME = "open";

    private final KafkaProducer<String, String> producer;

    /** The number of partitions in which each committed transaction must be visible. */
    private final Map<Integer, Integer> committed = new HashMap<>();

    public OpenTransactionClient(TestCluster cluster) {
        super(cluster);
        producer = KafkaTransactionsClient.producer(cluster.bootstrap(), NAME);
    }

    @Override
    public void start() {
        createTopics(KafkaTransactionsClient.PARTITIONS, NAME);
        producer.initTransactions();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(coordinator("/transactions/" + NAME));
    }

    @Override
    public void beforeFault(int node) {
        KafkaTransactionsClient.begin(producer, NAME, committed.size());
    }

    @Override
    protected void awaitProgress() {
        producer.commitTransaction();
        committed.put(committed.size(), KafkaTransactionsClient.PARTITIONS);
        Await.until(
                DEADLINE,
                "the transactions " + committed + " to be visible",
                () -> KafkaTransactionsClient.read(cluster.bootstrap(), NAME).equals(committed));
    }

    /** The producer can also begin a new transaction after the last fault. */
    @Override
    public void check() {
        KafkaTransactionsClient.begin(producer, NAME, committed.size());
        awaitProgress();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        super.close();
    }
}
