package io.jofka.tests.harness;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.batch.Murmur2;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster that tests use one after another. A test must leave all nodes running. After a test that has failed, the next
 * one gets a new cluster. Register it in a static field.
 */
public final class SharedCluster implements AfterEachCallback, AfterAllCallback {
    /** Partitions of the internal topics in the common cluster, which are created again for each test. */
    private static final int COORDINATORS = 6;

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedCluster.class);

    private static final SharedCluster COMMON =
            new SharedCluster(() -> TestCluster.start("common", 3, SharedCluster::commonOptions), true);

    private final Supplier<TestCluster> start;
    private final boolean deletesTopics;
    private @Nullable TestCluster cluster;
    private boolean isTaken;

    private SharedCluster(Supplier<TestCluster> start, boolean deletesTopics) {
        this.start = start;
        this.deletesTopics = deletesTopics;
    }

    /**
     * Three node processes for all classes that need no settings of their own and change none. Each test finds them without
     * topics, and so without groups and transactions.
     */
    public static SharedCluster common() {
        return COMMON;
    }

    private static NodeOptions commonOptions(NodeOptions options) {
        return options.withLongSessions().withProperty("jofka.groups.partitions", "" + COORDINATORS);
    }

    /** Three embedded nodes for the tests of one class. Each test finds them without topics. */
    public static SharedCluster embedded(String name) {
        return new SharedCluster(() -> TestCluster.embedded(name, 3, SharedCluster::commonOptions), true);
    }

    /** The same with nodes that can {@linkplain TestCluster#crashable crash}. */
    public static SharedCluster crashable(String name) {
        return new SharedCluster(() -> TestCluster.crashable(name, 3, SharedCluster::commonOptions), true);
    }

    /** A cluster for the tests of one class. It keeps what they create. */
    public static SharedCluster ofClass(Supplier<TestCluster> start) {
        return new SharedCluster(start, false);
    }

    /** Extends the name of a group, so that all groups with such names have one coordinator in the common cluster. */
    public static String colocated(String group) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> group + "-" + i)
                .filter(name ->
                        (Murmur2.hash(name.getBytes(StandardCharsets.UTF_8)) & Integer.MAX_VALUE) % COORDINATORS == 0)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the cluster, and starts it if there is none. */
    public synchronized TestCluster get() {
        if (cluster == null) {
            cluster = start.get();
        }
        isTaken = true;
        return cluster;
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        TestCluster used = cluster;
        if (used == null || !isTaken) {
            return;
        }
        isTaken = false;
        context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE)
                .put(this, (AutoCloseable) this::discard);
        boolean isWhole = false;
        try {
            if (context.getExecutionException().isEmpty()) {
                prepareNextTest(used);
                isWhole = true;
            }
        } finally {
            if (!isWhole) {
                discard();
            }
        }
    }

    private void prepareNextTest(TestCluster used) {
        for (int id : used.ids()) {
            if (!used.runs(id)) {
                throw new AssertionError("node " + id + " does not run after the test; "
                        + used.node(id).logTail());
            }
        }
        if (deletesTopics) {
            used.awaitOnline();
            // a request of the last clients may create an internal topic again
            Await.until(
                    DEADLINE, "no node has a topic", () -> used.ids().stream().allMatch(id -> deleteTopics(used, id)));
        }
    }

    /** Deletes the topics that a node lists, and returns whether there were none. */
    private static boolean deleteTopics(TestCluster used, int id) {
        Rest api = used.node(id).api();
        JsonNode topics = api.get("/topics").orFail().json().path("items");
        for (JsonNode topic : topics) {
            Rest.Answer answer = api.delete("/topics/" + topic.path("name").asText());
            if (answer.status() != 404 && !answer.served()) {
                return false;
            }
        }
        return topics.isEmpty();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (!equals(COMMON)) {
            discard();
        }
    }

    private synchronized void discard() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }
}
