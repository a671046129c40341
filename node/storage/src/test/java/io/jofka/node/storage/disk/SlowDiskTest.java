package io.jofka.node.storage.disk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SlowDiskTest {
    private final AtomicInteger delayMs = new AtomicInteger();
    private final SlowDisk disk = new SlowDisk(new SimulatedDisk(), delayMs::get);

    private interface Step {
        void run() throws IOException;
    }

    private static long tookMs(Step step) throws IOException {
        long began = System.nanoTime();
        step.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    @Test
    void writesAndForcesTakeLongerAndDoTheirWork() throws IOException {
        disk.createDirectories(Path.of("/d"));
        try (DiskFile file = disk.open(Path.of("/d/f"), true)) {
            delayMs.set(60);
            ByteBuffer[] bytes = {ByteBuffer.wrap(new byte[] {1, 2, 3})};
            assertThat(tookMs(() -> file.write(bytes, 0)), greaterThanOrEqualTo(60L));
            assertThat(tookMs(file::force), greaterThanOrEqualTo(60L));
            assertThat(tookMs(() -> disk.flushDirectory(Path.of("/d"))), greaterThanOrEqualTo(60L));
            assertThat(file.sizeBytes(), is(3L));
            Thread.currentThread().interrupt();
            assertThat("also for who is interrupted", tookMs(file::force), greaterThanOrEqualTo(60L));
            assertThat(Thread.interrupted(), is(true));
        }
    }
}
