package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.Timeouts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches for all followers of this node, on virtual threads; one request covers many partitions of a leader. The next
 * request acknowledges what was appended, so it is sent after the flushes if acknowledgements require them.
 * Thread-safe.
 */
final class ReplicaFetchers {
    private static final System.Logger LOG = System.getLogger(ReplicaFetchers.class.getName());
    /** How long a leader may wait for new records; afterwards, the follower learns the high watermark. */
    private static final int WAIT_MS = 500;
    /** The same while nothing changes: each request of an idle cluster costs both nodes several wake-ups. */
    private static final int IDLE_WAIT_MS = 1_500;
    /** Number of fetches that an idle follower aims to send within {@code replica.lag.time.max.ms}. */
    private static final int REQUESTS_IN_LAG = 5;

    private static final int TIMEOUT_MS = 3_000;
    private static final int MIN_BACKOFF_MS = 20;
    private static final int MAX_BACKOFF_MS = 500;
    /** Partitions whose request costs both nodes about a millisecond of work. */
    private static final int PARTITIONS_IN_MS = 100;
    /** Partitions of a leader above which idle ones are fetched separately. */
    private static final int IDLE_SPLIT_PARTITIONS = 100;

    /** This many requests within {@link #QUIET_MS} count as high load, under which even a few idle partitions are fetched separately. */
    private static final int REQUESTS_UNDER_LOAD = 25;

    /** Time without records after which a partition is idle. */
    private static final int QUIET_MS = 1_000;

    /** Interval at which the quiet thread checks a leader of few partitions, unless partitions are added before. */
    private static final int IDLE_SPLIT_CHECK_MS = 60_000;

    private static final CompletableFuture<byte[]> NOT_SENT = CompletableFuture.completedFuture(new byte[0]);

    private final UUID incarnation;
    private final FollowerReplicas followers;
    private final LogStore store;
    private final Network net;
    private final Clock clock;
    private final int idleWaitMs;
    private final ReplicaThrottle throttle = new ReplicaThrottle();
    private final Map<Integer, Leader> leaders = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    /**
     * @param incarnation incarnation id with which this node registered
     * @param replicaLagMs time after which a follower that has not caught up leaves the in-sync replicas
     */
    ReplicaFetchers(
            UUID incarnation, FollowerReplicas followers, LogStore store, Network net, Clock clock, int replicaLagMs) {
        this.idleWaitMs = Math.clamp(replicaLagMs / REQUESTS_IN_LAG, WAIT_MS, IDLE_WAIT_MS);
        this.incarnation = incarnation;
        this.clock = clock;
        this.followers = followers;
        this.store = store;
        this.net = net;
    }

    /** Limits the total rate for replicas that are being moved to this node. */
    void limit(long bytesPerSecond) {
        if (throttle.setRate(bytesPerSecond, clock.nanos())) {
            leaders.values().forEach(Leader::changed);
        }
    }

    /**
     * Called when this leader may have more to fetch. A request that waits there is abandoned, since it may lack a
     * partition.
     */
    void changed(int leader) {
        if (leader >= 0 && !stopped) {
            boolean[] made = {false};
            Leader known = leaders.computeIfAbsent(leader, node -> {
                made[0] = true;
                return new Leader(node);
            });
            if (!made[0]) {
                known.changed();
            }
        }
    }

    void stop() {
        stopped = true;
        leaders.values().forEach(Leader::interrupt);
    }

    /**
     * The two threads that fetch from one node. If it leads many partitions here, or some are under load, the quiet
     * thread fetches the idle ones at intervals, so that the busy thread has few partitions to request again and again. A
     * partition with new records moves to the busy thread immediately.
     */
    private final class Leader {
        private final int node;
        private volatile CompletableFuture<@Nullable Void> changes = new CompletableFuture<>();
        private final Thread busy;
        private final Thread quiet;
        private volatile long loadedUntilNanos = clock.nanos();

        /** Only the busy thread uses these two. */
        private int requests;

        private long countedSinceNanos = clock.nanos();

        Leader(int node) {
            this.node = node;
            this.busy = Thread.ofVirtual().name("jofka-replica-fetch-" + node).start(() -> run(this::fetchBusy));
            this.quiet = Thread.ofVirtual().name("jofka-replica-quiet-" + node).start(() -> run(this::fetchQuiet));
        }

        void changed() {
            CompletableFuture<@Nullable Void> before;
            synchronized (this) {
                before = changes;
                changes = new CompletableFuture<>();
            }
            before.complete(null);
        }

        void interrupt() {
            busy.interrupt();
            quiet.interrupt();
        }

        /** No fault may end the thread: no other thread fetches from this leader. */
        private void run(Fetching fetching) {
            try {
                while (!stopped) {
                    try {
                        fetching.run();
                    } catch (RuntimeException e) {
                        LOG.log(
                                System.Logger.Level.ERROR,
                                "Internal error while fetching from node " + node + "; retrying",
                                e);
                        await(changes, MAX_BACKOFF_MS);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void fetchBusy() throws InterruptedException {
            int pauseMs = MIN_BACKOFF_MS;
            int waitMs = WAIT_MS;
            CompletableFuture<@Nullable Void> known = CompletableFuture.completedFuture(null);
            List<FollowerReplica> replicas = List.of();
            Optional<Sent> ahead = Optional.empty();
            for (int turn = 0; !stopped; turn++) {
                if (known.isDone() && ahead.isEmpty()) {
                    known = changes;
                    replicas = followedReplicas(false);
                }
                Sent sent = ahead.orElse(null);
                ahead = Optional.empty();
                if (sent == null) {
                    ReplicaFetch asked = fetchOf(replicas, turn);
                    if (awaitFlushes(asked)) {
                        continue;
                    }
                    if (asked.isEmpty()) {
                        await(known, waitMs(MAX_BACKOFF_MS));
                        continue;
                    }
                    sent = prepare(node, asked, waitMs).get();
                }
                Round round = receive(node, sent, known);
                waitMs = round.outcome() == Outcome.IDLE ? idleWaitMs : WAIT_MS;
                if (round.outcome() == Outcome.APPENDED) {
                    countRequest();
                    ahead = acknowledgeAfter(round.flushed(), fetchOf(replicas, turn + 1), known);
                }
                round.flushed().join();
                if (round.outcome() == Outcome.FAILED) {
                    await(known, pauseMs);
                    pauseMs = Math.min(MAX_BACKOFF_MS, 2 * pauseMs);
                    continue;
                }
                pauseMs = MIN_BACKOFF_MS;
                if (known.isDone()) {
                    // changes come in bursts, and a round over many partitions is expensive
                    LockSupport.parkNanos(
                            TimeUnit.MILLISECONDS.toNanos(sent.asked().size() / PARTITIONS_IN_MS));
                }
            }
        }

        private ReplicaFetch fetchOf(List<FollowerReplica> replicas, int turn) {
            return ReplicaFetch.with(node, followers, replicas, throttle.available(clock.nanos()), turn);
        }

        /**
         * Lets the thread that completes the flush send the next request, which is the acknowledgement. This thread sleeps until
         * the response. Returns empty if nothing was sent, because the partitions have changed or a flush has failed.
         */
        private Optional<Sent> acknowledgeAfter(
                CompletableFuture<Void> flushed, ReplicaFetch asked, CompletableFuture<?> known)
                throws InterruptedException {
            // prepared here, since all partitions wait for the journal's thread, which must not wait for the lock of
            // one
            Supplier<Sent> request = prepare(node, asked, WAIT_MS);
            BooleanSupplier isFlushed = asked.flushCheck();
            CompletableFuture<Optional<Sent>> next =
                    flushed.thenApply(_ -> known.isDone() || stopped || asked.isEmpty() || !isFlushed.getAsBoolean()
                            ? Optional.empty()
                            : Optional.of(request.get()));
            CompletableFuture<?> answered =
                    next.thenCompose(sent -> sent.map(Sent::call).orElse(NOT_SENT));
            await(CompletableFuture.anyOf(answered, known), WAIT_MS + 2 * TIMEOUT_MS);
            return next.join();
        }

        private void countRequest() {
            if (++requests < REQUESTS_UNDER_LOAD) {
                return;
            }
            long now = clock.nanos();
            long quietNanos = TimeUnit.MILLISECONDS.toNanos(QUIET_MS);
            if (now - countedSinceNanos < quietNanos) {
                boolean began = !isUnderLoad();
                loadedUntilNanos = now + quietNanos;
                if (began) {
                    changed();
                }
            }
            requests = 0;
            countedSinceNanos = now;
        }

        private boolean isUnderLoad() {
            return loadedUntilNanos - clock.nanos() > 0;
        }

        private void fetchQuiet() throws InterruptedException {
            CompletableFuture<@Nullable Void> never = new CompletableFuture<>();
            while (!stopped) {
                CompletableFuture<@Nullable Void> known = changes;
                List<FollowerReplica> more = followedReplicas(false);
                boolean many = more.size() > IDLE_SPLIT_PARTITIONS || isUnderLoad();
                if (many) {
                    long since = clock.nanos() - TimeUnit.MILLISECONDS.toNanos(QUIET_MS);
                    if (more.stream()
                                    .filter(replica -> replica.markIdleIfInactive(since))
                                    .count()
                            > 0) {
                        changed();
                    }
                }
                ReplicaFetch asked =
                        ReplicaFetch.with(node, followers, followedReplicas(true), ReplicaThrottle.UNLIMITED, 0);
                if (awaitFlushes(asked)) {
                    continue;
                }
                if (asked.isEmpty()) {
                    await(many ? never : known, many ? QUIET_MS : IDLE_SPLIT_CHECK_MS);
                    continue;
                }
                Round round = receive(node, prepare(node, asked, idleWaitMs).get(), never);
                round.flushed().join();
                if (round.outcome() == Outcome.FAILED) {
                    await(never, MAX_BACKOFF_MS);
                }
                if (asked.hasAppended()) {
                    changed();
                }
            }
        }

        private List<FollowerReplica> followedReplicas(boolean idle) {
            return followers.all().stream()
                    .filter(replica -> replica.leader() == node && replica.isIdle() == idle)
                    .toList();
        }
    }

    /** A request whose response the leader may hold back for {@code waitMs}. */
    private record Sent(ReplicaFetch asked, CompletableFuture<byte[]> call, int waitMs) {}

    /** @param flushed see {@link ReplicaFetch.Result} */
    private record Round(Outcome outcome, CompletableFuture<Void> flushed) {
        Round(Outcome outcome) {
            this(outcome, CompletableFuture.completedFuture(null));
        }
    }

    private enum Outcome {
        /** A pause should follow. */
        FAILED,
        APPENDED,
        CHANGED,
        /** No partition has new records, and all followers know the high watermark. */
        IDLE
    }

    private interface Fetching {
        void run() throws InterruptedException;
    }

    private static void await(CompletableFuture<?> future, int ms) throws InterruptedException {
        Timeouts.await(future, TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /**
     * Maximum pause or wait for new data, so that replicas held back by the throttle are fetched as soon as it allows.
     */
    private int waitMs(int otherwiseMs) {
        long waitMs = throttle.waitMs(clock.nanos());
        return waitMs == 0 ? otherwiseMs : Math.clamp(waitMs, 1, MAX_BACKOFF_MS);
    }

    /** Returns true if the request must be created again, because it would have acknowledged records that were not flushed. */
    private boolean awaitFlushes(ReplicaFetch asked) {
        Optional<CompletableFuture<Void>> flushes = asked.startFlushes(store);
        flushes.ifPresent(CompletableFuture::join);
        return flushes.isPresent();
    }

    /** Encodes the request. The result sends it, without waiting. */
    private Supplier<Sent> prepare(int leader, ReplicaFetch asked, int longestMs) {
        int waitMs = waitMs(longestMs);
        byte[] request = asked.request(incarnation, waitMs, store.hasFreeSpace());
        return () -> new Sent(asked, net.call(leader, Network.Call.REPLICA, request, waitMs + TIMEOUT_MS), waitMs);
    }

    /** Waits for the response and applies it, unless the partitions change first. */
    private Round receive(int leader, Sent sent, CompletableFuture<?> changed) throws InterruptedException {
        if (!sent.call().isDone()) {
            await(CompletableFuture.anyOf(sent.call(), changed), sent.waitMs() + 2 * TIMEOUT_MS);
        }
        if (!sent.call().isDone()) {
            return new Round(Outcome.CHANGED);
        }
        try {
            ReplicaFetch.Result taken = sent.asked().applyResponse(sent.call().join(), store);
            throttle.consume(taken.arrivedBytes(), clock.nanos());
            Outcome progress = sent.asked().hasAppended() ? Outcome.APPENDED : Outcome.CHANGED;
            return new Round(
                    !taken.succeeded() ? Outcome.FAILED : taken.idle() ? Outcome.IDLE : progress, taken.flushed());
        } catch (CompletionException e) {
            LOG.log(System.Logger.Level.DEBUG, "fetching from node {0} failed: {1}", leader, e.getMessage());
            return new Round(Outcome.FAILED);
        } catch (InvalidProtocolBufferException e) {
            LOG.log(System.Logger.Level.WARNING, "node " + leader + " sent an unreadable response", e);
            return new Round(Outcome.FAILED);
        }
    }
}
