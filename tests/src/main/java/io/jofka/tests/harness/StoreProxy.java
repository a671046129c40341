package io.jofka.tests.harness;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP proxy on loopback that delays and fails single requests. Request bodies must have a length. Thread-safe. */
final class StoreProxy implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");
    private static final int BUFFER_BYTES = 128 << 10;
    private static final String ERROR = "<Error><Code>InternalError</Code><Message>Injected failure</Message></Error>";

    final AtomicLong requests = new AtomicLong();
    volatile Duration delay = Duration.ZERO;
    volatile double failing;

    /** Whether requests that could change something are denied, and counted in {@link #denied}. */
    volatile boolean isReadOnly;

    final AtomicLong denied = new AtomicLong();

    private final ServerSocket server = new ServerSocket(Ports.free(), 256, InetAddress.getLoopbackAddress());
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
    private final int behind;
    private volatile boolean down;

    StoreProxy(int behind) throws IOException {
        this.behind = behind;
        Thread.ofPlatform().daemon().name("store-proxy").start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    void down(boolean now) {
        down = now;
        if (now) {
            callers.forEach(StoreProxy::end);
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = server.accept();
                callers.add(caller);
                Thread.ofPlatform().daemon().start(() -> forwardRequests(caller));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void forwardRequests(Socket caller) {
        try (caller;
                Socket target = new Socket(InetAddress.getLoopbackAddress(), behind)) {
            caller.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            AtomicBoolean loseResponse = new AtomicBoolean();
            Thread.ofPlatform().daemon().start(() -> forwardResponses(target, caller, loseResponse));
            InputStream in = new BufferedInputStream(caller.getInputStream());
            byte[] buffer = new byte[BUFFER_BYTES];
            for (String head = head(in); !down; head = head(in)) {
                long due = System.nanoTime() + delay.toNanos();
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                Matcher length = LENGTH.matcher(head);
                long left = length.find() ? Long.parseLong(length.group(1)) : 0;
                if (isReadOnly && !head.startsWith("GET ") && !head.startsWith("HEAD ")) {
                    denied.incrementAndGet();
                    write(caller, "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
                    return;
                }
                double draw = ThreadLocalRandom.current().nextDouble();
                if (draw < failing / 2) {
                    in.skipNBytes(left);
                    write(caller, "HTTP/1.1 500 Error\r\nContent-Length: " + ERROR.length() + "\r\n\r\n" + ERROR);
                    continue;
                }
                loseResponse.set(draw < failing);
                write(target, head);
                while (left > 0) {
                    int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
                    if (count < 0) {
                        return;
                    }
                    target.getOutputStream().write(buffer, 0, count);
                    left -= count;
                }
            }
        } catch (IOException e) {
            // the connection has ended
        } finally {
            callers.remove(caller);
        }
    }

    private String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        requests.incrementAndGet();
        return head.toString();
    }

    private static void forwardResponses(Socket target, Socket caller, AtomicBoolean lose) {
        try (caller;
                InputStream in = target.getInputStream()) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0 && !lose.get(); count = in.read(buffer)) {
                caller.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // the connection has ended
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void end(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        end(server);
        down(true);
    }
}
