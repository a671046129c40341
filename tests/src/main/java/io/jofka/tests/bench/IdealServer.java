package io.jofka.tests.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The least that a server must do for the single records of {@link PumpLoad}: read the request, check its CRC, append the batch
 * to the file of its partition, and respond. It is the limit for real servers, and prints its port.
 *
 * <p>usage: IdealServer DIRECTORY threads|loop forced|replicated
 *
 * <p>With {@code threads}, each connection has a thread; with {@code loop}, one thread serves all that are ready. With
 * {@code forced}, a further thread writes the files and a journal for all waiting requests, flushes the journal, and responds.
 */
public final class IdealServer {
    private static final int BLOCK_BYTES = 4_096;
    private static final int JOURNAL_BYTES = 64 << 20;
    /** Room for one request of each of 7,000 connections. */
    private static final int GROUP_BYTES = 8 << 20;

    private static final int CLIENT_ID_AT = 12;
    private static final int CRC_AT = 17;
    private static final int CHECKED_FROM = 21;

    private final List<FileChannel> logs = new ArrayList<>();
    private final boolean isForced;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private Group open = new Group();

    private record Response(SocketChannel channel, ByteBuffer bytes) {}

    /** The appends that share their writes and their flush. */
    private final class Group {
        final ByteBuffer journal = ByteBuffer.allocateDirect(GROUP_BYTES).alignedSlice(BLOCK_BYTES);
        final List<ByteBuffer> partitions = Stream.generate(() -> ByteBuffer.allocateDirect(GROUP_BYTES / 8))
                .limit(PumpTopic.PARTITIONS)
                .toList();
        final List<Response> responses = new ArrayList<>();

        void writeLogs() throws IOException {
            for (int i = 0; i < partitions.size(); i++) {
                ByteBuffer batches = partitions.get(i).flip();
                while (batches.hasRemaining()) {
                    logs.get(i).write(batches);
                }
                batches.clear();
            }
        }

        void respond() throws IOException {
            for (Response response : responses) {
                response.channel.write(response.bytes);
            }
            responses.clear();
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private IdealServer(Path directory, boolean isForced) throws IOException {
        this.isForced = isForced;
        for (int i = 0; i < PumpTopic.PARTITIONS; i++) {
            logs.add(FileChannel.open(
                    directory.resolve("log-" + i), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        }
    }

    public static void main(String[] args) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace(System.err);
            System.exit(1);
        });
        Path directory = Path.of(args[0]);
        IdealServer server = new IdealServer(directory, args[2].equals("forced"));
        if (server.isForced) {
            FileChannel journal = createJournal(directory.resolve("journal"));
            start(() -> server.flushGroups(journal));
        }
        ServerSocketChannel listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        System.out.println(listener.socket().getLocalPort());
        if (args[1].equals("threads")) {
            server.serveWithThreads(listener);
        } else {
            server.serveWithLoop(listener);
        }
    }

    private static void start(Task task) {
        Thread.ofPlatform().start(() -> {
            try {
                task.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void serveWithThreads(ServerSocketChannel listener) throws IOException {
        while (true) {
            SocketChannel channel = listener.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
            ByteBuffer input = ByteBuffer.allocateDirect(BLOCK_BYTES);
            start(() -> {
                while (channel.isOpen()) {
                    read(channel, input);
                    commit();
                }
            });
        }
    }

    private void serveWithLoop(ServerSocketChannel listener) throws IOException {
        Selector selector = Selector.open();
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        while (true) {
            selector.select();
            for (SelectionKey key : selector.selectedKeys()) {
                if (key.isAcceptable()) {
                    listener.accept()
                            .setOption(StandardSocketOptions.TCP_NODELAY, true)
                            .configureBlocking(false)
                            .register(selector, SelectionKey.OP_READ, ByteBuffer.allocateDirect(BLOCK_BYTES));
                } else {
                    read((SocketChannel) key.channel(), (ByteBuffer) key.attachment());
                }
            }
            selector.selectedKeys().clear();
            commit();
        }
    }

    /** Adds a complete Produce request of version 3, with one batch, to the open group. */
    private void read(SocketChannel channel, ByteBuffer input) throws IOException {
        if (channel.read(input) < 0) {
            channel.close();
            return;
        }
        if (input.position() < Integer.BYTES || input.position() < Integer.BYTES + input.getInt(0)) {
            return;
        }
        // the client's id is followed by an empty transactional id, acks, the timeout and the number of topics
        int topicAt = CLIENT_ID_AT + 2 + input.getShort(CLIENT_ID_AT) + 12;
        int partitionAt = topicAt + 2 + input.getShort(topicAt) + 4;
        int partition = input.getInt(partitionAt);
        ByteBuffer batch = input.slice(partitionAt + 8, input.getInt(partitionAt + 4));
        CRC32C crc = new CRC32C();
        crc.update(batch.slice(CHECKED_FROM, batch.limit() - CHECKED_FROM));
        if ((int) crc.getValue() != batch.getInt(CRC_AT)) {
            throw new IOException("a batch has a wrong CRC");
        }
        Response response = new Response(channel, acknowledgement(partition));
        lock.lock();
        try {
            if (isForced) {
                open.journal.put(batch.duplicate());
            }
            open.partitions.get(partition).put(batch);
            open.responses.add(response);
        } finally {
            lock.unlock();
        }
        input.clear();
    }

    /** One topic without a name and with one partition. The error code, the offset and the times are zero. */
    private static ByteBuffer acknowledgement(int partition) {
        ByteBuffer bytes = ByteBuffer.allocate(44);
        bytes.putInt(bytes.capacity() - Integer.BYTES).putInt(0);
        return bytes.putInt(1).putShort((short) 0).putInt(1).putInt(partition).clear();
    }

    private void commit() throws IOException {
        lock.lock();
        try {
            if (isForced) {
                hasWork.signal();
            } else {
                open.writeLogs();
                open.respond();
            }
        } finally {
            lock.unlock();
        }
    }

    /** The file is written once in advance, so that a flush changes no metadata of the file system. */
    private static FileChannel createJournal(Path path) throws IOException {
        FileChannel journal = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, direct());
        ByteBuffer zeros = ByteBuffer.allocateDirect(1 << 20).alignedSlice(BLOCK_BYTES);
        while (journal.size() < JOURNAL_BYTES) {
            journal.write(zeros.clear());
        }
        journal.force(true);
        return journal;
    }

    /** By reflection, since the compiler warns about the class. */
    private static OpenOption direct() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void flushGroups(FileChannel journal) throws IOException {
        Group group = new Group();
        long position = 0;
        while (true) {
            group = exchange(group);
            group.writeLogs();
            ByteBuffer blocks = group.journal
                    .limit(Math.ceilDiv(group.journal.position(), BLOCK_BYTES) * BLOCK_BYTES)
                    .position(0);
            position = (position + journal.write(blocks, position)) % (JOURNAL_BYTES - GROUP_BYTES);
            journal.force(false);
            blocks.clear();
            group.respond();
        }
    }

    /** Waits until the open group has a request, and replaces it with an empty one. */
    private Group exchange(Group empty) {
        lock.lock();
        try {
            while (open.responses.isEmpty()) {
                hasWork.awaitUninterruptibly();
            }
            Group full = open;
            open = empty;
            return full;
        } finally {
            lock.unlock();
        }
    }
}
