package io.jofka.node.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.jofka.node.common.ByteStrings;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.peer.proto.PeerRequest;
import io.jofka.node.peer.proto.PeerResponse;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;

/**
 * Connection to one port of another node. Opened on demand, kept, and replaced soon after it breaks or has not answered
 * for too long. Thread-safe.
 *
 * <p>The stream of a control call is never reset, since resets can make the server close the whole connection
 * (docs/internals/decisions/0014-no-resets.md). The caller's future ends at its deadline, the stream a moment later by the
 * server's timeout. Streams that do not end this way belong to a dead connection and end with it.
 */
final class PeerChannel {
    private static final int CONNECT_MS = 1_000;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int KEEP_ALIVE_S = 10;
    private static final int KEEP_ALIVE_TIMEOUT_S = 5;

    /** A connection is replaced after this many unanswered calls in a row ... */
    private static final int MAX_TIMED_OUT_CALLS = 3;

    /**
     * ... if this much time has passed since the first of them; the server's timeout sends a response within that time.
     */
    private static final long DEAD_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String name;
    private final boolean control;
    private final Executor threads;
    private final ScheduledExecutorService timers;
    private final Supplier<ManagedChannel> channelFactory;
    private final Clock clock;
    private final AtomicLong retriedNanos;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile Connection connection;
    private volatile boolean closed;
    private volatile boolean retired;

    /** One connection and its unanswered calls. */
    private static final class Connection {
        private final ManagedChannel channel;
        private final CallStreams streams;

        @GuardedBy("this")
        private int unanswered;

        @GuardedBy("this")
        private long silentNanos;

        Connection(ManagedChannel channel) {
            this.channel = channel;
            this.streams = new CallStreams(channel);
        }

        synchronized void responded() {
            unanswered = 0;
        }

        /** Counts an unanswered call; returns true if the connection should be replaced. */
        synchronized boolean isDead(long now) {
            if (unanswered++ == 0) {
                silentNanos = now;
            }
            return unanswered >= MAX_TIMED_OUT_CALLS && now - silentNanos >= DEAD_AFTER_NANOS;
        }
    }

    /** @param channels starts the configuration of a connection to the port */
    PeerChannel(
            String name,
            Supplier<NettyChannelBuilder> channels,
            boolean control,
            int maxBytes,
            Executor threads,
            ScheduledExecutorService timers,
            Clock clock) {
        this.name = name;
        this.control = control;
        this.threads = threads;
        this.timers = timers;
        this.clock = clock;
        this.retriedNanos = new AtomicLong(clock.nanos() - RETRY_NANOS);
        this.channelFactory = () -> channels.get()
                .channelType(NioSocketChannel.class)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
                .withOption(ChannelOption.TCP_NODELAY, true)
                .executor(threads)
                .maxInboundMessageSize(maxBytes)
                .flowControlWindow(WINDOW_BYTES)
                .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_S, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .build();
        this.connection = new Connection(channelFactory.get());
    }

    /** @param callerWaits whether a thread waits for the future, so that its completion triggers no long work */
    CompletableFuture<byte[]> call(PeerRequest request, int timeoutMs, boolean callerWaits) {
        Connection used = connection;
        reconnect(used.channel);
        CompletableFuture<byte[]> future = new CompletableFuture<>();
        waiting.incrementAndGet();
        var _ = future.whenComplete((_, _) -> {
            if (waiting.decrementAndGet() == 0 && retired) {
                close();
            }
        });
        Outcome outcome = new Outcome(used, future);
        Runnable onTimeout;
        if (control) {
            // the response takes one thread this way, instead of one for each of its frames
            CallOptions direct = CallOptions.DEFAULT.withExecutor(Runnable::run);
            ClientCalls.asyncUnaryCall(
                    used.channel.newCall(PeerCalls.CALL, direct), request, new OffloadedOutcome(outcome));
            onTimeout = () -> timedOut(used, future);
        } else {
            Runnable cancel = used.streams.call(request, callerWaits ? outcome : new OffloadedOutcome(outcome));
            onTimeout = () -> {
                if (future.completeExceptionally(new Network.NoResponse(name + " did not answer in time"))) {
                    cancel.run();
                }
            };
        }
        if (!future.isDone()) {
            ScheduledFuture<?> timer =
                    timers.schedule(() -> threads.execute(onTimeout), timeoutMs, TimeUnit.MILLISECONDS);
            var _ = future.whenComplete((_, _) -> timer.cancel(false));
        }
        return future;
    }

    /** Delivers an outcome on a thread that may be blocked. */
    private final class OffloadedOutcome implements StreamObserver<PeerResponse> {
        private final Outcome outcome;
        private boolean answered;

        OffloadedOutcome(Outcome outcome) {
            this.outcome = outcome;
        }

        @Override
        public void onNext(PeerResponse response) {
            answered = true;
            threads.execute(() -> outcome.onNext(response));
        }

        @Override
        public void onError(Throwable failure) {
            threads.execute(() -> outcome.onError(failure));
        }

        @Override
        public void onCompleted() {
            if (!answered) {
                threads.execute(outcome::onCompleted);
            }
        }
    }

    /** Completes the future with the response. Even a late response shows that the connection works. */
    private final class Outcome implements StreamObserver<PeerResponse> {
        private final Connection used;
        private final CompletableFuture<byte[]> future;

        Outcome(Connection used, CompletableFuture<byte[]> future) {
            this.used = used;
            this.future = future;
        }

        @Override
        public void onNext(PeerResponse response) {
            used.responded();
            switch (response.getOutcomeCase()) {
                case BODY -> future.complete(ByteStrings.array(response.getBody()));
                case REJECTED ->
                    future.completeExceptionally(new Network.Rejected(name + ": " + response.getRejected()));
                case UNKNOWN ->
                    future.completeExceptionally(new Network.NoResponse(name + ": " + response.getUnknown()));
                case OUTCOME_NOT_SET -> future.complete(new byte[0]);
            }
        }

        @Override
        public void onError(Throwable failure) {
            future.completeExceptionally(failure(failure));
        }

        @Override
        public void onCompleted() {
            if (!future.isDone()) {
                future.completeExceptionally(new Network.NoResponse(name + " sent no response"));
            }
        }
    }

    private void timedOut(Connection used, CompletableFuture<byte[]> future) {
        if (future.completeExceptionally(new Network.NoResponse(name + " did not answer in time"))
                && used.isDead(clock.nanos())) {
            renew(used);
        }
    }

    /** Replaces a connection: the operating system detects a broken one only after minutes. */
    private synchronized void renew(Connection dead) {
        if (connection == dead && !closed) {
            connection = new Connection(channelFactory.get());
            dead.channel.shutdownNow();
        }
    }

    /** Ends the library's growing pause between connection attempts, so that a restarted node is found immediately. */
    private void reconnect(ManagedChannel channel) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            long now = clock.nanos();
            long last = retriedNanos.get();
            if (now - last >= RETRY_NANOS && retriedNanos.compareAndSet(last, now)) {
                channel.resetConnectBackoff();
            }
        }
    }

    private Network.NetFailure failure(Throwable failure) {
        Status status = switch (failure) {
            case StatusRuntimeException e -> e.getStatus();
            case StatusException e -> e.getStatus();
            default -> Status.UNKNOWN.withCause(failure);
        };
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)) {
                return new Network.PortClosed(name + " refused the connection: " + cause.getMessage());
            }
            if (cause instanceof ConnectException) {
                return new Network.Unreachable(name + " cannot be reached: " + cause.getMessage());
            }
            if (cause instanceof SSLHandshakeException || cause instanceof NotSslRecordException) {
                String reason = cause instanceof NotSslRecordException ? "it has no TLS" : cause.getMessage();
                return new Network.FailedHandshake(name, reason);
            }
            if (cause instanceof Http2Exception
                    && String.valueOf(cause.getMessage()).contains("was not SETTINGS")) {
                return new Network.FailedHandshake(
                        name,
                        "it requires TLS, while this node lacks jofka.peer.tls=true, or that is no internal port");
            }
            if (cause instanceof UnknownHostException) {
                return new Network.Unreachable(name + " cannot be reached: the host name is unknown");
            }
        }
        if (String.valueOf(status.getDescription()).contains("closed while performing TLS negotiation")) {
            return new Network.FailedHandshake(name, "it hangs up, as a node does that has no TLS");
        }
        return switch (status.getCode()) {
            case UNIMPLEMENTED, INVALID_ARGUMENT ->
                new Network.Rejected(name + " rejected the call: " + status.getDescription());
            // also a response that is too large: the request was carried out
            default ->
                new Network.NoResponse(name + " did not answer: " + status.getCode()
                        + (status.getDescription() == null ? "" : ", " + status.getDescription()));
        };
    }

    /**
     * Closes the connection once its waiting calls have ended; for a node that has moved. The library's own orderly
     * shutdown fails new calls while the connection is still being established.
     */
    void retire() {
        retired = true;
        if (waiting.get() == 0) {
            close();
        }
    }

    synchronized void close() {
        closed = true;
        connection.channel.shutdownNow();
    }
}
