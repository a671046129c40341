package io.jofka.node.kafka;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.security.ClientQuotas;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client connection. Its requests are handled one after the other, and {@link ResponseWriter} sends the responses in the same
 * order. Invalid input can at worst close this connection, with a single logged reason.
 *
 * <p>The <em>reader</em> is the thread that may take requests now. That is the connection's own thread, or the
 * {@link SocketLoop} to which it has lent the input. A loop handles {@linkplain ReceivedRequest#isQuick quick} requests
 * itself, and returns the input for anything that could wait.
 */
final class Connection implements Runnable, ClientConnection {
    private static final int HANDSHAKE_MS = 10_000;
    private static final int LOGIN_MS = 10_000;
    private static final long MAX_REJECTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClientSocket socket;
    private final TransportLayer transport;
    private final String address;
    private final BindAddress bind;
    private final ListenerContext shared;
    private final SaslExchange sasl;
    private final ClientAccess access;
    private final ClientThrottle throttle;
    private final FrameReader inbound;
    private final boolean mustLogIn;
    private final ResponseWriter outbox;
    private final AtomicBoolean reported = new AtomicBoolean();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final ReentrantLock waitLock = new ReentrantLock();
    private @Nullable Thread waiter;
    private volatile boolean draining;
    private volatile long openingSinceNanos = FrameReader.NEVER;
    private volatile long openSinceNanos = FrameReader.NEVER;

    /** What a loop has begun and the connection's thread must finish. Only the reader uses it. */
    private @Nullable Unfinished unfinished;

    @FunctionalInterface
    private interface Unfinished {
        void finish() throws IOException, InterruptedException;
    }

    /** @param transport the transport over the socket */
    Connection(
            ClientSocket socket, TransportLayer transport, String address, BindAddress bind, ListenerContext shared) {
        this.socket = socket;
        this.transport = transport;
        this.address = address;
        this.bind = bind;
        this.shared = shared;
        this.sasl = new SaslExchange(
                shared.access(),
                bind.protocol(),
                address.substring(0, Math.max(0, address.lastIndexOf(':'))),
                transport::isEncrypted);
        this.access = new ClientAccess(shared.access().authorizer(), sasl::caller, shared.apis()::rights);
        this.throttle = new ClientThrottle(
                shared.access().quotas(),
                shared.clock(),
                () -> sasl.caller().login().principal().name());
        this.inbound = new FrameReader(transport, shared.memory().requests(), shared.limits(), shared.clock());
        this.mustLogIn = sasl.login() == null;
        if (mustLogIn) {
            inbound.expectLogin();
        }
        this.outbox = new ResponseWriter(socket, transport, shared, this::failed);
    }

    @Override
    public void run() {
        try {
            if (isAdmitted()) {
                open();
                serve();
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            failed(e);
        } finally {
            abort();
            inbound.close();
            shared.ended(this);
            closed.complete(draining);
        }
    }

    /** Connections over the quota of their IP address are closed, but not at once: the client would be back immediately. */
    private boolean isAdmitted() {
        ClientQuotas quotas = shared.access().quotas();
        long delayNanos = quotas.isActive() ? quotas.connect(sasl.caller().address()) : 0;
        if (delayNanos > 0) {
            LockSupport.parkNanos(Math.min(delayNanos, MAX_REJECTION_NANOS));
            shared.metrics().connectionRejected();
            logCloseReason("its IP address opens more connections than its quota allows");
        }
        return delayNanos == 0;
    }

    private void open() throws IOException, InterruptedException {
        openingSinceNanos = shared.clock().nanos();
        transport.open();
        identify();
        openingSinceNanos = FrameReader.NEVER;
        openSinceNanos = shared.clock().nanos();
    }

    private void identify() {
        Optional<X509Certificate> certificate = transport.certificate();
        if (certificate.isPresent()) {
            try {
                sasl.logInWithCertificate(certificate.get());
            } catch (AuthenticationFailure failure) {
                throw new ProtocolViolation("the login failed: " + failure.getMessage());
            }
        }
    }

    private void serve() throws IOException, InterruptedException {
        do {
            try {
                serveReceived();
            } finally {
                // Also before the connection closes because of an invalid request: the earlier requests were valid.
                outbox.flush();
            }
        } while (receive());
        outbox.awaitDrained();
        transport.end();
    }

    /** Waits until this thread has something to do. Returns false if no more requests are to be read. */
    private boolean receive() throws IOException, InterruptedException {
        if (draining) {
            return false;
        }
        var _ = inbound.prepareRead(true);
        int count = inbound.read();
        if (count == 0) {
            socket.lendInput(this::serveOnLoop);
        }
        return count >= 0;
    }

    private void serveReceived() throws IOException, InterruptedException {
        Unfinished rest = unfinished;
        unfinished = null;
        if (rest != null) {
            rest.finish();
        }
        while (true) {
            if (throttle.isThrottled()) {
                outbox.flush();
                interruptibly(() -> {
                    throttle.pause(socket::isOpen);
                    return true;
                });
            }
            outbox.awaitCapacity();
            Frame frame = draining || !socket.isOpen() ? null : inbound.next();
            if (frame == null) {
                return;
            }
            if (sasl.expectsBareToken()) {
                handleBareToken(frame);
            } else {
                serveOnThread(decode(frame));
            }
            if (mustLogIn && sasl.login() != null) {
                inbound.useRegularLimits();
            }
        }
    }

    private ReceivedRequest decode(Frame frame) {
        ReceivedRequest request = ReceivedRequest.decode(frame, this, shared, outbox.isWaiting());
        if (sasl.login() != null) {
            inbound.useRegularLimits();
        }
        return request;
    }

    private void serveOnThread(ReceivedRequest request) throws IOException, InterruptedException {
        try (request) {
            if (request.isQuick()) {
                socket.joinAppendingLoop();
            } else {
                // earlier responses must not wait for this handler
                outbox.flush();
            }
            finishOnThread(request, request.handle());
        }
    }

    private void finishOnThread(ReceivedRequest request, HandlerReply reply) throws IOException, InterruptedException {
        if (reply instanceof HandlerReply.Blocked blocked) {
            try (request) {
                try {
                    outbox.flush();
                } finally {
                    // other partitions of the request may still use its memory
                    request.submit(outbox, request.resume(blocked));
                }
            }
        } else {
            request.submit(outbox, reply);
        }
    }

    /** See {@link ClientSocket.LoopReader}. */
    private boolean serveOnLoop(SocketLoop loop) {
        try {
            do {
                if (draining || inbound.read() < 0 || !serveQuickRequests(loop) || !inbound.prepareRead(false)) {
                    return false;
                }
            } while (transport.hasBufferedInput());
            return true;
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            // the loop has other connections to serve
            unfinished = () -> {
                throw e;
            };
            return false;
        }
    }

    /** Returns false at the first request that needs the connection's thread. */
    private boolean serveQuickRequests(SocketLoop loop) throws IOException {
        if (!loop.appends() || sasl.expectsBareToken()) {
            return false;
        }
        while (inbound.nextLength() <= ReceivedRequest.MAX_QUICK_BYTES && outbox.hasCapacity()) {
            Frame frame = inbound.next();
            if (frame == null) {
                outbox.flushWithoutWaiting();
                return true;
            }
            if (!serveIfQuick(decode(frame)) || throttle.isThrottled()) {
                return false;
            }
        }
        return false;
    }

    private boolean serveIfQuick(ReceivedRequest request) throws IOException {
        try {
            if (!request.isQuick()) {
                unfinished = () -> serveOnThread(request);
                return false;
            }
            HandlerReply reply = request.handle();
            if (reply instanceof HandlerReply.Blocked) {
                unfinished = () -> finishOnThread(request, reply);
                return false;
            }
            request.submit(outbox, reply);
            return true;
        } finally {
            if (unfinished == null) {
                request.close();
            }
        }
    }

    private void handleBareToken(Frame frame) throws IOException, InterruptedException {
        byte[] token = new byte[frame.body().remaining()];
        frame.body().get(token);
        frame.release();
        outbox.awaitDrained();
        try {
            byte[] response = sasl.evaluateToken(token);
            ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + response.length)
                    .putInt(response.length)
                    .put(response)
                    .flip();
            while (bytes.hasRemaining()) {
                transport.write(bytes, true);
            }
        } catch (AuthenticationFailure failure) {
            endAfterResponses("the login failed: " + failure.getMessage());
        }
    }

    @Override
    public long openedNanos() {
        return openSinceNanos;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public CompletionStage<Boolean> closed() {
        return closed;
    }

    @Override
    public String listener() {
        return bind.listener();
    }

    @Override
    public SaslExchange sasl() {
        return sasl;
    }

    @Override
    public ClientAccess access() {
        return access;
    }

    @Override
    public ClientThrottle throttle() {
        return throttle;
    }

    @Override
    public void endAfterResponses(String reason) {
        logCloseReason(reason);
        draining = true;
    }

    @Override
    public void disconnect(String reason) {
        logCloseReason(reason);
        abort();
    }

    @Override
    public <T> T interruptibly(Supplier<T> wait) {
        setWaiter(Thread.currentThread());
        try {
            return throttle.runUnmetered(wait);
        } finally {
            setWaiter(null);
            // Clear the interrupt, which was only meant for the wait. Otherwise, it would close the channel.
            var _ = Thread.interrupted();
        }
    }

    private void setWaiter(@Nullable Thread thread) {
        waitLock.lock();
        try {
            waiter = thread;
            if (thread != null && draining) {
                thread.interrupt();
            }
        } finally {
            waitLock.unlock();
        }
    }

    /** Stops reading requests. The connection closes once the current ones are answered. Callable from any thread. */
    void drain() {
        waitLock.lock();
        try {
            draining = true;
            if (waiter != null) {
                waiter.interrupt();
            }
        } finally {
            waitLock.unlock();
        }
        try {
            socket.channel().shutdownInput();
        } catch (IOException alreadyClosed) {
            abort();
        }
    }

    /** Closes the connection immediately. Callable from any thread, repeatedly. */
    void abort() {
        try {
            socket.close();
        } catch (IOException e) {
            shared.log().warn("closing the connection from " + address + " failed", e);
        }
        outbox.abort();
    }

    private void failed(Exception cause) {
        switch (cause) {
            case ProtocolViolation violation -> {
                shared.metrics().violation();
                logCloseReason(String.valueOf(violation.getMessage()));
            }
            case IOException gone -> reported.set(true);
            case InterruptedException aborted -> reported.set(true);
            case Exception bug -> {
                if (reported.compareAndSet(false, true)) {
                    shared.metrics().bug();
                    shared.log().bug(address, "closed by an internal error", bug);
                }
            }
        }
        abort();
    }

    private void logCloseReason(String reason) {
        if (reported.compareAndSet(false, true)) {
            shared.log().closed(address, reason);
        }
    }

    /** Closes the connection if a time limit has expired. Called by the reaper. */
    void checkTimeouts(long nowNanos) {
        KafkaLimits limits = shared.limits();
        int handshakeMs = Math.min(HANDSHAKE_MS, limits.frameMs());
        if (hasElapsed(openingSinceNanos, handshakeMs, nowNanos)) {
            expire("the TLS handshake took more than " + handshakeMs + " ms");
        } else if (sasl.login() == null && hasElapsed(openSinceNanos, LOGIN_MS, nowNanos)) {
            expire("the client did not log in within " + LOGIN_MS + " ms");
        } else if (!sasl.isValid()) {
            expire("the login has ended: it expired, or the user was deleted or has a new password");
        } else if (inbound.deadlineNanos() < nowNanos) {
            expire("the request was not complete in time");
        } else if (hasElapsed(outbox.writingSinceNanos(), limits.writeStallMs(), nowNanos)) {
            expire("the client read nothing for " + limits.writeStallMs() + " ms");
        } else if (hasElapsed(outbox.pendingSinceNanos(), limits.responseMs(), nowNanos)) {
            expire("a response was pending for " + limits.responseMs() + " ms");
        } else if (inbound.deadlineNanos() == FrameReader.NEVER
                && outbox.pendingSinceNanos() == FrameReader.NEVER
                && hasElapsed(inbound.idleSinceNanos(), limits.idleMs(), nowNanos)) {
            expireQuietly();
        }
    }

    private static boolean hasElapsed(long sinceNanos, int limitMs, long nowNanos) {
        return sinceNanos != FrameReader.NEVER && nowNanos - sinceNanos > limitMs * 1_000_000L;
    }

    private void expire(String reason) {
        shared.metrics().timeout();
        logCloseReason(reason);
        abort();
    }

    private void expireQuietly() {
        shared.metrics().timeout();
        reported.set(true);
        abort();
    }
}
