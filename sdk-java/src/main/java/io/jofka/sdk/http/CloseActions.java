package io.jofka.sdk.http;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** What must happen before a client closes its connections, such as leaving a group. Thread-safe. */
public final class CloseActions {
    private final Set<Runnable> actions = ConcurrentHashMap.newKeySet();

    CloseActions() {}

    /** Adds an action, which must end within seconds. */
    public void add(Runnable action) {
        actions.add(action);
    }

    public void remove(Runnable action) {
        actions.remove(action);
    }

    /** Runs each action once. They have threads of their own, so that they overlap and an interrupt does not cut them short. */
    void run() {
        CompletableFuture.allOf(List.copyOf(actions).stream()
                        .filter(actions::remove)
                        .map(action -> CompletableFuture.runAsync(
                                action,
                                task -> Thread.ofVirtual().name("jofka-close").start(task)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }
}
