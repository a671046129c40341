package io.jofka.tests.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Forwards connections to another port, and can hold back, delay or lose data, separately for each direction. Data that
 * was held back arrives when the direction is opened again, as with TCP after a network failure, unless the connections
 * are broken first. The relay stops listening when its target refuses a connection, so that callers see the same as without it.
 * Thread-safe.
 */
final class Relay implements AutoCloseable {
    private static final int PIECE_BYTES = 16 << 10;
    private static final int PIECES = 256;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(40);
    private static final int CONNECT_MS = 1_000;
    /**
     * Maximum number of attempts to bind the port. A process that is being started briefly inherits the open sockets of
     * this one, and with them the port.
     */
    private static final int BINDS = 250;

    /** Share of lost packets. Each loss costs a retransmission timeout, which doubles. */
    private static final double LOST = 0.3;

    private static final Duration RESENT_AFTER = Duration.ofMillis(200);
    private static final int MOST_LOSSES = 4;
    /** When connections break, one piece in this many is cut in the middle and ends its connection. */
    private static final int PIECES_OF_A_LIFE = 50;

    /** One direction of the relay. */
    private static final class Way {
        private boolean open = true;
        private volatile long delayNanos;
        private volatile boolean loses;
        private volatile boolean tears;

        /** Delay of a piece. Later pieces wait for it, as with TCP. */
        long onTheWayNanos() {
            long nanos = delayNanos;
            ThreadLocalRandom random = ThreadLocalRandom.current();
            for (int losses = 0; loses && losses < MOST_LOSSES && random.nextDouble() < LOST; losses++) {
                nanos += RESENT_AFTER.toNanos() << losses;
            }
            return nanos;
        }

        boolean tearsNow() {
            return tears && ThreadLocalRandom.current().nextInt(PIECES_OF_A_LIFE) == 0;
        }

        synchronized void open(boolean now) {
            open = now;
            notifyAll();
        }

        synchronized void await() throws InterruptedException {
            while (!open) {
                wait();
            }
        }
    }

    private record Piece(byte[] bytes, long dueNanos) {
        /** Marks the end of the stream. */
        boolean isEnd() {
            return bytes.length == 0;
        }
    }

    private final int port;
    private final int behind;
    private final Way there = new Way();
    private final Way back = new Way();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
    private volatile boolean isEnabled = true;
    private volatile boolean isMuted;
    private volatile @Nullable ServerSocket listening;

    /** Starts to forward the loopback port {@code port} to {@code behind}. */
    Relay(int port, int behind) {
        this.port = port;
        this.behind = behind;
        Thread.ofVirtual().name("relay-" + port).start(this::run);
    }

    /** Sets whether data of callers and of the target is forwarded. */
    void pass(boolean callers, boolean answers) {
        there.open(callers);
        back.open(answers);
    }

    /** Delays data in each direction. */
    void delay(Duration delay) {
        there.delayNanos = delay.toNanos();
        back.delayNanos = delay.toNanos();
    }

    /** Sets whether packets are lost, which callers notice as pauses. */
    void lose(boolean now) {
        there.loses = now;
        back.loses = now;
    }

    /** Sets whether connections occasionally break in the middle of a transfer. */
    void tear(boolean now) {
        there.tears = now;
        back.tears = now;
    }

    /** Breaks all connections. Data that was held back is lost. */
    void breakConnections() {
        sockets.forEach(Relay::reset);
    }

    /** Sets whether all data is dropped, while the connections stay open. */
    void mute(boolean now) {
        isMuted = now;
    }

    /** A relay that is not enabled has no connections and refuses new ones. */
    synchronized void enable(boolean now) {
        isEnabled = now;
        notifyAll();
        if (!now) {
            try (ServerSocket _ = listening) {
                listening = null;
                breakConnections();
            } catch (IOException e) {
                throw new UncheckedIOException("relay at " + port, e);
            }
        }
    }

    boolean isListening() {
        return listening != null;
    }

    @Override
    public void close() {
        closed = true;
        enable(false);
        // ends the threads that hold data back
        pass(true, true);
    }

    private void run() {
        int refusedBinds = 0;
        while (!closed) {
            if (!awaitEnabled() || !Ports.accepts(behind)) {
                LockSupport.parkNanos(LOOK_AGAIN.toNanos());
                continue;
            }
            try (ServerSocket server = new ServerSocket()) {
                server.setReuseAddress(true);
                server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                refusedBinds = 0;
                serve(server);
            } catch (BindException e) {
                if (refusedBinds++ == BINDS) {
                    throw new UncheckedIOException("relay at " + port, e);
                }
                LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            } catch (IOException e) {
                // the relay was disabled, or the target has refused a connection
            } finally {
                listening = null;
            }
        }
    }

    /** Returns false if the relay is closed instead. */
    private synchronized boolean awaitEnabled() {
        try {
            while (!isEnabled && !closed) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isEnabled;
    }

    private void serve(ServerSocket server) throws IOException {
        synchronized (this) {
            if (!isEnabled) {
                return;
            }
            listening = server;
        }
        while (true) {
            Socket caller = server.accept();
            Socket target = new Socket();
            try {
                target.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), behind), CONNECT_MS);
                forward(caller, target);
            } catch (IOException e) {
                reset(caller);
                reset(target);
                throw e;
            }
        }
    }

    private synchronized void forward(Socket caller, Socket target) throws IOException {
        if (!isEnabled) {
            throw new IOException("the relay is disabled");
        }
        caller.setTcpNoDelay(true);
        target.setTcpNoDelay(true);
        sockets.add(caller);
        sockets.add(target);
        pump(caller, target, there);
        pump(target, caller, back);
    }

    private void pump(Socket from, Socket to, Way way) {
        BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(PIECES);
        Thread.ofVirtual().start(() -> read(from, way, pieces));
        Thread.ofVirtual().start(() -> write(from, to, way, pieces));
    }

    private static void read(Socket from, Way way, BlockingQueue<Piece> pieces) {
        try {
            try {
                InputStream in = from.getInputStream();
                byte[] buffer = new byte[PIECE_BYTES];
                for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                    pieces.put(new Piece(Arrays.copyOf(buffer, n), System.nanoTime() + way.onTheWayNanos()));
                }
            } catch (IOException e) {
                // the connection has ended
            }
            pieces.put(new Piece(new byte[0], System.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Socket from, Socket to, Way way, BlockingQueue<Piece> pieces) {
        try {
            OutputStream out = to.getOutputStream();
            while (true) {
                Piece piece = pieces.take();
                for (long left = piece.dueNanos() - System.nanoTime(); left > 0; ) {
                    LockSupport.parkNanos(left);
                    left = piece.dueNanos() - System.nanoTime();
                }
                way.await();
                if (piece.isEnd()) {
                    break;
                }
                if (isMuted) {
                    continue;
                }
                if (way.tearsNow()) {
                    out.write(piece.bytes(), 0, piece.bytes().length / 2);
                    break;
                }
                out.write(piece.bytes());
            }
        } catch (IOException e) {
            // the connection has ended
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sockets.remove(from);
        sockets.remove(to);
        reset(from);
        reset(to);
        // the reader may be waiting for space
        pieces.clear();
    }

    private static void reset(Socket socket) {
        try (socket) {
            if (!socket.isClosed()) {
                socket.setSoLinger(true, 0);
            }
        } catch (IOException e) {
            // already closed
        }
    }
}
