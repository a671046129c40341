package io.jofka.node.kafka;

import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.security.AccessControl;
import io.jofka.node.settings.Loopback;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Serves the Kafka protocol on one port per listener, plain or with TLS, with one thread per connection. All
 * ports share the limits. {@link #bind} opens the ports, after which clients can connect and wait; {@link #start} starts
 * serving them. The methods must be called by a single owner; connections run on their own threads.
 */
public final class KafkaListener {
    private static final Logger LOG = System.getLogger("io.jofka.kafka");
    private static final int BACKLOG = 1024;
    private static final long REAPER_STEP_MS = 1_000;
    private static final long ACCEPT_PAUSE_MS = 100;

    private final KafkaConfig config;
    private final Supplier<SSLEngine> engines;

    /** Handshakes, milliseconds of computing each, leave half of the processors to other work. */
    private final Semaphore handshakes =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    private final Clock clock;
    private final ListenerMetrics metrics;
    private final RateLimitedLog log;
    private final ListenerContext shared;
    private final ConnectionThreads threads = new ConnectionThreads();
    private final SocketLoops loops = new SocketLoops();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger open = new AtomicInteger();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Port> ports = new ArrayList<>();

    private volatile LongSupplier maxConnections;

    /** @param isSecond whether it is the {@linkplain Loopback second loopback address} of its listener */
    private record Port(BindAddress address, ServerSocketChannel server, boolean isSecond) {}

    /**
     * Does not open the ports yet. Fails only if the system cannot create a socket.
     *
     * @param engines called for each connection to an encrypted listener
     */
    public KafkaListener(
            KafkaConfig config,
            ApiTable apis,
            Clock clock,
            MeterRegistry registry,
            Supplier<SSLEngine> engines,
            AccessControl access,
            MemoryBudget budget)
            throws IOException {
        this.config = config;
        this.engines = engines;
        this.clock = clock;
        this.metrics = new ListenerMetrics(registry, apis, clock);
        this.log = new RateLimitedLog(clock);
        KafkaLimits limits = config.limits();
        this.maxConnections = limits::maxConnections;
        ListenerContext.Memory memory =
                ListenerContext.Memory.of(limits, budget.account(MemoryBudget.Part.KAFKA_REQUESTS));
        ChunkPool requests = memory.requests();
        this.shared = new ListenerContext(
                apis, limits, clock, memory, new ListenerContext.Reports(metrics, log), access, this::ended);
        for (BindAddress address : config.binds()) {
            ports.add(new Port(address, ServerSocketChannel.open(), false));
        }
        metrics.gauge(registry, "jofka.kafka.connections", "Open connections", open::get);
        metrics.gauge(
                registry, "jofka.kafka.request.memory.bytes", "Memory allocated to requests", requests::usedBytes);
        metrics.gauge(
                registry, "jofka.kafka.request.memory.waiting", "Connections waiting for memory", requests::waiting);
    }

    /** From now on, a limit of connections in the metadata overrides that of the start. */
    public KafkaListener limitedBy(MetadataImages images, EffectiveConfigs configs) {
        int atStart = config.limits().maxConnections();
        maxConnections = () -> configs.nodeNumber(images.current(), OtherBrokerKeys.MAX_CONNECTIONS, atStart);
        return this;
    }

    /**
     * Opens the ports; {@link #ports} is available afterwards.
     *
     * @throws BindException if a port is not available; the message names the listener and its address
     */
    public void bind() throws IOException {
        for (Port port : ports) {
            BindAddress address = port.address();
            String name = address.listener() + " on " + address.host() + ":" + address.port();
            InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
            if (socket.isUnresolved()) {
                throw new BindException(name + ": the name cannot be resolved");
            }
            try {
                port.server().setOption(StandardSocketOptions.SO_REUSEADDR, true);
                port.server().bind(socket, BACKLOG);
            } catch (BindException e) {
                throw new BindException(name + ": " + e.getMessage());
            }
        }
        for (Port port : List.copyOf(ports)) {
            Optional<InetSocketAddress> second = Loopback.second(
                    port.address().host(), port.server().socket().getLocalPort());
            if (second.isPresent()) {
                ports.add(new Port(port.address(), ServerSocketChannel.open(), true));
                ports.getLast().server().bind(second.get(), BACKLOG);
            }
        }
    }

    /** The port in use by {@link KafkaConfig#LISTENER}. */
    public int port() throws IOException {
        return ports().getOrDefault(KafkaConfig.LISTENER, -1);
    }

    /** The ports in use, by listener. */
    public Map<String, Integer> ports() throws IOException {
        Map<String, Integer> open = new HashMap<>();
        for (Port port : ports) {
            if (port.server().getLocalAddress() instanceof InetSocketAddress address) {
                open.put(port.address().listener(), address.getPort());
            }
        }
        return open;
    }

    /** Starts accepting connections. */
    public void start() throws IOException {
        loops.start();
        ports.forEach(port -> Thread.ofVirtual().name("kafka-accept").start(() -> accept(port)));
        Thread.ofVirtual().name("kafka-reaper").start(this::reap);
    }

    /** Number of open connections. */
    public int connections() {
        return open.get();
    }

    /**
     * Stops accepting connections, waits up to {@code drainMs} for current requests to be answered, then closes all
     * connections.
     */
    public void stop(int drainMs) throws InterruptedException {
        for (Port port : ports) {
            try {
                port.server().close();
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "closing the port of listener " + port.address().listener() + " failed",
                        e);
            }
        }
        long deadline = clock.nanos() + drainMs * 1_000_000L;
        connections.forEach(Connection::drain);
        while (open.get() > 0 && clock.nanos() < deadline) {
            if (stopped.await(5, TimeUnit.MILLISECONDS)) {
                break;
            }
        }
        connections.forEach(Connection::abort);
        loops.stop();
        stopped.countDown();
    }

    private void accept(Port port) {
        while (true) {
            try {
                admit(port.server().accept(), port);
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException e) {
                log.warn("the Kafka port cannot accept a connection", e);
                if (pause(ACCEPT_PAUSE_MS)) {
                    return;
                }
            }
        }
    }

    private void admit(SocketChannel channel, Port port) {
        long max = maxConnections.getAsLong();
        if (open.incrementAndGet() > max) {
            open.decrementAndGet();
            metrics.connectionRejected();
            log.warn("Kafka connection refused: " + max + " are open", null);
            close(channel);
            return;
        }
        Connection connection = null;
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            ClientSocket socket = new ClientSocket(channel, loops);
            connection = new Connection(
                    socket,
                    transport(socket, port.address()),
                    name(channel.getRemoteAddress(), port),
                    port.address(),
                    shared);
        } catch (IOException goneAlready) {
            open.decrementAndGet();
            close(channel);
        }
        if (connection != null) {
            metrics.connectionAccepted();
            connections.add(connection);
            threads.start(connection);
            if (!port.server().isOpen()) {
                connection.drain();
            }
        }
    }

    private TransportLayer transport(ClientSocket socket, BindAddress bind) {
        if (!bind.protocol().encrypted()) {
            return new PlaintextLayer(socket);
        }
        ChunkPool pool = shared.memory().responses();
        return shared.access().authorizer().policy().acceptsAllClients()
                ? new OptionalTlsLayer(socket, first -> new TlsLayer(socket, engines.get(), handshakes, pool, first))
                : new TlsLayer(socket, engines.get(), handshakes, pool);
    }

    private static String name(SocketAddress address, Port port) {
        return address instanceof InetSocketAddress internet
                ? (port.isSecond() ? Loopback.IPV4 : internet.getAddress().getHostAddress()) + ":" + internet.getPort()
                : address.toString();
    }

    private void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            log.warn("closing a connection failed", e);
        }
    }

    private void ended(Connection connection) {
        if (connections.remove(connection)) {
            open.decrementAndGet();
        }
    }

    private void reap() {
        while (!pause(REAPER_STEP_MS)) {
            long now = clock.nanos();
            connections.forEach(connection -> connection.checkTimeouts(now));
        }
    }

    /** Returns whether the listener was stopped. */
    private boolean pause(long ms) {
        try {
            return stopped.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }
}
