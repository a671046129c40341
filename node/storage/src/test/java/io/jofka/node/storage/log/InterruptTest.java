package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.disk.NioDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads are interrupted while they work on real files: the work is done, the flag stays, nothing goes offline. */
class InterruptTest {
    private static final LogConfig COMPACTED = new LogConfig(
            2_000, 3_600_000, 256, 1_000, -1, false, true, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());
    private static final LogConfig DELETED = new LogConfig(
            2_000, 3_600_000, 256, 1_000, -1, true, false, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());

    @TempDir
    private Path folder;

    private interface Step {
        void run() throws IOException;
    }

    @AfterEach
    void clearFlag() {
        var _ = Thread.interrupted();
    }

    @Test
    void everyOperationOfTheDiskWorksInAnInterruptedThread() throws IOException {
        Disk disk = new NioDisk();
        Path parent = folder.resolve("d");
        Path path = parent.resolve("f");
        interrupted("createDirectories", () -> disk.createDirectories(parent));
        interrupted("open", () -> disk.open(path, true).close());
        try (DiskFile file = disk.open(path, false)) {
            ByteBuffer[] sources = {ByteBuffer.wrap(new byte[9]), ByteBuffer.wrap(new byte[] {7})};
            interrupted("write", () -> file.write(sources, 0));
            interrupted("read", () -> assertThat(file.read(ByteBuffer.allocate(20), 0), is(10)));
            interrupted("force", file::force);
            interrupted("size", () -> assertThat(file.sizeBytes(), is(10L)));
            interrupted("truncate", () -> file.truncate(5));
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            interrupted("transferTo", () -> file.transferTo(0, 5, Channels.newChannel(sent)));
            assertThat(sent.size(), is(5));
        }
        interrupted("flushDirectory", () -> disk.flushDirectory(parent));
        interrupted("list", () -> assertThat(disk.list(parent).size(), is(1)));
        interrupted("lock", () -> disk.lock(folder.resolve("lock")).close());
        interrupted("rename", () -> disk.rename(path, folder.resolve("d/g")));
        interrupted("usableBytes", () -> disk.usableBytes(folder));
        interrupted("deleteIfExists", () -> disk.deleteIfExists(folder.resolve("d/g")));
        interrupted("deleteTree", () -> disk.deleteTree(folder.resolve("d")));
    }

    private static void interrupted(String what, Step step) throws IOException {
        Thread.currentThread().interrupt();
        step.run();
        assertThat("the flag after " + what, Thread.interrupted(), is(true));
    }

    /** Whoever is interrupted closes the channel for all; the forces of others must neither fail nor be repeated. */
    @Test
    void interruptsInsideOperationsHurtNeitherTheInterruptedNorOthers() throws Exception {
        Disk disk = new NioDisk();
        AtomicBoolean over = new AtomicBoolean();
        try (DiskFile file = disk.open(folder.resolve("f"), true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(new byte[100_000])}, 0);
            Map<Thread, Throwable> failures = new ConcurrentHashMap<>();
            Map<String, Step> steps = new LinkedHashMap<>();
            steps.put("read", () -> assertThat(file.read(ByteBuffer.allocate(100_000), 0), is(100_000)));
            steps.put("force", file::force);
            steps.put("directory", () -> disk.flushDirectory(folder));
            steps.put("write", () -> file.write(new ByteBuffer[] {ByteBuffer.wrap(new byte[50_000])}, 0));
            Thread[] threads = steps.values().stream()
                    .map(step -> Thread.ofPlatform().start(() -> {
                        try {
                            while (!over.get()) {
                                step.run();
                                var _ = Thread.interrupted();
                            }
                        } catch (IOException | RuntimeException | AssertionError e) {
                            failures.put(Thread.currentThread(), e);
                        }
                    }))
                    .toArray(Thread[]::new);
            for (int i = 0; i < 20_000; i++) {
                threads[i % threads.length].interrupt();
            }
            over.set(true);
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(failures.toString(), failures.isEmpty(), is(true));
        }
    }

    @Test
    void everyChangeOfALogWorksInAnInterruptedThread() {
        Map<String, Consumer<Log>> changes = new LinkedHashMap<>();
        changes.put("append", log -> LogKit.append(log, LogKit.keyed(100, 1, "k", "v")));
        changes.put("force", Log::flush);
        changes.put("advanceStart", log -> log.advanceStart(5));
        changes.put("truncateTo", log -> log.truncateTo(50));
        changes.put("applyRetention", log -> log.applyRetention(Long.MAX_VALUE, 100));
        changes.put("compact", log -> log.compact(10_000, 100));
        changes.put("close", Log::close);
        changes.put("delete", Log::delete);
        changes.forEach((what, change) -> {
            LogDirectory directory = open(folder.resolve(what));
            Log log = LogKit.log(directory, what.equals("compact") ? COMPACTED : DELETED);
            for (int i = 0; i < 100; i++) {
                LogKit.append(log, LogKit.keyed(i, i, "k" + i % 7, "v" + i));
            }
            Thread.currentThread().interrupt();
            change.accept(log);
            assertThat("the flag after " + what, Thread.interrupted(), is(true));
            assertThat("offline after " + what, directory.offline().isPresent(), is(false));
            directory.close();
        });
    }

    private static LogDirectory open(Path root) {
        return LogDirectory.open(
                SimulatedContext.of(1, new SimulatedClock()), root, "cluster", new NioDisk(), StorageConfig.defaults());
    }
}
