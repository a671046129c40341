package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.SystemClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.disk.NioDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real threads at one log, as long as {@code -Dstress.seconds=} says, 2 without it. What goes wrong depends on the moment,
 * so a failure names the round but need not come back with it.
 */
class LogStressTest {
    private static final StorageConfig CONFIG =
            new StorageConfig(16, 64 << 10, 1, 0, 30_000, 1 << 10, 1 << 20, 64L << 20, 64 << 10);
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    private interface Round {
        void run(long seed) throws IOException, InterruptedException;
    }

    private static void repeat(Round round) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("stress.seconds", 2));
        SplittableRandom seeds = new SplittableRandom();
        for (int rounds = 1; rounds == 1 || System.nanoTime() < end; rounds++) {
            long seed = seeds.nextLong();
            try {
                round.run(seed);
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                throw new AssertionError("round " + rounds + " with seed " + seed, failure);
            }
        }
    }

    private static LogDirectory open(Disk disk, Path root) {
        return LogDirectory.open(SimulatedContext.of(1, new SystemClock()), root, "cluster", disk, CONFIG);
    }

    @Test
    void filesOnADiskHoldWhatWasWrittenAfterAKillAndAfterAStop(@TempDir Path folder) {
        repeat(seed -> {
            Path root = folder.resolve(Long.toHexString(seed));
            Path killed = folder.resolve("killed");
            LogDirectory directory = open(new NioDisk(), root);
            LogStress stress = new LogStress(directory, seed, () -> false);
            stress.run(500);
            stress.checkFiles(name -> size(root.resolve(LogKit.PARTITION.toString(), name)));
            copy(root, killed);
            try (LogDirectory found = open(new NioDisk(), killed)) {
                stress.checkAllOf(LogKit.log(found, stress.config()));
            }
            directory.close();
            try (LogDirectory found = open(new NioDisk(), root)) {
                stress.checkAllOf(LogKit.log(found, stress.config()));
            }
            new NioDisk().deleteTree(killed);
            new NioDisk().deleteTree(root);
        });
    }

    @Test
    void whatWasForcedSurvivesAPowerCut() {
        repeat(seed -> {
            SimulatedDisk disk = new SimulatedDisk();
            LogDirectory directory = open(disk, LogKit.ROOT);
            LogStress stress = new LogStress(directory, seed, disk::isDark);
            disk.dieAt(new SplittableRandom(seed).nextLong(1, 3_000));
            stress.run(Integer.MAX_VALUE);
            try {
                directory.close();
            } catch (StorageFailure cut) {
                // only its threads have to end
            }
            disk.crash(seed);
            try (LogDirectory found = open(disk, LogKit.ROOT)) {
                stress.checkPromised(LogKit.log(found, stress.config()));
            }
        });
    }

    private static long size(Path file) {
        try {
            return Files.exists(file) ? Files.size(file) : -1;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }
}
