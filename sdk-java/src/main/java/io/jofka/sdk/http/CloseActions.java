package io.jofka.sdk.http;

import io.jofka.sdk.runtime.Threads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** What must happen before a client closes its connections, such as leaving a group. Thread-safe. */
public final class CloseActions {
    /** In the order of their actions: handlers may still send records, and listeners commit before their members leave. */
    public enum Stage {
        HANDLERS,
        PRODUCERS,
        MEMBERS
    }

    private final Map<Runnable, Stage> actions = new ConcurrentHashMap<>();

    CloseActions() {}

    /** Adds an action, which must end within seconds. */
    public void add(Stage stage, Runnable action) {
        actions.put(action, stage);
    }

    public void remove(Runnable action) {
        actions.remove(action);
    }

    /** Runs each action once. They have threads of their own, so that they overlap and an interrupt does not cut them short. */
    void run() {
        for (Stage stage : Stage.values()) {
            CompletableFuture.allOf(List.copyOf(actions.keySet()).stream()
                            .filter(action -> actions.remove(action, stage))
                            .map(action -> CompletableFuture.runAsync(action, Threads.platformExecutor("jofka-close")))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
    }
}
