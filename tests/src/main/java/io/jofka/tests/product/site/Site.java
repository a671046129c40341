package io.jofka.tests.product.site;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.MemoryBucket;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.product.model.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One node or three, with an object store and the faults that are in force. A fault lasts until a plan heals it, or until
 * it has kept a client waiting for too long. So the speed of the machine changes what is tried, but never the verdict.
 */
public final class Site implements AutoCloseable {
    public static final String ADMIN = "admin";
    /** Has only the rights that a plan gives. */
    public static final String USER = "ann";

    public static final String PASSWORD = "password-of-a-test";
    /** Topics that begin with this stay at their site, unless a link names them. */
    public static final String LOCAL = "local-";

    /** A second link to a site has the name of the site with this ending. */
    public static final String REVERSE = "-reverse";

    private static final Duration MAX_START = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(4);
    private static final Duration PATIENCE_WITHOUT_FAILOVER = Duration.ofMillis(100);
    private static final String PEERS = "server.cluster.peers";

    private final Path scratch = Folders.temporary("site");
    private final MemoryBucket store = new MemoryBucket();
    private final String name;
    private final Transcript transcript;
    private final TestCluster cluster;
    private final Api api;
    private final String peersOfFirst;
    private final boolean isFlushed;
    private final Duration deadline;
    private volatile List<Integer> members;
    private boolean hasCrashed;
    private long recoveredMs;
    private final Set<Integer> down = new TreeSet<>();
    private final Set<Integer> cutOff = new TreeSet<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private final Deque<Runnable> resumptions = new ArrayDeque<>();

    /**
     * Has no nodes until {@link #start}.
     *
     * @param deadline for anything that must happen once there are no faults
     */
    public Site(String name, int nodes, String durability, Duration deadline, Transcript transcript) {
        this.name = name;
        this.deadline = deadline;
        this.transcript = transcript;
        isFlushed = durability.equals("forced");
        Path users = scratch.resolve("users");
        try {
            Files.writeString(users, ADMIN + ":" + PASSWORD + "\n" + USER + ":" + PASSWORD + "\n");
            Files.writeString(scratch.resolve("password"), PASSWORD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster = TestCluster.crashableUnstarted(name, 3, options -> SiteSettings.apply(options, users, durability));
        for (int node : cluster.ids()) {
            cluster.reconfigure(node, options -> store.configure(options, "node-" + node));
        }
        api = new Api(this, transcript);
        peersOfFirst = Objects.requireNonNull(cluster.options(1).properties().get(PEERS));
        members = nodes == 1 ? List.of(1) : cluster.ids();
        if (nodes == 1) {
            cluster.reconfigure(1, options -> options.withProperty(PEERS, ""));
        }
    }

    public void start() {
        down.addAll(members);
        settle();
    }

    /** Also the id of its cluster, and the name of a link that follows it. */
    public String name() {
        return name;
    }

    /** Writes the files with which the links of this site connect to the other one. */
    void connectTo(Site source) {
        String settings = """
                bootstrap.servers=%s
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                request.timeout.ms=3000
                retry.backoff.max.ms=200
                reconnect.backoff.max.ms=200
                schema.registry.url=%s
                basic.auth.user.info=%2$s:%3$s
                """.formatted(source.cluster.bootstrap(), ADMIN, PASSWORD, source.restUri(1));
        Folders.make(folder("links"));
        try {
            for (String link : List.of(source.name, source.name + REVERSE)) {
                Files.writeString(folder("links").resolve(link + ".properties"), settings);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Api api() {
        return api;
    }

    public TestCluster cluster() {
        return cluster;
    }

    /** By their keys. */
    public Map<String, byte[]> storedObjects() {
        return store.objects();
    }

    /** A name for a folder that is deleted with the site. */
    public Path folder(String name) {
        return scratch.resolve(name);
    }

    /** Heals, and runs the command line as the administrator. It must succeed. */
    public void command(String line) {
        settle();
        EmbeddedCli.Outcome outcome = new EmbeddedCli(restUri(members.getLast()), scratch)
                .run(line + " --user " + ADMIN + " --password-file DIR/password");
        transcript.add("  jofka " + line + " -> " + outcome);
        Rule.ANSWER.check(outcome.exit() == 0, () -> "'jofka " + line + "' has failed: " + outcome);
    }

    /** Thread-safe. */
    public List<Integer> members() {
        return members;
    }

    /** Whether acknowledged records must survive a power cut. */
    public boolean isFlushed() {
        return isFlushed;
    }

    public URI restUri(int node) {
        return cluster.rest().get(node - 1);
    }

    public String kafkaAddresses() {
        return Stream.of(cluster.bootstrap().split(",", -1))
                .limit(members.size())
                .collect(Collectors.joining(","));
    }

    /** The node that a plan names: a number, the active controller, or the leader of the first topic. */
    public int node(String name) {
        if (members.size() == 1) {
            return 1;
        }
        int node = switch (name) {
            case "controller" -> api.get("/raft").path("leader").asInt();
            case "leader" ->
                api.send(Request.get("/topics/a/partitions/0"))
                        .json()
                        .path("leader")
                        .asInt();
            default -> Integer.parseInt(name);
        };
        return members.contains(node) ? node : 1;
    }

    /** The nodes that run and are connected. Heals if they are no majority, since clients could only wait. */
    public List<Integer> reachableNodes() {
        List<Integer> nodes = members.stream()
                .filter(node -> !down.contains(node) && !cutOff.contains(node))
                .toList();
        if (2 * nodes.size() > members.size()) {
            return nodes;
        }
        heal();
        return members;
    }

    public boolean hasFaults() {
        return !down.isEmpty() || !repairs.isEmpty() || !resumptions.isEmpty();
    }

    public boolean hasNetworkFault() {
        return !cutOff.isEmpty();
    }

    /** Ends a node gracefully. A stop is planned, so the network works. */
    public void stop(int node) {
        if (hasNetworkFault()) {
            heal();
        }
        if (down.add(node)) {
            cluster.node(node).stop();
        }
    }

    public void kill(int node) {
        hasCrashed = true;
        end(node);
    }

    /** Kills a node, which starts again with an empty disk. */
    public void wipe(int node) {
        end(node);
        cluster.wipe(node);
    }

    /** The time by which all nodes had recovered from the last crash. */
    public long recoveredMs() {
        return recoveredMs;
    }

    private void end(int node) {
        checkNodesRun();
        down.add(node);
        // a killed node runs on for a moment, and nothing of that may reach the store
        denyStore(node);
        cluster.kill(node);
    }

    public void denyStore(int node) {
        store.deny("node-" + node);
        addFault(() -> store.allow("node-" + node));
    }

    /** Notes a fault that has just begun, with what ends it. */
    public void addFault(Runnable repair) {
        repairs.add(repair);
    }

    /** Notes a fault of the node's connections. Until it has healed, only the background load calls that node. */
    public void addNetworkFault(int node, Runnable repair) {
        cutOff.add(node);
        addFault(repair);
    }

    /** Notes a request that ends a state of maintenance, and needs a working cluster. */
    public void afterHealing(Runnable request) {
        resumptions.add(request);
    }

    /** Makes the single node one of three, which start when the site heals. */
    public void listThreeControllers() {
        stop(1);
        cluster.reconfigure(1, options -> options.withProperty(PEERS, peersOfFirst));
        members = cluster.ids();
        down.addAll(members);
    }

    /** Ends all faults and starts all nodes, but does not wait for them to catch up. */
    public void heal() {
        checkNodesRun();
        if (!hasFaults()) {
            return;
        }
        transcript.add("  all faults of the " + name + " site end");
        forEach("the end", List.copyOf(down), cluster::awaitEnd);
        repairs.forEach(Runnable::run);
        repairs.clear();
        cutOff.clear();
        List<Integer> starting = List.copyOf(down);
        down.clear();
        forEach("the start", starting, cluster::start);
        while (!resumptions.isEmpty()) {
            resumptions.remove().run();
        }
    }

    private static void forEach(String what, List<Integer> nodes, IntConsumer action) {
        within(what + " of the nodes " + nodes, MAX_START, inBackground(() -> {
            Background.forEach(nodes, action::accept);
            return true;
        }));
    }

    private void checkNodesRun() {
        for (int node : members) {
            Rule.HEALTH.check(
                    down.contains(node) || cluster.runs(node),
                    () -> "node " + node + " has ended; " + cluster.node(node).logTail());
        }
    }

    /** Heals, and waits until every node sees all voters and replicas in sync. */
    public void settle() {
        heal();
        for (int node : members) {
            List<String> obstacles = new ArrayList<>();
            repeatUntil(() -> "node " + node + " reports " + obstacles.getLast(), () -> {
                Optional<String> obstacle = ClusterHealth.obstacle(api, node, members.size());
                obstacle.ifPresent(obstacles::add);
                return obstacle.isEmpty();
            });
        }
        if (hasCrashed) {
            hasCrashed = false;
            recoveredMs = cluster.calendar().millis();
        }
    }

    /** Repeats an attempt until it succeeds, and heals if that takes too long. */
    public void repeatUntil(Supplier<String> what, BooleanSupplier attempt) {
        if (!Await.within(patience(), paced(attempt))) {
            heal();
            eventually(Rule.PROGRESS, what, attempt);
        }
    }

    /** Checks that a condition becomes true on a site without faults. */
    public void eventually(Rule rule, Supplier<String> what, BooleanSupplier condition) {
        rule.check(Await.within(deadline, paced(condition)), what);
    }

    /** Each attempt makes several requests, which take processor time from the nodes. */
    private static BooleanSupplier paced(BooleanSupplier attempt) {
        return () -> {
            boolean isDone = attempt.getAsBoolean();
            LockSupport.parkNanos(isDone ? 0 : PAUSE.toNanos());
            return isDone;
        };
    }

    /** Runs a call that blocks, and heals if it takes too long. Its runtime exceptions pass. */
    public <T> T await(String what, Callable<T> call) {
        CompletableFuture<T> result = inBackground(call);
        if (hasFaults() && !isDoneWithin(result, patience())) {
            heal();
        }
        return within(what, deadline, result);
    }

    private Duration patience() {
        return members.size() == 1 ? PATIENCE_WITHOUT_FAILOVER : PATIENCE;
    }

    private static <T> CompletableFuture<T> inBackground(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(
                        e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
            }
        });
        return result;
    }

    private static boolean isDoneWithin(CompletableFuture<?> result, Duration time) {
        return result.handle((_, _) -> true)
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static <T> T within(String what, Duration time, CompletableFuture<T> result) {
        Rule.PROGRESS.check(isDoneWithin(result, time), () -> what + " has not ended");
        if (!result.isCompletedExceptionally()) {
            return result.join();
        }
        switch (result.exceptionNow()) {
            case RuntimeException failure -> throw failure;
            case Error failure -> throw failure;
            case Throwable failure -> throw new IllegalStateException(what, failure);
        }
    }

    @Override
    public void close() {
        try (store;
                cluster) {
            repairs.forEach(Runnable::run);
            api.close();
        } finally {
            Folders.delete(scratch);
        }
    }
}
