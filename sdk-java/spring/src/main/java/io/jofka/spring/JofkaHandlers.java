package io.jofka.spring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the methods with {@link JofkaListener} and {@link JofkaWorker}. It starts in the last phase of the application's start, and
 * stops in the first phase of its stop. It can be stopped and started again. Thread-safe.
 */
public final class JofkaHandlers implements SmartLifecycle, SmartInitializingSingleton {
    /** Longer than the SDK waits for a handler that ignores its interrupt. */
    private static final int ABORT_SECONDS = 15;

    private final HandlerMethods methods;
    private final JofkaProperties properties;
    private final Map<Endpoint, Endpoint.Running> started = new ConcurrentHashMap<>();
    private List<Endpoint> endpoints = List.of();
    private volatile boolean running;

    JofkaHandlers(HandlerMethods methods, JofkaProperties properties) {
        this.methods = methods;
        this.properties = properties;
    }

    @Override
    public synchronized void afterSingletonsInstantiated() {
        endpoints = methods.findAll();
    }

    @Override
    public boolean isAutoStartup() {
        return properties.autoStartup();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Starts all listeners and workers, and returns without waiting for a node. */
    @Override
    public synchronized void start() {
        if (running) {
            return;
        }
        for (Endpoint endpoint : endpoints) {
            try {
                started.put(endpoint, endpoint.start().get());
            } catch (RuntimeException mistake) {
                stop();
                throw new IllegalStateException(
                        "The method " + endpoint.name() + " cannot handle records: " + mistake.getMessage(), mistake);
            }
        }
        running = true;
    }

    /** Stops all listeners and workers at the same time. Handlers are interrupted after {@code jofka.stop-timeout}. */
    @Override
    public synchronized void stop() {
        running = false;
        ExecutorService closing = Executors.newCachedThreadPool(task -> new Thread(task, "jofka-stop"));
        started.values().forEach(endpoint -> closing.execute(endpoint.close()));
        started.clear();
        closing.shutdown();
        try {
            if (!closing.awaitTermination(properties.stopTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
                // an interrupted close interrupts the handlers
                closing.shutdownNow();
                closing.awaitTermination(ABORT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            closing.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    /** Returns why started listeners and workers cannot work at the moment, by their bean and method. */
    public Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        started.forEach((endpoint, state) ->
                state.problem().get().ifPresent(problem -> problems.put(endpoint.name(), problem)));
        return problems;
    }
}
