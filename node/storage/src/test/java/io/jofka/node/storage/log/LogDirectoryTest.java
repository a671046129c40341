package io.jofka.node.storage.log;

import static io.jofka.node.storage.log.LogKit.SMALL;
import static io.jofka.node.storage.log.LogKit.append;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.hamcrest.Matcher;
import org.junit.jupiter.api.Test;

class LogDirectoryTest {
    private static final Path META = LogKit.ROOT.resolve("meta");
    private static final Path META_COPY = LogKit.ROOT.resolve("meta.copy");
    private final LogKit kit = new LogKit();

    private static LogDirectory open(Disk disk, String clusterId, StorageConfig config) {
        return LogDirectory.open(SimulatedContext.of(1, new SimulatedClock()), LogKit.ROOT, clusterId, disk, config);
    }

    private void assertRejected(String clusterId, Matcher<String> message) {
        try {
            open(kit.disk, clusterId, kit.config).close();
        } catch (StorageFailure failure) {
            assertThat(failure.scope(), is(StorageFailure.Scope.DIRECTORY));
            assertThat(failure.getMessage(), message);
            return;
        }
        throw new AssertionError("the directory was taken");
    }

    @Test
    void directoryInUseIsRefusedAndFreeAfterClose() {
        LogDirectory first = kit.open();
        assertRejected("cluster", containsString("lock is locked by another process"));
        Log log = LogKit.log(first, SMALL);
        append(log, 0, 1, "still works");
        first.close();
        kit.open().close();
    }

    @Test
    void logThatWasNotOpenedBetweenACrashAndACleanStopIsStillThere() {
        Log log = LogKit.log(kit.open(), SMALL);
        append(log, 0, 1, "kept");
        log.flush();
        kit.disk.kill();
        kit.open().close();
        try (LogDirectory next = kit.open()) {
            assertThat(LogKit.values(LogKit.log(next, SMALL)), equalTo(List.of("kept")));
        }
    }

    @Test
    void aLogThatAFailedDiskDoesNotRemoveIsClosed() {
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, SMALL);
        append(log, 0, 1, "kept");
        kit.disk.fail(SimulatedDisk.Operation.FORCE, "");
        assertThat("the force fails", fails(log::flush), is(true));
        assertThat("nothing is removed", fails(log::delete), is(true));
        assertThat(LogKit.values(LogKit.log(directory, SMALL)), equalTo(List.of("kept")));
    }

    private static boolean fails(Runnable work) {
        try {
            work.run();
            return false;
        } catch (StorageFailure e) {
            return true;
        }
    }

    @Test
    void directoryOfAnotherClusterIsRefusedUnchanged() {
        try (LogDirectory ours = kit.open()) {
            append(LogKit.log(ours, SMALL), 0, 1, "ours");
        }
        List<String> before = kit.disk.list(LogKit.ROOT);
        assertRejected("other", allOf(containsString("belongs to cluster cluster"), containsString("not to other")));
        assertThat(kit.disk.list(LogKit.ROOT), equalTo(before));
        try (LogDirectory ours = kit.open()) {
            assertThat("the mark of the clean stop is still there", ours.wasClean(), is(true));
            assertThat(LogKit.values(LogKit.log(ours, SMALL)), equalTo(List.of("ours")));
        }
    }

    @Test
    void directoryOfANewerFormatIsRefused() throws IOException {
        kit.open().close();
        writeMeta(3);
        assertRejected("cluster", allOf(containsString("has format 3"), containsString("supports formats up to 2")));
    }

    private void writeMeta(int format) throws IOException {
        byte[] cluster = {'c', 'l', 'u', 's', 't', 'e', 'r'};
        ByteBuffer content = ByteBuffer.allocate(4 + 16 + 4 + cluster.length);
        content.putInt(format).putLong(1).putLong(2).putInt(cluster.length).put(cluster);
        ChecksummedFile.replace(kit.disk, META, 0x4a464d45, 1, content.flip());
    }

    @Test
    void directoryWithTwoDamagedMetaFilesIsRefused() {
        kit.open().close();
        kit.disk.flipBit(META, 20, 3);
        kit.disk.flipBit(META_COPY, 20, 3);
        assertRejected("cluster", containsString("meta is damaged"));
    }

    @Test
    void eachMetaFileIsRestoredFromTheOther() throws IOException {
        LogDirectory first = kit.open();
        first.close();
        for (Path file : List.of(META, META_COPY)) {
            kit.disk.flipBit(file, 20, 3);
            assertRejected("other", containsString("belongs to cluster cluster"));
            kit.open().close();
            kit.disk.deleteIfExists(file);
            try (LogDirectory again = kit.open()) {
                assertThat(again.directoryId(), is(first.directoryId()));
            }
        }
        assertThat(kit.events, equalTo(Collections.nCopies(4, "log.repaired")));
    }

    @Test
    void directoryOfAnEarlierVersionGetsTheCopyOnceThereIsSpace() throws IOException {
        kit.disk.createDirectories(LogKit.ROOT);
        writeMeta(1);
        kit.disk.lock(LogKit.ROOT.resolve("lock")).close();
        kit.disk.limitFreeBytes(0);
        kit.open().close();
        kit.disk.limitFreeBytes(1 << 20);
        kit.open().close();
        assertThat(kit.events, equalTo(List.of()));
        kit.disk.deleteIfExists(META);
        assertThat(kit.open().directoryId(), is(new UUID(1, 2)));
    }

    @Test
    void logsWithoutAMetaFileAreNotTaken() throws IOException {
        try (LogDirectory ours = kit.open()) {
            append(LogKit.log(ours, SMALL), 0, 1, "whose");
        }
        kit.disk.deleteIfExists(META);
        kit.disk.deleteIfExists(META_COPY);
        assertRejected("cluster", containsString("contains logs but no file 'meta'"));
    }

    /** A disk whose segment files are forced only when the test says so; counts those forces. */
    private static final class SlowDisk {
        final SimulatedDisk disk = new SimulatedDisk();
        final CountDownLatch firstRuns = new CountDownLatch(1);
        final CountDownLatch mayEnd = new CountDownLatch(1);
        final AtomicInteger forces = new AtomicInteger();

        Disk port() {
            return (Disk) Proxy.newProxyInstance(
                    Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (self, method, arguments) -> {
                        Object result = call(disk, method, arguments);
                        return result instanceof DiskFile file
                                        && arguments[0].toString().endsWith(LogPaths.LOG)
                                ? slow(file)
                                : result;
                    });
        }

        private DiskFile slow(DiskFile file) {
            return (DiskFile) Proxy.newProxyInstance(
                    DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (self, method, arguments) -> {
                        if (method.getName().equals("force")) {
                            forces.incrementAndGet();
                            firstRuns.countDown();
                            assertThat("let go in time", mayEnd.await(20, TimeUnit.SECONDS));
                        }
                        return call(file, method, arguments);
                    });
        }

        private static Object call(Object target, java.lang.reflect.Method method, Object[] arguments)
                throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (java.lang.reflect.InvocationTargetException failure) {
                throw failure.getCause();
            }
        }
    }

    private static LogConfig oneSegment() {
        return new LogConfig(
                1 << 20,
                3_600_000,
                256,
                -1,
                -1,
                true,
                false,
                86_400_000,
                0,
                Long.MAX_VALUE,
                0.5,
                86_400_000,
                Optional.empty());
    }

    @Test
    void allThatWaitWhileAForceRunsShareTheNextOne() throws InterruptedException {
        SlowDisk slow = new SlowDisk();
        StorageConfig d = StorageConfig.simulated();
        StorageConfig config = new StorageConfig(
                d.maxOpenFiles(),
                d.indexCacheBytes(),
                2,
                d.checkpointMs(),
                d.flushMs(),
                d.inlineSnapshotBytes(),
                d.compactionMapBytes(),
                d.maxInflatedBytes(),
                64 << 10);
        try (LogDirectory directory = open(slow.port(), "cluster", config)) {
            Log log = LogKit.log(directory, oneSegment());
            append(log, 0, 1, "first");
            CompletableFuture<Long> first = directory.flushAsync(log);
            assertThat(slow.firstRuns.await(20, TimeUnit.SECONDS), is(true));
            List<CompletableFuture<Long>> waiters = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                append(log, 0, 1, "v" + i);
                waiters.add(directory.flushAsync(log));
            }
            assertThat("nobody is told before", waiters.stream().anyMatch(CompletableFuture::isDone), is(false));
            slow.mayEnd.countDown();
            assertThat(first.orTimeout(20, TimeUnit.SECONDS).join(), lessThan(201L));
            for (CompletableFuture<Long> waiter : waiters) {
                assertThat(waiter.orTimeout(20, TimeUnit.SECONDS).join(), is(201L));
            }
            assertThat("one for the first, one for all others", slow.forces.get(), is(2));
        }
    }
}
