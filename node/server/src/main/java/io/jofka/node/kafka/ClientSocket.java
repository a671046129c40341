package io.jofka.node.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The socket of a connection. At first it blocks, which is cheapest for a thread that reads and writes alone, such as that
 * of a consumer. Once it has joined a {@link SocketLoop}, it never blocks again: any thread can then write without waiting
 * for the client, and the connection's thread lends the input to the loop while there is nothing to read.
 *
 * <p>One thread at a time may read, and one may write. Closing the socket ends every wait.
 */
final class ClientSocket {
    /** Reads and serves requests on a loop. */
    @FunctionalInterface
    interface LoopReader {
        /** Must neither wait nor throw. Returns false if the connection's thread has to continue. */
        boolean serve(SocketLoop loop);
    }

    /** Who may read. */
    private enum Input {
        THREAD,
        /** The loop, when bytes arrive. */
        LENT,
        /** The loop, which is reading now. */
        SERVING
    }

    private final SocketChannel channel;
    private final SocketLoops loops;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private @Nullable SelectionKey key;

    @GuardedBy("lock")
    private int interest;

    @GuardedBy("lock")
    private Input input = Input.THREAD;

    @GuardedBy("lock")
    private LoopReader reader = _ -> false;

    /** Only the reader changes it. */
    private volatile @Nullable SocketLoop loop;

    /** What a write that must not wait could not send. Only the current writer uses it. */
    private @Nullable ByteBuffer unsent;

    ClientSocket(SocketChannel channel, SocketLoops loops) {
        this.channel = channel;
        this.loops = loops;
    }

    SocketChannel channel() {
        return channel;
    }

    /** From now on, writes need not wait. Call only on the reader. */
    void joinAnyLoop() throws IOException {
        if (loop == null) {
            join(loops.reading());
        }
    }

    /** From now on, a loop carries out the small produce requests. Call only on the reader. */
    void joinAppendingLoop() throws IOException {
        SocketLoop current = loop;
        if (current == null || !current.appends()) {
            join(loops.appending());
        }
    }

    private void join(SocketLoop next) throws IOException {
        lock.lock();
        try {
            SelectionKey before = key;
            key = channel.configureBlocking(false).register(next.selector(), interest, this);
            loop = next;
            next.selector().wakeup();
            if (before != null) {
                // a selector keeps the descriptor open until it has seen the cancellation
                before.cancel();
                before.selector().wakeup();
            }
        } catch (ClosedSelectorException stopped) {
            throw new ClosedChannelException();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs a write that does not wait. The loop of a producer does that itself, for all responses of a flush in one pass, so that the
     * next flush can begin meanwhile. Otherwise the calling thread does. Callable from any thread.
     */
    void runWrite(Runnable write) {
        SocketLoop current = loop;
        if (current != null && current.appends()) {
            current.execute(write);
        } else {
            write.run();
        }
    }

    /** Returns -1 once the client has closed its side, and 0 if the socket has joined a loop and nothing has arrived. */
    int read(ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    /** Lets the loop read until its reader gives up or the socket is closed. Call on the connection's thread after a read of 0. */
    void lendInput(LoopReader onLoop) {
        lock.lock();
        try {
            reader = onLoop;
            input = Input.LENT;
            setInterest(SelectionKey.OP_READ, true);
            while (input == Input.SERVING || (input == Input.LENT && channel.isOpen())) {
                changed.awaitUninterruptibly();
            }
            input = Input.THREAD;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes all bytes of the source, unless it may wait: then it takes at least one.
     *
     * @param mayWait if false, the socket must have joined a loop, and what it does not accept stays {@linkplain #hasUnsent unsent}
     */
    void write(ByteBuffer source, boolean mayWait) throws IOException {
        if (mayWait) {
            sendUnsent();
            writeSome(source);
            return;
        }
        ByteBuffer before = unsent;
        if (before == null) {
            channel.write(source);
        }
        if (source.hasRemaining()) {
            ByteBuffer all = ByteBuffer.allocate((before == null ? 0 : before.remaining()) + source.remaining());
            unsent = (before == null ? all : all.put(before)).put(source).flip();
        }
    }

    boolean hasUnsent() {
        return unsent != null;
    }

    /** Waits until the client has accepted the unsent bytes. */
    void sendUnsent() throws IOException {
        ByteBuffer rest = unsent;
        while (rest != null && rest.hasRemaining()) {
            writeSome(rest);
        }
        unsent = null;
    }

    private void writeSome(ByteBuffer source) throws IOException {
        while (source.hasRemaining() && channel.write(source) == 0) {
            lock.lock();
            try {
                setInterest(SelectionKey.OP_WRITE, true);
                while ((interest & SelectionKey.OP_WRITE) != 0 && channel.isOpen()) {
                    changed.awaitUninterruptibly();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Called by a loop. The key may be that of a loop which the socket has just left. */
    void onReady(SelectionKey selected, SocketLoop by) {
        LoopReader serving = beginServing(selected);
        if (serving == null) {
            return;
        }
        boolean keepsInput = serving.serve(by);
        lock.lock();
        try {
            input = keepsInput && channel.isOpen() ? Input.LENT : Input.THREAD;
            if (input == Input.THREAD) {
                changed.signalAll();
            } else {
                // another thread of a loop may have found the socket readable meanwhile
                setInterest(SelectionKey.OP_READ, true);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns null if the loop has nothing to read. */
    private @Nullable LoopReader beginServing(SelectionKey selected) {
        lock.lock();
        try {
            int ready = selected.readyOps();
            if ((ready & SelectionKey.OP_WRITE) != 0) {
                setInterest(SelectionKey.OP_WRITE, false);
                changed.signalAll();
            }
            if ((ready & SelectionKey.OP_READ) == 0) {
                return null;
            }
            if (input != Input.LENT) {
                // only now, so that a client with one request at a time costs no change of the interest
                setInterest(SelectionKey.OP_READ, false);
                return null;
            }
            input = Input.SERVING;
            return reader;
        } catch (CancelledKeyException closedOrMoved) {
            return null;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void setInterest(int operation, boolean wanted) {
        int next = wanted ? interest | operation : interest & ~operation;
        SelectionKey current = key;
        if (next == interest || current == null) {
            return;
        }
        interest = next;
        try {
            current.interestOps(next);
            if (wanted) {
                current.selector().wakeup();
            }
        } catch (CancelledKeyException closed) {
            // every wait checks whether the socket is open
        }
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Callable from any thread, repeatedly. */
    void close() throws IOException {
        try {
            channel.close();
        } finally {
            lock.lock();
            try {
                if (key != null) {
                    key.selector().wakeup();
                }
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
