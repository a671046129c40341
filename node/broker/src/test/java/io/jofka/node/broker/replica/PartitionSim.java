package io.jofka.node.broker.replica;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.replica.SimPartition.Planted;
import io.jofka.node.sim.PowerCut;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random clients, faults and restarts on one partition, reproducible from a seed: {@code -Dseed=} runs one seed, {@code
 * -Dseeds=} sets their number. After every step, {@link SimHistory} compares the offsets and all readable records with
 * the responses that clients received.
 */
class PartitionSim {
    private static final int STEPS = 90;
    private static final long DEADLINE_NANOS = 30_000_000_000L;

    /** Logger of the expected disk failures. Referenced here, since the logging framework holds loggers only weakly. */
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    /** Rare paths that the pinned seeds must cover. */
    private enum Covered {
        CLEAN_STOP,
        KILL,
        POWER_CUT,
        POWER_CUT_INSIDE_AN_OPERATION,
        STORAGE_FAILED,
        DISK_FULL
    }

    @Test
    void promisesHoldUnderFaults() {
        Seeds.of(1_000).forEach(seed -> run(seed, Planted.NOTHING));
    }

    @Test
    void rarePathsAreReached() {
        PinnedSeeds.assertReach(EnumSet.allOf(Covered.class), seed -> run(seed, Planted.NOTHING), 5, 6);
    }

    @ParameterizedTest
    @EnumSource(value = Planted.class, mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void plantedFaultIsFound(Planted planted) {
        long pinned = switch (planted) {
            case ACK_BEFORE_FORCE -> 2;
            case READ_ABOVE_HIGH_WATERMARK -> 4;
            default -> 1;
        };
        PinnedSeeds.assertFinds(planted, "", seed -> run(seed, planted), pinned);
    }

    private static Set<Covered> run(long seed, Planted planted) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean forced = planted != Planted.NOTHING || random.nextInt(3) > 0;
        SimPartition partition = new SimPartition(random.split(), forced, planted);
        List<SimProducer> producers = new ArrayList<>();
        int count = 1 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            int kind = random.nextInt(4);
            producers.add(new SimProducer(random.split(), partition.history, i + 1, kind > 0, kind == 3, !forced));
        }
        Set<Covered> covered = EnumSet.noneOf(Covered.class);
        new Run(random, partition, producers, covered).steps();
        return covered;
    }

    /** One seed. */
    private record Run(
            SplittableRandom random, SimPartition partition, List<SimProducer> producers, Set<Covered> covered) {
        void steps() {
            start();
            for (int i = 0; i < STEPS; i++) {
                try {
                    step();
                    partition.verify();
                } catch (PowerCut cut) {
                    covered.add(Covered.POWER_CUT_INSIDE_AN_OPERATION);
                    crash();
                }
                if (partition.hasFailed()) {
                    covered.add(Covered.STORAGE_FAILED);
                    producers.forEach(SimProducer::resolve);
                    kill();
                }
            }
            // repairs the disk: after one more power cut, all acknowledged records must exist
            crash();
            partition.verify();
        }

        private void step() {
            int dice = random.nextInt(100);
            if (dice < 60) {
                SimProducer producer = producers.get(random.nextInt(producers.size()));
                producer.act(partition.leader(), partition.clock.wallMs(), partition.clock.nanos() + DEADLINE_NANOS);
            } else if (dice < 78) {
                partition.runFlush();
            } else if (dice < 82) {
                partition.clock.advanceMs(random.nextInt(2_000));
                partition.leader().step(new io.jofka.node.partition.LeaderEvent.TimePassed<>(partition.clock.nanos()));
            } else if (dice < 85) {
                partition.leader().checkpoint();
            } else if (dice < 87) {
                partition.deleteRecords();
            } else if (dice < 89) {
                partition.retention();
            } else if (dice < 90) {
                partition.raiseEpoch();
            } else {
                fault(dice);
            }
        }

        private void fault(int dice) {
            switch (dice) {
                case 90, 91 -> {
                    covered.add(Covered.CLEAN_STOP);
                    partition.stop();
                    producers.forEach(SimProducer::disconnected);
                    start();
                }
                case 92, 93 -> {
                    covered.add(Covered.KILL);
                    kill();
                }
                case 94 -> crash();
                case 95 -> partition.disk.cutPowerAt(1 + random.nextInt(12));
                case 96 -> partition.failRandomOperation();
                case 97 -> {
                    covered.add(Covered.DISK_FULL);
                    partition.disk.limitFreeBytes(random.nextInt(300));
                }
                default -> partition.disk.heal();
            }
        }

        private void kill() {
            partition.kill();
            producers.forEach(SimProducer::disconnected);
            start();
        }

        private void crash() {
            covered.add(Covered.POWER_CUT);
            producers.forEach(SimProducer::resolve);
            partition.cutPower();
            producers.forEach(SimProducer::disconnected);
            start();
        }

        /** Retries until the partition is open: a start may fail because of a full disk or another power cut. */
        private void start() {
            for (int tries = 0; ; tries++) {
                SimHistory.check(tries < 20, "the partition no longer starts: %s", partition.lastFailure());
                try {
                    partition.start();
                    if (!partition.hasFailed()) {
                        break;
                    }
                    partition.kill();
                } catch (PowerCut | StorageFailure e) {
                    partition.startFailed(e);
                }
            }
            if (!partition.forced) {
                partition.history.mayHaveLost(partition.logEnd());
                producers.forEach(SimProducer::transactionMayBeLost);
            }
        }
    }
}
