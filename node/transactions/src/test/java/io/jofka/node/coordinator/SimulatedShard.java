package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.transactions.coordinator.VirtualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The coordinators of one shard, one after another. When it moves, what is not committed may remain in the log or not,
 * and the former coordinator answers for some more time.
 */
public final class SimulatedShard<Q, R> {
    private static final int TICK_MS = 50;

    private record Append<R>(List<R> records, CompletableFuture<ProduceOutcome> outcome) {}

    private final ShardKind<Q, R> kind;
    private final ClusterTopics topics;
    private final VirtualTime time;
    private final Random random;
    private final CoordinatorMetrics metrics = new CoordinatorMetrics(new SimpleMeterRegistry(), "test", "topic");
    private final List<R> committed = new ArrayList<>();
    private int epoch;
    private Leadership leadership;
    /** Answers until it notices that it is over. */
    private Leadership former;

    public SimulatedShard(ShardKind<Q, R> kind, ClusterTopics topics, VirtualTime time, Random random) {
        this.kind = kind;
        this.topics = topics;
        this.time = time;
        this.random = random;
        this.leadership = new Leadership();
        this.former = leadership;
        time.every(TICK_MS, () -> {
            leadership.elapsed();
            if (former != leadership) {
                former.elapsed();
            }
        });
    }

    public int epoch() {
        return epoch;
    }

    private final class Leadership implements ShardLog<R> {
        private final int number = ++epoch;
        private final Deque<Append<R>> appending = new ArrayDeque<>();
        private boolean over;
        private final LoadedShard<Q, R> loaded;

        Leadership() {
            ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> machine = kind.machine();
            committed.forEach(machine::replay);
            this.loaded = new LoadedShard<>(kind, machine, this, topics, time.clock, metrics, this::later);
            time.after(0, this::flush);
        }

        private void later(Runnable work) {
            time.after(0, () -> {
                if (!over) {
                    work.run();
                    flush();
                }
            });
        }

        void flush() {
            if (!over) {
                loaded.flush();
            }
        }

        void elapsed() {
            if (!over) {
                loaded.elapsed();
                loaded.flush();
            }
        }

        CompletableFuture<Outcome<?>> ask(Q request) {
            PendingRequest<Q> pending = new PendingRequest<>(request, new CompletableFuture<>());
            if (over || (this != leadership && kind.mustBeCurrent(request))) {
                pending.reject(Fault.NOT_COORDINATOR, "over");
            } else {
                loaded.decide(pending);
                loaded.flush();
            }
            return pending.response();
        }

        @Override
        public boolean isOver() {
            return over;
        }

        @Override
        public int epoch() {
            return number;
        }

        @Override
        public boolean replay(Consumer<R> into, Runnable lost, Runnable heldUp) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<ProduceOutcome> append(List<List<R>> decisions, long nowMs) {
            Append<R> append =
                    new Append<>(decisions.stream().flatMap(List::stream).toList(), new CompletableFuture<>());
            if (this == leadership) {
                appending.add(append);
                time.after(1 + random.nextInt(10), this::commit);
            }
            return append.outcome();
        }

        private void commit() {
            if (this == leadership && !appending.isEmpty()) {
                Append<R> first = appending.remove();
                committed.addAll(first.records());
                first.outcome().complete(new ProduceOutcome.Appended(0, 0, -1, 0, false));
            }
        }

        void end() {
            over = true;
            loaded.resign();
        }
    }

    /** Another node leads the shard. */
    public void move() {
        Leadership before = leadership;
        for (int kept = random.nextInt(before.appending.size() + 1); kept > 0; kept--) {
            committed.addAll(before.appending.remove().records());
        }
        if (former != before) {
            former.end();
        }
        former = before;
        leadership = new Leadership();
        time.after(random.nextInt(300), () -> {
            if (!before.over) {
                before.end();
            }
        });
    }

    /** @param outdated whether the caller may not know the newest coordinator */
    public CompletableFuture<Outcome<?>> ask(Q request, boolean outdated) {
        return (outdated ? former : leadership).ask(request);
    }
}
