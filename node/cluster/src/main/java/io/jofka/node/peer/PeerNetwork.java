package io.jofka.node.peer;

import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.grpc.GrpcConfig;
import io.helidon.webserver.grpc.GrpcRouting;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import io.jofka.node.common.SystemClock;
import io.jofka.node.tls.PeerTls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * {@link Network} over gRPC. Helidon serves control calls, and Netty serves bulk calls on a port of their own
 * (docs/internals/decisions/0013-bulk-over-netty.md); the calling side uses Netty for both. Thread-safe. Lifecycle: {@link
 * #serve} for every type, {@link #open}, calls, {@link #close}.
 */
public final class PeerNetwork implements Network, AutoCloseable {
    private static final int LOOPS = 2;
    private static final int CLOSE_MS = 1_000;
    private static final int HANDSHAKE_S = 5;
    private static final int KEEP_ALIVE_S = 30;
    private static final int KEEP_ALIVE_TIMEOUT_S = 10;
    private static final int PERMITTED_KEEP_ALIVE_S = 5;

    /** Kept here because the level of a logger is lost when it is garbage-collected. */
    private static final Logger CHANNELS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    private final PeerConfig config;
    private final IntFunction<Optional<PeerAddress>> addresses;
    private final Optional<PeerEncryption> encryption;
    private final Clock clock;
    private final PeerCalls calls;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            LOOPS, new DefaultThreadFactory("jofka-peer", true), NioIoHandler.newFactory());
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("jofka-peer-", 0).factory());
    private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("jofka-peer-timer").daemon().factory());
    private final Map<Port, Entry> channels = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong lastCall = new AtomicLong();
    private final PeerContacts contacts = new PeerContacts();
    private final PeerTlsDetection tlsDetection = new PeerTlsDetection();
    private final Map<CallTarget, Semaphore> callPermits = new ConcurrentHashMap<>();
    private @Nullable WebServer control;
    private @Nullable Server bulk;
    private volatile boolean closed;

    private record Port(int node, Lane lane) {}

    /** A node and a type of call: waiting calls of one type never cause calls of another to be rejected. */
    private record CallTarget(int node, Call call) {}

    record Target(String host, int port, boolean encrypted) {}

    private record Entry(Target target, PeerChannel channel) {}

    /** Without encryption. */
    public PeerNetwork(PeerConfig config, IntFunction<Optional<PeerAddress>> addresses) {
        this(config, addresses, Optional.empty(), new SystemClock(), MemoryBudget.ofHeap());
    }

    /**
     * @param addresses where a node listens; looked up for every call, so it may change
     * @param tls present if this node can encrypt its connections to others
     * @param clock decides when connections are made anew; the timeouts of calls pass in real time
     */
    public PeerNetwork(
            PeerConfig config,
            IntFunction<Optional<PeerAddress>> addresses,
            Optional<PeerTls> tls,
            Clock clock,
            MemoryBudget memory) {
        this.config = config;
        this.clock = clock;
        this.encryption = tls.map(PeerEncryption::new);
        this.addresses = addresses;
        this.timers.setRemoveOnCancelPolicy(true);
        this.calls = new PeerCalls(config, timers, memory.account(MemoryBudget.Part.PEER_REQUESTS));
        if (CHANNELS.getLevel() == null) {
            // it warns about every failed lookup of a host name, ten times a second
            CHANNELS.setLevel(Level.SEVERE);
        }
    }

    @Override
    public void serve(Call call, Handler handler) {
        calls.register(call, handler);
    }

    /**
     * Starts to listen.
     *
     * @throws IOException if a port is not available; the message names it, and the other port is released
     */
    public void open() throws IOException {
        WebServer first = openControl();
        if (!first.isRunning()) {
            // the web server only logs why
            throw new BindException("cannot listen on internal port " + config.port());
        }
        try {
            bulk = openBulk();
            control = first;
        } catch (IOException e) {
            first.stop();
            throw new BindException("cannot listen on internal port " + config.bulkPort() + ": "
                    + (e.getCause() == null ? e.getMessage() : e.getCause().getMessage()));
        }
    }

    private WebServer openControl() throws BindException {
        try {
            requireFreePort();
            WebServerConfig.Builder server = WebServer.builder();
            encryption.ifPresent(tls -> tls.encrypt(server));
            return server.host(config.host())
                    .port(config.port())
                    .shutdownHook(false)
                    .featuresDiscoverServices(false)
                    .connectionOptions(options -> options.tcpNoDelay(true))
                    .maxTcpConnections(config.maxConnections())
                    .shutdownGracePeriod(Duration.ofMillis(CLOSE_MS))
                    .addProtocol(GrpcConfig.builder()
                            .maxReadBufferSize(config.maxControlBytes())
                            .build())
                    .addRouting(GrpcRouting.builder().service(calls.controlService()))
                    .build()
                    .start();
        } catch (IOException | RuntimeException e) {
            throw new BindException("cannot listen on internal port " + config.port() + ": "
                    + (e.getCause() == null ? e.getMessage() : e.getCause().getMessage()));
        }
    }

    /** A web server that cannot listen logs a stack trace and keeps its socket. */
    private void requireFreePort() throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(config.host(), config.port()));
        }
    }

    private Server openBulk() throws IOException {
        return bulkServer(new InetSocketAddress(config.host(), config.bulkPort()))
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .channelFactory(() -> new BoundedServerChannel(config.maxConnections()))
                .executor(threads)
                .maxInboundMessageSize(config.maxBulkBytes())
                .flowControlWindow(4 << 20)
                .handshakeTimeout(HANDSHAKE_S, TimeUnit.SECONDS)
                .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_S, TimeUnit.SECONDS)
                .permitKeepAliveTime(PERMITTED_KEEP_ALIVE_S, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(calls.bulkService())
                .build()
                .start();
    }

    private NettyServerBuilder bulkServer(InetSocketAddress address) {
        if (encryption.isEmpty()) {
            return NettyServerBuilder.forAddress(address);
        }
        PeerEncryption tls = encryption.get();
        return tls.isRequired()
                ? NettyServerBuilder.forAddress(address).sslContext(tls.server())
                : NettyServerBuilder.forAddress(address, OptionalTlsNegotiator.credentials(tls.server()));
    }

    /** Where this node listens; only after {@link #open}. */
    public PeerAddress address() {
        WebServer first = control;
        Server second = bulk;
        if (first == null || second == null) {
            throw new IllegalStateException("not open");
        }
        return new PeerAddress(config.host(), first.port(), second.getPort());
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        if (closed) {
            return CompletableFuture.failedFuture(new Unreachable("this node is shutting down"));
        }
        Optional<PeerAddress> address = addresses.apply(node);
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(new Unreachable("node " + node + " has no known address"));
        }
        if (request.length > calls.maxBodyBytes(call)) {
            return CompletableFuture.failedFuture(
                    new Rejected("a request of " + request.length + " bytes is too large"));
        }
        Semaphore permit =
                callPermits.computeIfAbsent(new CallTarget(node, call), _ -> new Semaphore(config.maxPendingCalls()));
        if (!permit.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new Unreachable("too many calls of type " + call + " are waiting for node " + node));
        }
        int limitedTimeoutMs = Math.clamp(timeoutMs, 1, ServedCall.MAX_TIMEOUT_MS);
        CompletableFuture<byte[]> response;
        try {
            response = channel(node, call.lane(), address.get())
                    .call(
                            calls.request(node, call, request, limitedTimeoutMs),
                            limitedTimeoutMs,
                            call.equals(Call.REPLICA));
        } catch (RejectedExecutionException e) {
            permit.release();
            return CompletableFuture.failedFuture(new Unreachable("this node is shutting down"));
        }
        long id = lastCall.incrementAndGet();
        waiting.put(id, response);
        var _ = response.whenComplete((_, failure) -> {
            contacts.recordResult(node, failure);
            tlsDetection.recordResult(node, failure == null || failure instanceof Rejected, clock.nanos());
            waiting.remove(id);
            permit.release();
        });
        if (closed) {
            end(response);
        }
        return response;
    }

    /** Why a node did not answer the latest call; empty if it did. */
    public Optional<String> failure(int node) {
        return contacts.failure(node);
    }

    /** A node that has moved gets a new connection; the old one is closed after its last call. */
    private PeerChannel channel(int node, Lane lane, PeerAddress address) {
        Target target =
                new Target(address.host(), lane == Lane.BULK ? address.bulkPort() : address.port(), isEncrypted(node));
        Port port = new Port(node, lane);
        Entry entry = channels.get(port);
        if (entry != null && entry.target().equals(target)) {
            return entry.channel();
        }
        return channels.compute(port, (_, before) -> {
                    if (before != null && before.target().equals(target)) {
                        return before;
                    }
                    if (before != null) {
                        before.channel().retire();
                    }
                    return new Entry(target, connection(node, lane == Lane.BULK, target));
                })
                .channel();
    }

    private boolean isEncrypted(int node) {
        return encryption.isPresent()
                && (encryption.get().isRequired() || tlsDetection.isEncrypted(node, clock.nanos()));
    }

    private PeerChannel connection(int node, boolean large, Target target) {
        return new PeerChannel(
                "node " + node + " at " + target.host() + ":" + target.port(),
                () -> channelTo(target),
                !large,
                large ? config.maxBulkBytes() : config.maxControlBytes(),
                threads,
                timers,
                clock);
    }

    private NettyChannelBuilder channelTo(Target target) {
        NettyChannelBuilder channel =
                NettyChannelBuilder.forAddress(target.host(), target.port()).eventLoopGroup(loops);
        return target.encrypted() ? channel.sslContext(encryption.orElseThrow().client()) : channel.usePlaintext();
    }

    private static void end(CompletableFuture<byte[]> response) {
        response.completeExceptionally(new NoResponse("this node is shutting down"));
    }

    /** Ends all calls and stops listening; returns within about two seconds. */
    @Override
    public void close() {
        closed = true;
        calls.close();
        channels.values().forEach(entry -> entry.channel().close());
        Server second = bulk;
        if (second != null) {
            second.shutdownNow();
        }
        WebServer first = control;
        if (first != null) {
            first.stop();
            calls.endControlThreads(Duration.ofMillis(CLOSE_MS));
        }
        // the threads that would complete these calls end here
        waiting.values().forEach(PeerNetwork::end);
        timers.shutdownNow();
        var _ = loops.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
        threads.shutdown();
    }
}
