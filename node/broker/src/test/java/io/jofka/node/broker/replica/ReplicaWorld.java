package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.storage.Log;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Time, network and nodes of a simulated cluster. Single-threaded; all randomness comes from the seed. */
public final class ReplicaWorld {
    public static final long MS = 1_000_000L;
    /** Network address of the controller. Nodes have their ids, clients numbers from 50 on. */
    static final int CONTROLLER = 0;

    /** A bug planted on purpose, which the simulation must find. */
    public enum Planted {
        NOTHING,
        TRUNCATION_BY_HIGH_WATERMARK,
        ACKNOWLEDGED_BEFORE_REPLICATION,
        ACKNOWLEDGED_BEFORE_FORCE,
        IN_SYNC_BEFORE_CAUGHT_UP,
        ELECTED_FROM_ANYWHERE,
        RETRY_UNDER_ANOTHER_PRODUCER_ID,
        NEVER_TRUNCATED,
        /** Only with a quorum of controllers. */
        STALE_EPOCHS_ACCEPTED
    }

    /** Rare paths that the seeds must cover. */
    enum Mark {
        LEADER_CHANGED,
        LEADERLESS,
        SAME_LEADER_NEW_EPOCH,
        ELECTED_FROM_ELIGIBLE,
        PREFERRED_LEADER_RESTORED,
        FENCED,
        ISR_SHRUNK,
        ISR_GROWN,
        ISR_CHANGE_REJECTED,
        ISR_CHANGE_UNDECIDED,
        FOLLOWER_TRUNCATED,
        FOLLOWER_READ,
        FOLLOWER_OUT_OF_RANGE,
        STALE_LEADER_REJECTED,
        NOT_ENOUGH_IN_SYNC_REPLICAS,
        DUPLICATE_ANSWERED,
        ORPHANED_APPEND_ACKNOWLEDGED,
        ORPHANED_APPEND_LOST,
        LOG_START_ADVANCED,
        WIPED_NODE_CAUGHT_UP,
        UNFLUSHED_DATA_LOST,
        DISK_FAILED,
        ALL_STOPPED,
        SHUT_DOWN_CLEANLY,
        REPLICAS_MOVED,
        MOVE_CANCELLED,
        LEADER_RESIGNED,
        DISK_FULL,
        HANDED_OVER_FROM_FULL_DISK,
        READ_FAILED,
        STOPPED_PERMANENTLY,
        RECONFIGURED,
        READ_BELOW_LOWER_HIGH_WATERMARK,
        /** From here on only with a quorum of controllers. */
        CONTROLLER_CHANGED,
        CONTROLLER_CHANGED_DURING_PROPOSAL,
        ANSWER_LOST_AFTER_COMMIT,
        EARLIER_INCARNATION_REJECTED,
        CONTROLLER_CRASHED_AS_LEADER,
        CRASHED_WRITING_METADATA,
        IMAGE_FROM_CHECKPOINT,
        VOTER_WIPED,
        /** From here on only with transactions. */
        TRANSACTION_ABANDONED,
        MARKER_WRITTEN,
        MARKER_REPEATED,
        COMMITTED_READ;

        boolean isOfQuorum() {
            return compareTo(CONTROLLER_CHANGED) >= 0 && !isOfTransactions();
        }

        boolean isOfTransactions() {
            return compareTo(TRANSACTION_ABANDONED) >= 0;
        }
    }

    /** Asks the coordinators of transactions for a broker. */
    @FunctionalInterface
    interface Admissions {
        CompletableFuture<Response> admit(ReplicaBroker broker, TopicPartition partition, Producer producer);
    }

    private record Event(long at, long order, int node, Runnable run) {}

    private final PriorityQueue<Event> queue =
            new PriorityQueue<>((a, b) -> a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.order, b.order));
    public final SplittableRandom random;
    final Planted planted;
    final Map<Mark, Integer> marks = new EnumMap<>(Mark.class);
    public final Map<Integer, ReplicaNode> nodes = new TreeMap<>();
    public final ReplicaController controller;
    public final ReplicaChecks checks;
    final Optional<ReplicaFeature> feature;
    final List<FeatureRules> rules;
    /** Whether the topic is {@code durability=forced}. */
    final boolean forced;

    final int replicas;
    /** Maximum bytes that followers request from a partition; a batch may be larger. */
    final int fetchBytes;

    Admissions admissions = (_, _, _) -> CompletableFuture.completedFuture(
            new Response.Rejected(Fault.COORDINATOR_NOT_AVAILABLE, "no transactions"));

    boolean hasTransactions;

    /** Whether files are damaged, so that brokers scrub and repair. */
    public boolean hasDamage;

    /** Wraps the logs that brokers open, in order to plant a bug. */
    public UnaryOperator<Log> logs = UnaryOperator.identity();
    /** Whether compaction may remove a value although no later one has its key. */
    Predicate<String> removable = _ -> false;

    private final Set<Integer> cut = new HashSet<>();
    public long now;
    private int lossPerMille;
    private long order;
    private long hash;

    /** @param quorum whether the controllers are a quorum on the same nodes, instead of an ideal one */
    ReplicaWorld(long seed, Planted planted, boolean quorum) {
        this(seed, planted, quorum, false);
    }

    public ReplicaWorld(long seed, Planted planted, boolean quorum, boolean hasDamage) {
        this(seed, planted, quorum, hasDamage, List.of(), _ -> Optional.empty());
    }

    ReplicaWorld(
            long seed,
            Planted planted,
            boolean quorum,
            boolean hasDamage,
            List<FeatureRules> rules,
            Function<ReplicaWorld, Optional<ReplicaFeature>> features) {
        this.rules = rules;
        this.hasDamage = hasDamage;
        random = new SplittableRandom(seed);
        this.planted = planted;
        forced = random.nextInt(3) > 0;
        lossPerMille = random.nextInt(4) == 0 ? 0 : random.nextInt(60);
        int count = 3 + random.nextInt(3);
        replicas = random.nextInt(4) == 0 ? 2 : 3;
        int partitions = 1 + random.nextInt(3);
        fetchBytes = random.nextBoolean() ? 1 << 20 : 60 + random.nextInt(300);
        checks = new ReplicaChecks(this, partitions);
        controller =
                quorum ? new QuorumController(this, partitions, seed, count) : new IdealController(this, partitions);
        for (int id = 1; id <= count; id++) {
            nodes.put(id, new ReplicaNode(this, id));
        }
        feature = features.apply(this);
        controller.begin(1 + random.nextInt(2));
    }

    void after(long nanos, Runnable run) {
        after(nanos, CONTROLLER, run);
    }

    /** Schedules an event of a node, or of {@link #CONTROLLER}. */
    void after(long nanos, int node, Runnable run) {
        queue.add(new Event(now + nanos, order++, node, run));
    }

    public void runUntil(long end) {
        long queueNanos = ownNext();
        long controllerNanos = controller.nextNanos();
        while (Math.min(queueNanos, controllerNanos) <= end) {
            now = Math.max(now, Math.min(queueNanos, controllerNanos));
            controller.run(now);
            if (queueNanos < controllerNanos) {
                Event next = queue.remove();
                hash = (hash ^ now ^ ((long) next.node << 56)) * 0x100000001b3L;
                next.run.run();
                check(next.node);
            }
            queueNanos = ownNext();
            controllerNanos = controller.nextNanos();
        }
        now = end;
    }

    /** Called after each step of a node. */
    void check(int id) {
        ReplicaNode node = nodes.get(id);
        if (feature.isEmpty()) {
            checks.checkNode(id);
        } else if (node != null) {
            feature.get().stepped(node);
        }
    }

    private long ownNext() {
        Event next = queue.peek();
        return next == null ? Long.MAX_VALUE : next.at;
    }

    /** Hash of all events and their times: the same for the same seed. */
    long trace() {
        return hash ^ checks.trace();
    }

    void cut(int from, int to) {
        cut.add(from * 100 + to);
        controller.cut(from, to);
    }

    void isolate(int node) {
        for (int other = CONTROLLER; other <= nodes.size(); other++) {
            cut(node, other);
            cut(other, node);
        }
    }

    boolean isCut() {
        return !cut.isEmpty();
    }

    void lose(int perMille) {
        lossPerMille = perMille;
        controller.lose(perMille);
    }

    int lossPerMille() {
        return lossPerMille;
    }

    boolean reach(int one, int other) {
        return !cut.contains(one * 100 + other) && !cut.contains(other * 100 + one);
    }

    boolean isIsolated(int node) {
        return cut.contains(node * 100) || cut.contains(node);
    }

    void healLinks() {
        cut.clear();
        controller.healLinks();
    }

    /** Sends a message. It may be lost, delayed or reordered. */
    void send(int from, int to, Runnable delivery) {
        if (random.nextInt(1_000) < lossPerMille) {
            return;
        }
        long delay = random.nextInt(20) == 0 ? random.nextLong(150 * MS) : random.nextLong(3 * MS);
        after(delay, to, () -> {
            if (cut.contains(from * 100 + to)) {
                return;
            }
            ReplicaNode node = nodes.get(to);
            if (node == null) {
                delivery.run();
            } else {
                node.deliver(delivery);
            }
        });
    }

    void published(String type, String message, Map<String, Object> details) {
        if (type.equals("leader.resigned") && message.contains("disk is full")) {
            mark(Mark.HANDED_OVER_FROM_FULL_DISK);
        }
    }

    void mark(Mark mark) {
        marks.merge(mark, 1, Integer::sum);
    }
}
