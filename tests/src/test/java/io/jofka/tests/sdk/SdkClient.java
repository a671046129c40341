package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.sdk.JofkaClient;
import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A producer and three consumers of the SDK. Nothing is lost or stored twice, and each key keeps its order. After the faults, it
 * sends the rest of {@code -Drecords=} at full speed.
 */
public final class SdkClient extends FailoverClient {
    private static final String TOPIC = "numbers";
    private static final String GROUP = "readers";
    private static final int KEYS = 1_000;
    private static final int RECORDS = Integer.getInteger("records", 20_000);

    /** Enough for the load to outlast the faults on a slow machine. It ends soon after them. */
    private static final int MAX_RECORDS = 1_000_000 + 1_000 * Integer.getInteger("soak.seconds", 0);

    private final Ledger ledger = new Ledger(Math.max(RECORDS, MAX_RECORDS), KEYS);
    private final JofkaClient client;
    private final SdkLoad load;
    private CompletableFuture<Void> producing = new CompletableFuture<>();

    public SdkClient(TestCluster cluster) {
        super(cluster);
        client = JofkaClient.connect(cluster.rest().stream().map(URI::toString).toArray(String[]::new));
        load = new SdkLoad(client, TOPIC, ledger);
    }

    @Override
    public void start() {
        createTopics(6, TOPIC);
        load.pace(this::nextStep);
        load.consume(GROUP);
        load.consume(GROUP);
        load.consume(GROUP);
        producing = load.produce(2);
        awaitProgress();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(leader(TOPIC), coordinator("/groups/" + GROUP));
    }

    @Override
    protected void awaitProgress() {
        awaitMore("records", 100, ledger::seen);
    }

    @Override
    public void check() {
        ledger.shortenTo(RECORDS);
        load.finish(producing, GROUP);
        load.close();
        System.out.println("SDK: " + ledger.records() + " records, " + ledger.again() + " of them given again");
        assertThat(ledger.faults(), empty());
    }

    @Override
    public void close() {
        ledger.shortenTo(0);
        super.close();
        try (client) {
            load.close();
        }
    }
}
