package io.jofka.node.balance;

import io.jofka.api.model.BalanceStatus;
import io.jofka.node.common.Network;
import io.jofka.node.rest.JsonBroadcast;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Balancer}, and gets its status from the active controller. Thread-safe. */
public final class BalancerService implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(BalancerService.class.getName());
    private static final Network.Call STATUS = new Network.Call("BALANCE", Network.Lane.WAITING);
    private static final int IDLE_MS = 1_000;
    private static final int MOVING_MS = 200;
    private static final int REFRESH_MS = 2_000;

    private final Platform platform;
    private final Balancer balancer;

    /** Not virtual: a large plan would occupy one of the few carrier threads. */
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("jofka-balancer").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());

    /** The tick that all current requests for the status wait for. */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> refresh = new AtomicReference<>();

    public BalancerService(Platform platform, Extensions extensions, BalanceConfig config) {
        this.platform = platform;
        this.balancer = new Balancer(
                platform.node(), config, new PlatformCluster(platform, extensions, config.maxDiskPercent()));
        platform.net()
                .serve(
                        STATUS,
                        (_, _) -> CompletableFuture.completedFuture(
                                localStatus().map(JsonBroadcast::bytes).orElse(new byte[0])));
    }

    public void start() {
        boolean moving = balancer.status()
                .filter(status -> status.moving() > 0 && status.proposed() > 0)
                .isPresent();
        var _ = thread.schedule(
                () -> {
                    tick();
                    start();
                },
                moving ? MOVING_MS : IDLE_MS,
                TimeUnit.MILLISECONDS);
    }

    private void tick() {
        CompletableFuture<Boolean> awaited = refresh.getAndSet(null);
        try {
            balancer.tick(platform.images().current(), controller() == platform.nodeId());
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOGGER.log(System.Logger.Level.ERROR, "The balancer failed, and will try again", e);
            }
        }
        if (awaited != null) {
            awaited.complete(true);
        }
    }

    private int controller() {
        return platform.metadata().quorum().raftSummary().leader();
    }

    /** Empty if no active controller answers. Blocks. */
    public Optional<BalanceStatus> status() {
        int controller = controller();
        if (controller < 0 || controller == platform.nodeId()) {
            return localStatus();
        }
        byte[] response = platform.net()
                .call(controller, STATUS, new byte[0], 2 * REFRESH_MS)
                .exceptionally(_ -> new byte[0])
                .join();
        return response.length == 0 ? Optional.empty() : Optional.of(JsonBroadcast.read(response, BalanceStatus.class));
    }

    /** Waits for a tick, so that callers see their own changes. */
    private Optional<BalanceStatus> localStatus() {
        CompletableFuture<Boolean> own = new CompletableFuture<>();
        CompletableFuture<Boolean> pending = refresh.compareAndExchange(null, own);
        if (pending == null) {
            thread.execute(this::tick);
        }
        Objects.requireNonNullElse(pending, own)
                .completeOnTimeout(false, REFRESH_MS, TimeUnit.MILLISECONDS)
                .join();
        return balancer.status();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
