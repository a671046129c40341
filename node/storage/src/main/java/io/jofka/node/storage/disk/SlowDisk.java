package io.jofka.node.storage.disk;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * A disk with an adjustable delay for writes and flushes; reads are not delayed. As thread-safe as the underlying disk.
 */
public final class SlowDisk implements Disk {
    private final Disk inner;
    private final IntSupplier delayMs;

    /** @param delayMs the current delay in ms; 0 for none */
    public SlowDisk(Disk inner, IntSupplier delayMs) {
        this.inner = inner;
        this.delayMs = delayMs;
    }

    /** Waits the whole delay even if interrupted, as with a real disk. */
    private void delay() {
        int extraMs = delayMs.getAsInt();
        if (extraMs > 0) {
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(extraMs);
            boolean interrupted = false;
            for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
                LockSupport.parkNanos(left);
                interrupted |= Thread.interrupted();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public DiskFile open(Path file, boolean create) throws IOException {
        return new SlowFile(inner.open(file, create));
    }

    @Override
    public DiskFile openDirect(Path file) throws IOException {
        return new SlowFile(inner.openDirect(file));
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return inner.exists(path);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return inner.modifiedMs(file);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return inner.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        inner.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        inner.rename(from, to);
    }

    @Override
    public void deleteIfExists(Path path) throws IOException {
        inner.deleteIfExists(path);
    }

    @Override
    public void deleteTree(Path directory) throws IOException {
        inner.deleteTree(directory);
    }

    @Override
    public void flushDirectory(Path directory) throws IOException {
        delay();
        inner.flushDirectory(directory);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return inner.usableBytes(directory);
    }

    @Override
    public long totalBytes(Path directory) throws IOException {
        return inner.totalBytes(directory);
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        return inner.lock(file);
    }

    private final class SlowFile implements DiskFile {
        private final DiskFile file;

        SlowFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public long sizeBytes() throws IOException {
            return file.sizeBytes();
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            delay();
            file.write(sources, position);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return file.transferTo(position, count, target);
        }

        @Override
        public void force() throws IOException {
            delay();
            file.force();
        }

        @Override
        public boolean isReplaced() throws IOException {
            return file.isReplaced();
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            file.truncate(sizeBytes);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
