package io.jofka.node.backup.sim;

import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.SimulatedStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Time, chance and the bucket. Backups and restores block, so everything else happens within their calls to ports. */
final class BackupWorld {
    private record Timer(long atMs, long number, Runnable action) {}

    final Random random;
    final BackupBug bug;
    final SimulatedClock clock = new SimulatedClock();
    final SimulatedStore store = new SimulatedStore(call -> {
        pause(SimulatedStore.S3_LATENCY_MS);
        interleave();
        call.run();
    });
    final List<Runnable> actors = new ArrayList<>();
    final List<LeasedStore> leases = new ArrayList<>();
    final Set<String> reached = new TreeSet<>();
    int faultsPerMille;
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::atMs).thenComparingLong(Timer::number));
    private long timerCount;
    private boolean isActing;
    private Runnable duringCalls = () -> {};

    BackupWorld(long seed, BackupBug bug) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.bug = bug;
        store.setPage(oneIn(4) ? SimulatedStore.SMALL_PAGE : SimulatedStore.S3_PAGE);
        // a node without its lease would wait for another thread
        Predicate<SimulatedStore.Call> fails =
                call -> Stream.of("/cluster/", "/marker-", "/probe-").noneMatch(call.key()::contains)
                        && !call.key().isEmpty()
                        && fails();
        store.fail(fails);
        store.failAfterEffect(fails);
    }

    boolean fails() {
        return random.nextInt(1_000) < faultsPerMille;
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void after(int ms, Runnable action) {
        timers.add(new Timer(clock.wallMs() + ms, timerCount++, action));
    }

    /** Lets others act while a call is on its way. Rarely, the caller stalls beyond its hold or its pin. */
    void interleave() {
        act(random.nextInt(4));
        if (fails() && oneIn(4)) {
            pause(oneIn(4) ? 130_000 : 300);
            act(20);
        }
        if (!isActing) {
            Runnable other = duringCalls;
            whileCalling(() -> {}, other);
        }
    }

    /** Runs some work, and during each of its calls another thing that may block. */
    void whileCalling(Runnable other, Runnable work) {
        Runnable before = duringCalls;
        duringCalls = other;
        try {
            work.run();
        } finally {
            duringCalls = before;
        }
    }

    void act(int steps) {
        alone(() -> {
            for (int i = 0; i < steps; i++) {
                advance(1);
                if (!actors.isEmpty()) {
                    any(actors).run();
                }
            }
        });
    }

    void pause(int ms) {
        alone(() -> {
            for (int left = ms; left > 0; left -= BackupSite.LEASE_PERIOD_MS) {
                advance(Math.min(left, BackupSite.LEASE_PERIOD_MS));
            }
        });
    }

    private void advance(int ms) {
        clock.advanceMs(ms);
        leases.forEach(LeasedStore::check);
        while (!timers.isEmpty() && timers.element().atMs() <= clock.wallMs()) {
            timers.remove().action().run();
        }
    }

    /** Does nothing if it is called by an actor. */
    void alone(Runnable work) {
        if (!isActing) {
            isActing = true;
            try {
                work.run();
            } catch (RuntimeException e) {
                // the store would take it for its own failure
                throw new AssertionError("an actor has failed", e);
            } finally {
                isActing = false;
            }
        }
    }
}
