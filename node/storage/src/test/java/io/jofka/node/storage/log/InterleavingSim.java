package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.Seeds;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The operations of {@link LogStress}, interleaved in a single thread and thus reproducible. During any disk operation
 * of one actor, another actor may run if no lock would block its thread. Segments are sealed late, and the disk may
 * fill up at any time. {@code -Dseed=} repeats one history, {@code -Dseeds=} runs more.
 */
class InterleavingSim {
    /** The power fails after retention has deleted unflushed records. */
    private static final long POWER_CUT_AFTER_RETENTION = 721;

    /** Retention deletes a segment on a disk that has no room for another file. */
    private static final long RETENTION_ON_A_FULL_DISK = 4142;

    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    @Test
    void noRecordIsLostWhenOperationsInterleave() {
        Seeds.of(300, POWER_CUT_AFTER_RETENTION, RETENTION_ON_A_FULL_DISK).forEach(InterleavingSim::run);
    }

    private static void run(long seed) {
        History history = new History(seed);
        try {
            history.run();
        } catch (RuntimeException | Error failure) {
            List<String> trace = history.trace;
            String last = String.join("\n  ", trace.subList(Math.max(0, trace.size() - 60), trace.size()));
            throw new AssertionError("the last steps:\n  " + last, failure);
        }
    }

    private static final class History {
        private final SplittableRandom random;
        private final LogKit kit = new LogKit();
        private final List<String> trace = new ArrayList<>();
        private final Deque<Runnable> background = new ArrayDeque<>();
        private final LogDirectory directory;
        private final LogStress actors;
        private final LogInternals internals;

        /** The actor whose operation is in progress. */
        private String actor = "";

        History(long seed) {
            random = new SplittableRandom(seed);
            directory = kit.open();
            directory.pool().setBackgroundExecutor(background::add);
            actors = new LogStress(directory, seed, () -> false);
            internals = actors.internals();
        }

        void run() {
            kit.disk.besides(this::interleave);
            int steps = random.nextInt(10, 150);
            for (int i = 0; i < steps; i++) {
                int dice = random.nextInt(100);
                if (dice < 60) {
                    step("owner", () -> actors.own(random));
                } else if (dice < 75) {
                    step("housekeeper", () -> actors.keepHouse(random));
                } else if (dice < 85) {
                    step("forcer", () -> actors.force(random));
                } else if (dice < 95) {
                    step("reader", () -> actors.read(random));
                } else if (dice < 98) {
                    sealOne();
                } else {
                    long free = random.nextInt(2_000);
                    trace.add("only " + free + " bytes free");
                    kit.disk.limitFreeBytes(free);
                }
                if (random.nextInt(10) == 0) {
                    kit.disk.heal();
                }
                checkFiles();
            }
            kit.disk.besides(null);
            kit.disk.heal();
            end();
        }

        private void end() {
            int dice = random.nextInt(3);
            trace.add(List.of("stopped", "killed", "power cut").get(dice));
            switch (dice) {
                case 0 -> directory.close();
                case 1 -> kit.disk.kill();
                default -> kit.disk.crash(random.nextLong());
            }
            Log found = LogKit.log(kit.open(), actors.config());
            trace.add("recovered " + found.recovery() + " " + found.segments());
            if (dice == 2) {
                actors.checkPromised(found);
            } else {
                actors.checkAllOf(found);
            }
        }

        private void checkFiles() {
            actors.checkFiles(name -> kit.disk.exists(LogKit.file(name)) ? kit.disk.size(LogKit.file(name)) : -1);
        }

        private void step(String who, Runnable work) {
            String before = actor;
            actor = who;
            trace.add((before.isEmpty() ? "" : "  during " + before + ": ") + who + ", end " + internals.endOffset());
            try {
                work.run();
            } catch (StorageFailure failure) {
                trace.add(who + ": " + failure.getMessage());
                assertThat(failure.getMessage(), failure.scope(), is(StorageFailure.Scope.FULL));
            } finally {
                actor = before;
            }
        }

        private void sealOne() {
            Runnable work = background.poll();
            if (work != null) {
                step("force thread", work);
            }
        }

        private void interleave() {
            if (actor.isEmpty() || random.nextInt(8) > 0) {
                return;
            }
            boolean files = internals.holdsForceLock();
            boolean list = Thread.holdsLock(internals);
            if (Thread.holdsLock(internals.aborted) || Thread.holdsLock(internals.snapshots) || isOpeningSegment()) {
                return;
            }
            String outer = actor;
            int dice = random.nextInt(10);
            try {
                if (dice < 3 && !list && !outer.equals("owner")) {
                    step("owner", () -> {
                        if (files) {
                            actors.append(random);
                        } else {
                            actors.own(random);
                        }
                    });
                } else if (dice < 6 && !list && !files && !outer.equals("housekeeper")) {
                    step("housekeeper", () -> actors.keepHouse(random));
                } else if (dice < 7 && !list && !files && !outer.equals("forcer")) {
                    step("forcer", () -> actors.force(random));
                } else if (dice < 8 && !list && !files) {
                    sealOne();
                } else if (dice >= 8) {
                    step("reader", () -> actors.read(random));
                }
            } catch (RetiredSegment waits) {
                trace.add("  a reader waits for the new list of segments");
            } catch (RuntimeException failure) {
                // the interrupted operation must not handle it as its own failure
                throw new AssertionError(failure);
            }
        }

        /** Whether the file of a segment is being opened, which blocks readers. */
        private boolean isOpeningSegment() {
            for (Segment segment : internals.segments()) {
                if (Thread.holdsLock(segment)) {
                    return true;
                }
            }
            return false;
        }
    }
}
