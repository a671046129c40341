package io.jofka.tests;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * An application that works through the faults of {@code SharedFailoverIT} and then checks its results. Its load is fast from
 * shortly before a fault until it has made progress after it, and slow otherwise, so that its cost depends little on how long
 * nodes take to start.
 */
public abstract class FailoverClient implements AutoCloseable {
    protected static final Duration DEADLINE = Duration.ofMinutes(2);

    /** For the timeouts of clients and transactions, which must outlast the restart of all nodes. */
    protected static final int TIMEOUT_MS = 600_000;

    private static final Duration FAST_STEP = Duration.ofMillis(50);
    private static final Duration SLOW_STEP = Duration.ofSeconds(3);

    protected final TestCluster cluster;
    protected final Background work = new Background();
    private final AtomicInteger steps = new AtomicInteger();
    private volatile boolean isFast = true;

    protected FailoverClient(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Creates its topics, starts its load, and returns when it has its coordinators. */
    public abstract void start() throws Exception;

    /** The nodes that now serve it as coordinators or leaders, by the names of these roles. Each role must be killed. */
    public abstract Map<String, Integer> roles();

    /** Returns when it has done more work. Fails if it has met an error. */
    protected abstract void awaitProgress();

    /** Ends its load and checks the results, while all nodes run. */
    public abstract void check() throws Exception;

    /** Called while all replicas are in sync, just before this node fails. By default, it waits until the load is under way. */
    public void beforeFault(int node) {
        awaitMore("steps of the load", 2, steps::get);
    }

    /** Called before {@link #beforeFault} if all nodes will fail. */
    public void beforeOutage() {}

    /** Called while the failed node is down, or when all nodes have started again. The given node runs. */
    public void afterFault(int survivor) {
        awaitProgress();
    }

    public final void setFast(boolean fast) {
        isFast = fast;
    }

    /** For the loop of a load: waits until its next step is due, and returns false once it is to end. */
    protected final boolean nextStep() {
        LockSupport.parkNanos(FAST_STEP.toNanos());
        var _ = Await.within(SLOW_STEP, () -> isFast || !work.running());
        steps.incrementAndGet();
        return work.running();
    }

    /** Waits until a count has grown by this much. */
    protected final void awaitMore(String what, int more, IntSupplier count) {
        int goal = count.getAsInt() + more;
        work.await(DEADLINE, () -> goal + " " + what + ", not " + count.getAsInt(), () -> count.getAsInt() >= goal);
    }

    protected final void createTopics(int partitions, String... topics) {
        List.of(topics).forEach(topic -> cluster.createTopic(topic, partitions, 3, Map.of("min.insync.replicas", "2")));
    }

    /** The role of the coordinator of a resource such as {@code /groups/x}. */
    protected final Map.Entry<String, Integer> coordinator(String path) {
        return Map.entry("the coordinator of " + path, cluster.coordinator(path));
    }

    /** The role of the leader of the first partition. */
    protected final Map.Entry<String, Integer> leader(String topic) {
        return Map.entry("the leader of " + topic, cluster.leader(topic, 0));
    }

    @Override
    public final String toString() {
        return getClass().getSimpleName();
    }

    @Override
    public void close() {
        work.close();
    }
}
