package io.jofka.node.kafka;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.security.ClientQuotas;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/**
 * A client connection. Its thread reads requests, has them processed one after the other, and writes the
 * responses in the same order (see {@link ResponseWriter}). Invalid input can at worst close this connection, with a
 * single logged reason.
 */
final class Connection implements Runnable, ClientConnection {
    private static final int HANDSHAKE_MS = 10_000;
    private static final int LOGIN_MS = 10_000;
    private static final long MAX_REJECTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SocketChannel channel;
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

    /** @param transport the transport over the channel */
    Connection(
            SocketChannel channel, TransportLayer transport, String address, BindAddress bind, ListenerContext shared) {
        this.channel = channel;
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
        this.outbox = new ResponseWriter(
                transport, shared.memory().responses(), shared.limits(), shared.clock(), this::failed);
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
            outbox.discardBufferedResponses();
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
        } while (!draining && inbound.fill());
        outbox.awaitDrained();
        transport.end();
    }

    private void serveReceived() throws IOException, InterruptedException {
        for (Frame frame = inbound.next(); frame != null; frame = inbound.next()) {
            if (draining) {
                frame.release();
                return;
            }
            if (sasl.expectsBareToken()) {
                handleBareToken(frame);
            } else {
                dispatch(frame);
            }
            if (mustLogIn && sasl.login() != null) {
                inbound.useRegularLimits();
            }
            if (throttle.isThrottled()) {
                outbox.flush();
                interruptibly(() -> {
                    throttle.pause(channel::isOpen);
                    return true;
                });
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
                transport.write(bytes);
            }
        } catch (AuthenticationFailure failure) {
            endAfterResponses("the login failed: " + failure.getMessage());
        }
    }

    private void dispatch(Frame frame) throws IOException, InterruptedException {
        boolean submitted = false;
        try {
            ByteBuffer bytes = frame.body();
            short key = bytes.getShort(0);
            short version = bytes.getShort(2);
            ServedApi<?> api = shared.apis().find(key);
            if (api == null) {
                throw new ProtocolViolation("api key " + key + " is not supported");
            }
            if (!api.acceptsVersion(version)) {
                throw new ProtocolViolation("version " + version + " of " + api.key().name + " is not supported");
            }
            sasl.admit(api.key());
            ListenerMetrics.ApiMeter meter = shared.metrics().of(api);
            meter.received(bytes.remaining());
            ByteBufferAccessor in = new ByteBufferAccessor(bytes);
            RequestHeaderData header = header(in, api, version);
            ServedApi.Decoded decoded = decode(in, api, version);
            if (sasl.login() != null) {
                inbound.useRegularLimits();
            }
            if (api.mayWait()) {
                outbox.flush();
            }
            short responseVersion = api.responseVersion(version);
            PendingResponse exchange = new PendingResponse(
                    frame,
                    shared.metrics(),
                    meter,
                    responseVersion,
                    api.key().responseHeaderVersion(responseVersion),
                    header.correlationId(),
                    shared.clock().nanos());
            String clientId = header.clientId();
            RequestContext call = new RequestContext(
                    api.key(),
                    version,
                    header.correlationId(),
                    clientId == null ? "" : clientId,
                    this,
                    outbox.isWaiting());
            throttle.begin(call.clientId(), sasl.login() != null);
            HandlerReply reply = handleRequest(api, decoded, call, frame);
            if (reply instanceof HandlerReply.Blocked(Supplier<HandlerReply> rest)) {
                outbox.flush();
                reply = handleRequest(api, _ -> rest.get(), call, frame);
            }
            reply = throttle.end(api.key(), bytes.limit(), reply);
            submitted = true;
            outbox.submit(exchange, reply);
        } finally {
            if (!submitted) {
                frame.release();
            }
        }
    }

    private static RequestHeaderData header(ByteBufferAccessor in, ServedApi<?> api, short version) {
        try {
            return new RequestHeaderData(in, api.key().requestHeaderVersion(version));
        } catch (RuntimeException e) {
            throw new ProtocolViolation("header of " + api.key().name + " cannot be read: " + e.getMessage());
        }
    }

    private ServedApi.Decoded decode(ByteBufferAccessor in, ServedApi<?> api, short version) {
        try {
            int limit = shared.limits().maxControlFrameBytes();
            if (in.remaining() > limit && ProduceRequestScan.otherBytes(in.buffer(), version) > limit) {
                throw new ProtocolViolation("a produce request has more than " + limit + " bytes that are not records");
            }
            return api.decode(in, version);
        } catch (RuntimeException e) {
            throw new ProtocolViolation(api.key().name + " version " + version + " cannot be read: " + e.getMessage());
        }
    }

    private HandlerReply handleRequest(ServedApi<?> api, ServedApi.Decoded decoded, RequestContext call, Frame frame) {
        try {
            if (api.rights().isOfClusterOnly()) {
                call.require(ResourceType.CLUSTER, Resource.CLUSTER.name());
            }
            Errors exceeded = throttle.admit(api.key(), call.version());
            return exceeded == Errors.NONE
                    ? handleWithAuthor(api, decoded, call)
                    : failed(api, call, frame, exceeded.exception());
        } catch (AccessDenied denied) {
            return failed(api, call, frame, denied.error().exception());
        } catch (RuntimeException e) {
            shared.metrics().bug();
            shared.log().bug(address, api.key().name + " version " + call.version() + " failed", e);
            return failed(api, call, frame, new UnknownServerException("the request failed unexpectedly"));
        }
    }

    /** Names the client in the audit log, except for Produce and Fetch, which do not change the metadata. */
    private HandlerReply handleWithAuthor(ServedApi<?> api, ServedApi.Decoded decoded, RequestContext call) {
        return api.key() == ApiKeys.PRODUCE || api.key() == ApiKeys.FETCH
                ? decoded.response(call)
                : new ChangeAuthor(sasl.caller(), "kafka").call(() -> decoded.response(call));
    }

    private HandlerReply failed(ServedApi<?> api, RequestContext call, Frame frame, ApiException cause) {
        ApiMessage error = errorResponse(api, call.version(), frame, cause);
        if (error == null) {
            disconnect("a request without a response failed: " + cause.getMessage());
            return HandlerReply.NONE;
        }
        return new HandlerReply.Now(error);
    }

    /** Null if the request expects no response. */
    private static @Nullable ApiMessage errorResponse(
            ServedApi<?> api, short version, Frame frame, ApiException cause) {
        ByteBufferAccessor in = new ByteBufferAccessor(frame.body().duplicate().position(0));
        var _ = new RequestHeaderData(in, api.key().requestHeaderVersion(version));
        try {
            AbstractResponse error =
                    AbstractRequest.parseRequest(api.key(), version, in).request.getErrorResponse(0, cause);
            return error == null ? null : error.data();
        } catch (IllegalArgumentException | InvalidRequestException e) {
            throw new ProtocolViolation(api.key().name + " version " + version + " is invalid: " + e.getMessage());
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
            channel.shutdownInput();
        } catch (IOException alreadyClosed) {
            abort();
        }
    }

    /** Closes the connection immediately. Callable from any thread, repeatedly. */
    void abort() {
        try {
            channel.close();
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
