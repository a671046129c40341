package io.jofka.tests.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** What plain loops get out of the disk and of loopback. They run in turns with the servers, as their limits. */
final class MachineLimits {
    private static final int MIB = 1 << 20;
    private static final int FILE_MIB = 256;
    /** About what the producers of full batches have in flight. */
    private static final int FLUSH_MIB = 4;

    private static final int COPY_PASSES = 8;
    private static final int FLUSHES = 300;

    private final Figures figures;
    private final Path scratch;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(MIB);

    private interface Work {
        double on(FileChannel file) throws IOException;
    }

    /** The time of the clock and the CPU time of this thread, in nanoseconds. */
    private record Times(long elapsed, long cpu) {
        static Times now() {
            return new Times(
                    System.nanoTime(), ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        }
    }

    MachineLimits(Figures figures, Path scratch) {
        this.figures = figures;
        this.scratch = scratch;
        byte[] random = new byte[MIB];
        new SplittableRandom(1).nextBytes(random);
        bytes.put(random);
    }

    /** Appends to a file and flushes it. A MiB counts when it has been written once for each replica. */
    Rounds.Load disk(String config, int replicas) {
        return load("disk", config, file -> {
            Times start = Times.now();
            for (int mib = 0; mib < FILE_MIB; mib += FLUSH_MIB) {
                append(file, FLUSH_MIB);
                file.force(false);
            }
            return add("disk", config, (double) FILE_MIB / replicas, start);
        });
    }

    /** Appends to a file without a flush. */
    Rounds.Load pageCache(String config) {
        return load("page-cache", config, file -> {
            Times start = Times.now();
            append(file, FILE_MIB);
            return add("page-cache", config, FILE_MIB, start);
        });
    }

    /** Overwrites one block and flushes it, again and again. */
    Rounds.Load flushes(String config) {
        return load("disk", config, file -> {
            append(file, 1);
            file.force(true);
            long started = System.nanoTime();
            for (int i = 0; i < FLUSHES; i++) {
                file.write(bytes.clear().limit(4_096), 0);
                file.force(false);
            }
            double rate = FLUSHES * 1e9 / (System.nanoTime() - started);
            figures.add("disk", "flushes", config, rate, "per second");
            return rate;
        });
    }

    /** Sends a file from the page cache to a thread that discards it. The CPU time is that of the sender. */
    Rounds.Load loopback(String config) {
        return load("loopback", config, file -> {
            append(file, FILE_MIB);
            InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            try (ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort);
                    SocketChannel sender = SocketChannel.open(listener.getLocalAddress());
                    SocketChannel receiver = listener.accept()) {
                CompletableFuture<Void> received =
                        CompletableFuture.runAsync(() -> discard(receiver), Thread.ofPlatform()::start);
                Times start = Times.now();
                long size = file.size();
                for (long sent = 0; sent < COPY_PASSES * size; ) {
                    sent += file.transferTo(sent % size, MIB, sender);
                }
                sender.shutdownOutput();
                received.join();
                return add("loopback", config, COPY_PASSES * FILE_MIB, start);
            }
        });
    }

    private static void discard(SocketChannel channel) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(MIB);
        try {
            while (channel.read(buffer) >= 0) {
                buffer.clear();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void append(FileChannel file, int mib) throws IOException {
        for (int i = 0; i < mib; i++) {
            bytes.clear();
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        }
    }

    private double add(String target, String config, double mib, Times start) {
        Times end = Times.now();
        double rate = mib * 1e9 / (end.elapsed - start.elapsed);
        figures.add(target, "rate", config, rate, "MiB/s");
        figures.add(target, "cpu", config, (end.cpu - start.cpu) / 1e6 / mib, "ms/MiB");
        return rate;
    }

    private Rounds.Load load(String target, String config, Work work) {
        return new Rounds.Load(target, config, List.of(), _ -> {
            try (FileChannel file = FileChannel.open(
                    scratch.resolve("limit"),
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                return work.on(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
