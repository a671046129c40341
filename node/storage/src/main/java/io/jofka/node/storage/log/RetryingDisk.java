package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.common.TooManyOpenFilesException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A disk that repeats an operation after it has removed the cause of its failure: it closes cached segment files if the
 * process has no file descriptors left, and creates the folder of an open log again if that has been deleted. As
 * thread-safe as the underlying disk.
 *
 * @param spare closes some files; returns false if there are none to close
 */
record RetryingDisk(Disk inner, BooleanSupplier spare) implements Disk {
    private static final System.Logger LOG = System.getLogger(RetryingDisk.class.getName());

    @FunctionalInterface
    private interface Operation<T> {
        T run() throws IOException;
    }

    /** An operation that failed for lack of a file descriptor has changed nothing and can be repeated. */
    private <T> T retryIfOutOfDescriptors(Operation<T> operation) throws IOException {
        while (true) {
            try {
                return operation.run();
            } catch (TooManyOpenFilesException none) {
                if (!spare.getAsBoolean()) {
                    throw none;
                }
            }
        }
    }

    private void runWithRetry(Step step) throws IOException {
        retryIfOutOfDescriptors(() -> {
            step.run();
            return true;
        });
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    @Override
    public DiskFile open(Path file, boolean create) throws IOException {
        return create
                ? retryIfDirectoryMissing(file.getParent(), () -> inner.open(file, true))
                : retryIfOutOfDescriptors(() -> inner.open(file, false));
    }

    @Override
    public DiskFile openDirect(Path file) throws IOException {
        return retryIfOutOfDescriptors(() -> inner.openDirect(file));
    }

    /** Recreates a deleted log directory and retries, unless {@code meta} is gone too: the disk may be unmounted. */
    private <T> T retryIfDirectoryMissing(@Nullable Path folder, Operation<T> operation) throws IOException {
        try {
            return retryIfOutOfDescriptors(operation);
        } catch (NoSuchFileException absent) {
            Path root = folder == null ? null : folder.getParent();
            if (folder == null
                    || root == null
                    || DirectoryInventory.partitionOf(folder.getFileName().toString())
                            .isEmpty()
                    || !inner.exists(root.resolve(DirectoryMeta.FILE))) {
                throw absent;
            }
            LOG.log(System.Logger.Level.WARNING, "The folder {0} has disappeared and is created again", folder);
            inner.createDirectories(folder);
            runWithRetry(() -> inner.flushDirectory(root));
            return retryIfOutOfDescriptors(operation);
        }
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return inner.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return retryIfDirectoryMissing(directory, () -> inner.list(directory));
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
        runWithRetry(() -> inner.deleteTree(directory));
    }

    @Override
    public void flushDirectory(Path directory) throws IOException {
        retryIfDirectoryMissing(directory, () -> {
            inner.flushDirectory(directory);
            return true;
        });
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
    public long modifiedMs(Path file) throws IOException {
        return inner.modifiedMs(file);
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        return retryIfOutOfDescriptors(() -> inner.lock(file));
    }
}
