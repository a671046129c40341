package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.FailoverClient;
import io.jofka.tests.groups.KafkaGroupsClient;
import io.jofka.tests.groups.RestGroupClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.queues.JobsClient;
import io.jofka.tests.queues.QueueWorkersClient;
import io.jofka.tests.queues.Receiver;
import io.jofka.tests.schemas.SearchClient;
import io.jofka.tests.sdk.SdkClient;
import io.jofka.tests.transactions.CopyClient;
import io.jofka.tests.transactions.KafkaTransactionsClient;
import io.jofka.tests.transactions.OpenTransactionClient;
import io.jofka.tests.transactions.RestTransactionsClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Applications of every kind work on one cluster while each node is killed in turn, each is restarted, and all are killed at
 * once. Each application must make progress after every fault, and must lose its coordinators and leaders. The tests
 * are their final checks. The kills go on for {@code -Dsoak.seconds=}.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedFailoverIT {
    /** One round kills every role, unless a role moves without a fault. */
    private static final int MAX_ROUNDS = 3;

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String CONTROLLER = "the active controller";

    /** A client that has failed takes no more part, so that the failure appears only in its own test. */
    private final Map<FailoverClient, Throwable> failures = new ConcurrentHashMap<>();

    private final Set<String> roles = ConcurrentHashMap.newKeySet();
    private final Set<String> killedRoles = ConcurrentHashMap.newKeySet();
    private List<FailoverClient> clients = List.of();

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    private static NodeOptions options(NodeOptions given) {
        return Receiver.allowed(given.withLongSessions())
                .withProperty("jofka.groups.partitions", "3")
                .withProperty("jofka.queues.partitions", "3")
                .withProperty("jofka.log.journal-size", "16MiB")
                .withProperty("jofka.log.compaction-interval", "1s");
    }

    @BeforeAll
    void causeFaults() {
        assumeTrue(NativeLibraries.arePreloaded(), "crashes inside the JVM need Linux and a C compiler");
        cluster = TestCluster.crashable("failover", 3, SharedFailoverIT::options);
        clients = List.of(
                new KafkaGroupsClient(cluster),
                new RestGroupClient(cluster),
                new SdkClient(cluster),
                new RestTransactionsClient(cluster),
                new KafkaTransactionsClient(cluster),
                new OpenTransactionClient(cluster),
                new CopyClient(cluster),
                new QueueWorkersClient(cluster),
                new JobsClient(cluster),
                new SearchClient(cluster));
        // one after the other, so that only one load is fast
        clients.forEach(next -> attempt(next, "at the start", client -> {
            client.start();
            client.setFast(false);
        }));
        long soakEnd = System.nanoTime()
                + Duration.ofSeconds(Long.getLong("soak.seconds", 0)).toNanos();
        int rounds = 0;
        do {
            cluster.ids().forEach(this::kill);
        } while ((++rounds < MAX_ROUNDS && !sparedRoles().isEmpty()) || System.nanoTime() - soakEnd < 0);
        assertThat("roles that were never killed", sparedRoles(), empty());
        restartInTurn();
        killAll();
        awaitInSync();
        forEachClient("at the end", FailoverClient::check);
    }

    /** A client that has failed names its roles no more, and its own test reports why. */
    private List<String> sparedRoles() {
        return roles.stream()
                .filter(role -> failures.isEmpty() && !killedRoles.contains(role))
                .toList();
    }

    private void kill(int node) {
        beforeFault(node, client -> client.roles().forEach((role, holder) -> noteRole(role, holder == node)));
        noteRole(CONTROLLER, cluster.controller() == node);
        cluster.kill(node);
        afterFault("kill of node " + node, cluster.others(node).getFirst());
        cluster.start(node);
    }

    private void noteRole(String role, boolean isKilled) {
        roles.add(role);
        if (isKilled) {
            killedRoles.add(role);
        }
    }

    private void restartInTurn() {
        beforeFault(1, _ -> {});
        for (int node : cluster.ids()) {
            awaitInSync();
            setFast(true);
            cluster.node(node).stop();
            setFast(false);
            cluster.start(node);
        }
        afterFault("rolling restart", 2);
    }

    private void setFast(boolean isFast) {
        clients.forEach(client -> client.setFast(isFast));
    }

    private void killAll() {
        forEachClient("before the outage", FailoverClient::beforeOutage);
        beforeFault(1, _ -> {});
        cluster.killAll();
        setFast(false);
        cluster.startAll();
        afterFault("kill of all nodes", 2);
    }

    private void beforeFault(int node, Background.Step<FailoverClient> last) {
        awaitInSync();
        forEachClient("before a fault of node " + node, client -> {
            client.setFast(true);
            client.beforeFault(node);
            last.take(client);
        });
    }

    private void afterFault(String fault, int survivor) {
        forEachClient("after the " + fault, client -> {
            client.setFast(true);
            client.afterFault(survivor);
            client.setFast(false);
        });
    }

    private void awaitInSync() {
        cluster.awaitOnline();
        for (int node : cluster.ids()) {
            Await.until(
                    DEADLINE,
                    () -> "all replicas are in sync: " + topics(node),
                    () -> topics(node)
                            .valueStream()
                            .allMatch(topic -> topic.required("underReplicatedPartitions")
                                                    .asInt()
                                            == 0
                                    && topic.required("offlinePartitions").asInt() == 0));
        }
    }

    private JsonNode topics(int node) {
        return cluster.node(node).api().get("/topics").orFail().json().required("items");
    }

    /** Takes a step with all clients at the same time, and prints how long each has needed. */
    private void forEachClient(String phase, Background.Step<FailoverClient> step) {
        long start = System.nanoTime();
        Map<FailoverClient, Long> millis = new ConcurrentHashMap<>();
        Background.forEach(clients, client -> {
            attempt(client, phase, step);
            millis.put(client, Duration.ofNanos(System.nanoTime() - start).toMillis());
        });
        System.out.println(phase + ", in ms: " + millis);
    }

    private void attempt(FailoverClient client, String phase, Background.Step<FailoverClient> step) {
        try {
            if (!failures.containsKey(client)) {
                step.take(client);
            }
        } catch (Exception | AssertionError e) {
            failures.put(client, new AssertionError(client + ", " + phase + ": " + e.getMessage(), e));
        }
    }

    @AfterAll
    void stop() {
        try (TestCluster _ = cluster) {
            Background.forEach(clients, FailoverClient::close);
        }
    }

    private void assertPassed(Class<? extends FailoverClient> kind) throws Throwable {
        Throwable failure =
                failures.get(clients.stream().filter(kind::isInstance).findAny().orElseThrow());
        if (failure != null) {
            throw failure;
        }
    }

    @Test
    void groupsReadEveryRecordAndTheirOffsetsNeverGoBack() throws Throwable {
        assertPassed(KafkaGroupsClient.class);
    }

    @Test
    void restMembersLoseNothingAndRepeatNothingCommitted() throws Throwable {
        assertPassed(RestGroupClient.class);
    }

    @Test
    void theSdkStoresEachRecordOnceAndInOrder() throws Throwable {
        assertPassed(SdkClient.class);
    }

    @Test
    void restTransactionsContinueAtAnotherNode() throws Throwable {
        assertPassed(RestTransactionsClient.class);
    }

    @Test
    void kafkaTransactionsStayWhole() throws Throwable {
        assertPassed(KafkaTransactionsClient.class);
    }

    @Test
    void anOpenTransactionIsCommittedAfterEachFault() throws Throwable {
        assertPassed(OpenTransactionClient.class);
    }

    @Test
    void aTransactionalCopyHasEachRecordOnce() throws Throwable {
        assertPassed(CopyClient.class);
    }

    @Test
    void noJobIsLostEarlyOrDeliveredAfterItsAccept() throws Throwable {
        assertPassed(QueueWorkersClient.class);
    }

    @Test
    void schedulesRateLimitsAndCancellationsHold() throws Throwable {
        assertPassed(JobsClient.class);
    }

    @Test
    void searchesContinueAtAnotherNode() throws Throwable {
        assertPassed(SearchClient.class);
    }
}
