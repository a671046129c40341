package io.jofka.testing;

import io.jofka.testing.isolation.DateTimer;
import io.jofka.testing.isolation.NodeClassLoader;
import io.jofka.testing.isolation.NodeTimer;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node, waits for a reason to stop it, and stops it. The node's other threads descend from this one, so they
 * have the node's class loader as their context, and none of the test's thread-local values.
 */
final class NodeThread {
    private static final String SERVER = "io.jofka.node.boot.EmbeddedServer";

    private final String name;
    private final Map<String, String> settings;
    private final InstantSource calendar;
    private final String serverClass;
    private final Thread thread;
    private final CompletableFuture<List<?>> started = new CompletableFuture<>();
    /** Completes with whether leadership is to be handed over. */
    private final CompletableFuture<Boolean> stopRequest = new CompletableFuture<>();

    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final AtomicReference<@Nullable IllegalStateException> failure = new AtomicReference<>();
    /** Null after the stop, so that a test which keeps its node does not keep the memory. */
    private volatile @Nullable Object running;

    private volatile boolean killed;
    private boolean starting = true;

    NodeThread(Map<String, String> settings, InstantSource calendar) {
        this(settings, calendar, NodeClassLoader.shared(), SERVER);
    }

    NodeThread(Map<String, String> settings, InstantSource calendar, ClassLoader loader, String serverClass) {
        this.calendar = calendar;
        this.serverClass = serverClass;
        this.name = "Node " + settings.getOrDefault("server.node-id", "1");
        this.settings = Map.copyOf(settings);
        thread = Thread.ofPlatform()
                .name("jofka-embedded-node")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .unstarted(this::run);
        thread.setContextClassLoader(loader);
    }

    /** Returns the REST address, the Kafka address, the id and the data folder. If it throws, the node has stopped. */
    List<?> start() {
        thread.start();
        try {
            return started.get();
        } catch (InterruptedException e) {
            stop(false);
            Thread.currentThread().interrupt();
            throw new IllegalStateException(name + " was interrupted while it started.", e);
        } catch (ExecutionException e) {
            ended.join();
            Throwable cause = failure().map(Throwable.class::cast).orElseGet(e::getCause);
            throw new IllegalStateException(name + " cannot start. " + cause.getMessage(), cause);
        }
    }

    /** Returns when the node has stopped, or has exceeded its time for that. */
    void stop(boolean handOver) {
        requestStop(handOver);
        ended.join();
    }

    boolean isRunning() {
        return !ended.isDone();
    }

    /** Waits until this node knows that the given nodes can take replicas, or has stopped. */
    void awaitActive(List<Integer> ids, Duration longest) {
        long deadline = System.nanoTime() + longest.toNanos();
        for (Object server = running; server != null && isRunning(); server = running) {
            if (areActive(server, ids)) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(name + " has not seen the nodes " + ids + " become active.");
            }
        }
    }

    private static boolean areActive(Object server, List<Integer> ids) {
        try {
            return (Boolean)
                    server.getClass().getMethod("awaitActive", List.class).invoke(server, ids);
        } catch (ReflectiveOperationException e) {
            if (causeOf(e) instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException("The wait for the nodes " + ids + " has ended early.", causeOf(e));
        }
    }

    boolean isKilled() {
        return killed;
    }

    Optional<IllegalStateException> failure() {
        return Optional.ofNullable(failure.get());
    }

    private synchronized void requestStop(boolean handOver) {
        if (stopRequest.complete(handOver) && starting) {
            thread.interrupt();
        }
    }

    private void run() {
        DateTimer.acquire();
        try {
            Object server = createServer();
            running = server;
            try {
                started.complete((List<?>) server.getClass().getMethod("start").invoke(server));
            } catch (InvocationTargetException e) {
                started.completeExceptionally(causeOf(e));
                stopRequest.complete(false);
            }
            endStart();
            server.getClass().getMethod("stop", boolean.class).invoke(server, stopRequest.join());
        } catch (ReflectiveOperationException | LinkageError e) {
            fail("an unexpected error occurred", causeOf(e));
            started.completeExceptionally(e);
        } finally {
            running = null;
            NodeTimer.cancelOwn();
            DateTimer.release();
            ended.complete(null);
        }
    }

    private static Throwable causeOf(Throwable failure) {
        return failure.getCause() == null ? failure : failure.getCause();
    }

    /** An interrupt must not reach the steps that close files. */
    private synchronized void endStart() {
        starting = false;
        Thread.interrupted();
    }

    private Object createServer() throws ReflectiveOperationException {
        BiConsumer<String, Throwable> failed = this::fail;
        Consumer<String> abandoned = this::abandon;
        Runnable kill = this::kill;
        return Class.forName(serverClass, true, thread.getContextClassLoader())
                .getConstructor(Map.class, InstantSource.class, BiConsumer.class, Consumer.class, Runnable.class)
                .newInstance(settings, calendar, failed, abandoned, kill);
    }

    private void fail(String what, Throwable cause) {
        failure.compareAndSet(null, new IllegalStateException(name + " has failed: " + what + ": " + cause, cause));
        requestStop(false);
    }

    private void abandon(String why) {
        failure.compareAndSet(null, new IllegalStateException(name + " has " + why));
        ended.complete(null);
    }

    private void kill() {
        killed = true;
        requestStop(false);
    }
}
