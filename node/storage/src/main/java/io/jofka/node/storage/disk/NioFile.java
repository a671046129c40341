package io.jofka.node.storage.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file in the local file system. Writes: one thread at a time; reads and force: any thread.
 *
 * <p>If a thread is interrupted during an operation, its channel closes, for every user of the file. Since an interrupt
 * must not take a partition offline, the channel is reopened and the idempotent operation is repeated; the interrupt
 * flag is restored afterwards. A force cannot be repeated, because the operating system reports a failed write only
 * once. A file that is written therefore has a second channel for forces, of a type that interrupts do not close,
 * opened before the first write.
 */
final class NioFile implements DiskFile {
    private static final Set<OpenOption> READ_WRITE = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);

    private final Path path;
    private final Set<OpenOption> options;

    /** Identity of the file, since the path may refer to another file when it is reopened. */
    private final @Nullable Object identity;

    private final GradualDeletion deletion;
    private volatile FileChannel channel;
    private volatile @Nullable AsynchronousFileChannel flushChannel;

    @GuardedBy("this")
    private boolean closed;

    /** @param deletion is told when this file is opened and closed */
    NioFile(Path path, boolean create, GradualDeletion deletion, OpenOption... more) throws IOException {
        this.path = path;
        this.deletion = deletion;
        this.options = more.length == 0 ? READ_WRITE : with(READ_WRITE, more);
        this.channel = FileChannel.open(path, create ? with(options, StandardOpenOption.CREATE) : options);
        this.identity = identity(path);
        if (identity != null) {
            deletion.opened(identity);
        }
    }

    private static Set<OpenOption> with(Set<OpenOption> some, OpenOption... more) {
        Set<OpenOption> all = new HashSet<>(some);
        Collections.addAll(all, more);
        return all;
    }

    /** Null if there is no such file. */
    static @Nullable Object identity(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException deleted) {
            return null;
        }
    }

    @Override
    public boolean isReplaced() throws IOException {
        Object current = identity(path);
        return current != null && !current.equals(identity);
    }

    @Override
    public long sizeBytes() throws IOException {
        return runUninterruptibly(FileChannel::size);
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        int[] starts = new int[sources.length];
        for (int i = 0; i < sources.length; i++) {
            starts[i] = sources[i].position();
        }
        try {
            flushChannel();
            runUninterruptibly(open -> {
                for (int i = 0; i < sources.length; i++) {
                    sources[i].position(starts[i]);
                }
                return writeAll(open, sources, position);
            });
        } catch (IOException failure) {
            throw SystemErrors.translated(failure);
        }
    }

    private static long writeAll(FileChannel open, ByteBuffer[] sources, long position) throws IOException {
        if (sources.length == 1) {
            long at = position;
            while (sources[0].hasRemaining()) {
                at += open.write(sources[0], at);
            }
            return at - position;
        }
        open.position(position);
        long left = 0;
        for (ByteBuffer source : sources) {
            left += source.remaining();
        }
        int first = 0;
        while (left > 0) {
            while (first < sources.length && !sources[first].hasRemaining()) {
                first++;
            }
            left -= open.write(sources, first, sources.length - first);
        }
        return left;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int start = target.position();
        return (int) runUninterruptibly(open -> {
            target.position(start);
            long at = position;
            while (target.hasRemaining()) {
                int count = open.read(target, at);
                if (count < 0) {
                    break;
                }
                at += count;
            }
            return at - position;
        });
    }

    /** Not repeated after an interrupt, since it is unknown how many bytes were transferred. */
    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                FileChannel open = channel;
                try {
                    return open.transferTo(position, count, target);
                } catch (ClosedByInterruptException cut) {
                    interrupted |= Thread.interrupted();
                    throw cut;
                } catch (ClosedChannelException interruptedElsewhere) {
                    if (open.isOpen() || !target.isOpen()) {
                        throw interruptedElsewhere;
                    }
                    reopen();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void force() throws IOException {
        flushChannel().force(false);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        flushChannel();
        runUninterruptibly(open -> {
            open.truncate(sizeBytes);
            return 0;
        });
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        AsynchronousFileChannel second = flushChannel;
        try {
            if (second != null) {
                second.close();
            }
        } finally {
            try {
                channel.close();
            } finally {
                if (identity != null) {
                    deletion.closed(identity);
                }
            }
        }
    }

    @FunctionalInterface
    private interface Operation {
        long run(FileChannel open) throws IOException;
    }

    private long runUninterruptibly(Operation operation) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                FileChannel open = channel;
                try {
                    return operation.run(open);
                } catch (ClosedChannelException cut) {
                    interrupted |= Thread.interrupted();
                    reopen();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private AsynchronousFileChannel flushChannel() throws IOException {
        AsynchronousFileChannel open = flushChannel;
        return open != null ? open : openFlushChannel();
    }

    private synchronized AsynchronousFileChannel openFlushChannel() throws IOException {
        requireOpen();
        AsynchronousFileChannel open = flushChannel;
        if (open == null) {
            try {
                open = AsynchronousFileChannel.open(path, StandardOpenOption.WRITE);
                requireSameFile(open);
            } catch (IOException failure) {
                throw SystemErrors.translated(failure);
            }
            flushChannel = open;
        }
        return open;
    }

    private synchronized void reopen() throws IOException {
        requireOpen();
        if (!channel.isOpen()) {
            FileChannel again = FileChannel.open(path, options);
            requireSameFile(again);
            channel = again;
        }
    }

    private void requireSameFile(Channel again) throws IOException {
        if (!Objects.equals(identity, identity(path))) {
            again.close();
            throw new NoSuchFileException(path.toString(), null, "the file was replaced");
        }
    }

    @GuardedBy("this")
    private void requireOpen() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
    }
}
