package io.jofka.node.storage.disk;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The local file system. Thread-safe. All operations complete even if their thread is interrupted, and preserve the
 * interrupt flag.
 */
public final class NioDisk implements Disk {
    /**
     * Lock files held by this process, by file key or path. The operating system releases a process's lock on a file as
     * soon as the process closes any descriptor of it, so a second owner must not even open the file.
     */
    private static final Set<Object> HELD_LOCKS = ConcurrentHashMap.newKeySet();

    private final GradualDeletion deletion;

    /** Frees the space of deleted files at once. */
    public NioDisk() {
        this(GradualDeletion.none());
    }

    NioDisk(GradualDeletion deletion) {
        this.deletion = deletion;
    }

    /**
     * A disk for large files that are only opened through it: frees their space gradually, so that deletions do not
     * delay flushes.
     */
    public static NioDisk forLogs() {
        return new NioDisk(GradualDeletion.withDefaults());
    }

    @Override
    public DiskFile open(Path file, boolean create) throws IOException {
        try {
            return new NioFile(file, create, deletion);
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    @Override
    public DiskFile openDirect(Path file) throws IOException {
        DiskFile buffered = open(file, true);
        DiskFile direct;
        try {
            if (BLOCK_BYTES % Files.getFileStore(file).getBlockSize() != 0) {
                return buffered;
            }
            // by name, since the compiler warns of every use of this class
            Object option = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            direct = new NioFile(file, false, deletion, (OpenOption) option);
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException unsupported) {
            return buffered;
        }
        buffered.close();
        return direct;
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                names.add(entry.getFileName().toString());
            }
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
        return names;
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        try {
            Files.createDirectories(directory);
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            deletion.remove(
                    to,
                    () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    @Override
    public void deleteIfExists(Path path) throws IOException {
        deletion.remove(path, () -> Files.deleteIfExists(path));
    }

    @Override
    public void deleteTree(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try {
            removeTree(directory);
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    private void removeTree(Path directory) throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                deletion.remove(file, () -> Files.deleteIfExists(file));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Override
    public void flushDirectory(Path directory) throws IOException {
        fsyncDirectory(directory);
    }

    /** Uses a channel that is not closed by an interrupt. */
    static void fsyncDirectory(Path directory) throws IOException {
        AsynchronousFileChannel channel;
        try {
            channel = AsynchronousFileChannel.open(directory, StandardOpenOption.READ);
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
        try (channel) {
            channel.force(true);
        }
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return sizeOf(directory, File::getUsableSpace);
    }

    @Override
    public long totalBytes(Path directory) throws IOException {
        return sizeOf(directory, File::getTotalSpace);
    }

    /** {@link Files#getFileStore} reads the list of all mounts at each call. */
    private static long sizeOf(Path directory, ToLongFunction<File> size) throws IOException {
        long bytes = size.applyAsLong(directory.toFile());
        if (bytes == 0 && !Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return bytes;
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        if (!Files.exists(file)) {
            createEmpty(file);
        }
        Object key = key(file);
        if (!HELD_LOCKS.add(key)) {
            throw new IOException(file + " is locked by this process");
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                throw new IOException(file + " is locked by another process");
            }
            return lockHandle(channel, key);
        } catch (OverlappingFileLockException foreign) {
            release(channel, key);
            throw new IOException(file + " is locked by this process", foreign);
        } catch (IOException failure) {
            release(channel, key);
            throw SystemErrors.translated(failure);
        }
    }

    private static void createEmpty(Path file) throws IOException {
        try {
            Files.createFile(file);
        } catch (FileAlreadyExistsException sameMoment) {
            // locking it shows who owns it
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    private static Object key(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? file.toRealPath() : key;
    }

    private static Closeable lockHandle(FileChannel channel, Object key) {
        AtomicBoolean released = new AtomicBoolean();
        return () -> {
            if (released.compareAndSet(false, true)) {
                release(channel, key);
            }
        };
    }

    private static void release(@Nullable FileChannel channel, Object key) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            HELD_LOCKS.remove(key);
        }
    }
}
