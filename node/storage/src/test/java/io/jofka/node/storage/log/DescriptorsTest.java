package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The process, or the cache of open files, is at its limit. */
class DescriptorsTest {
    private static final LogConfig TINY = new LogConfig(
            300, 3_600_000, 256, -1, -1, true, false, 86_400_000, 0, Long.MAX_VALUE, 0.5, 86_400_000, Optional.empty());

    private final LogKit kit = new LogKit();

    @Test
    void appendWithoutADescriptorIsRefusedAndWorksWhenThereIsOneAgain() {
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, TINY);
        LogKit.append(log, 0, 1, "a".repeat(200));
        kit.disk.limitOpenFiles(0);
        rejected(() -> LogKit.append(log, 0, 1, "b".repeat(200)));
        rejected(log::flush);
        assertThat(directory.offline().isPresent(), is(false));
        kit.disk.heal();
        LogKit.append(log, 0, 1, "c");
        assertThat(log.flush(), is(2L));
        kit.disk.crash(1);
        assertThat(LogKit.values(LogKit.log(kit.open(), TINY)), contains("a".repeat(200), "c"));
    }

    @Test
    void forceWithoutADescriptorLeavesNothingOutLater() {
        for (int seed = 0; seed < 20; seed++) {
            LogKit own = new LogKit();
            Log log = LogKit.log(own.open(), TINY);
            LogKit.append(log, 0, 1, "a");
            own.disk.limitOpenFiles(0);
            rejected(log::flush);
            own.disk.heal();
            assertThat(log.flush(), is(1L));
            own.disk.limitOpenFiles(0);
            rejected(() -> log.advanceStart(1));
            own.disk.heal();
            own.disk.crash(seed);
            assertThat(LogKit.values(LogKit.log(own.open(), TINY)), contains("a"));
        }
    }

    @Test
    void idleSegmentFilesAreClosedForWhatNeedsADescriptor() {
        LogDirectory directory = kit.open();
        List<Log> logs = logs(directory, 20);
        kit.disk.limitOpenFiles(kit.disk.openFiles());
        for (Log log : logs) {
            for (int i = 0; i < 5; i++) {
                LogKit.append(log, 0, 1, "x".repeat(200));
            }
            assertThat(log.flush(), is(6L));
        }
        assertThat(directory.offline().isPresent(), is(false));
    }

    @Test
    void forceWaitsForADescriptorOnTheForceThreads() throws Exception {
        kit.config = withThreads(2);
        try (LogDirectory directory = kit.open()) {
            Log log = LogKit.log(directory, TINY);
            LogKit.append(log, 0, 1, "a");
            kit.disk.limitOpenFiles(0);
            CompletableFuture<Long> forced = directory.flushAsync(log);
            assertThat(
                    forced.copy()
                            .completeOnTimeout(-1L, 300, TimeUnit.MILLISECONDS)
                            .get(),
                    is(-1L));
            CompletableFuture<Long> next = directory.flushAsync(log);
            kit.disk.heal();
            assertThat(forced.get(20, TimeUnit.SECONDS), is(1L));
            assertThat(next.get(20, TimeUnit.SECONDS), is(1L));
        }
    }

    /** More logs than files may be open: each append opens a file, and another written one has to go. */
    @Test
    void appendNeverForcesTheFileOfAnotherLog() {
        kit.config = withThreads(1);
        try (LogDirectory directory = kit.open()) {
            logs(directory, 16);
            kit.disk.failForcesOf(Thread.currentThread());
            for (Log log : logs(directory, 10)) {
                LogKit.append(log, 0, 1, "y");
            }
            assertThat(directory.offline().map(Throwable::toString).orElse("online"), is("online"));
            kit.disk.heal();
        }
        assertThat(kit.disk.openFiles(), is(0));
    }

    private static void rejected(Runnable change) {
        try {
            change.run();
            throw new AssertionError("done without a descriptor");
        } catch (StorageFailure failure) {
            assertThat(failure.scope(), is(StorageFailure.Scope.FULL));
        }
    }

    private static List<Log> logs(LogDirectory directory, int count) {
        List<Log> logs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Log log = directory.createLog(new TopicPartition(new UUID(count, i), 0), TINY);
            LogKit.append(log, 0, 1, "x");
            logs.add(log);
        }
        return logs;
    }

    private static StorageConfig withThreads(int threads) {
        StorageConfig d = StorageConfig.simulated();
        return new StorageConfig(
                16,
                d.indexCacheBytes(),
                threads,
                d.checkpointMs(),
                d.flushMs(),
                d.inlineSnapshotBytes(),
                d.compactionMapBytes(),
                d.maxInflatedBytes(),
                64 << 10);
    }
}
