package io.jofka.node.kafka;

import com.google.common.util.concurrent.Uninterruptibles;
import io.jofka.node.common.DeferredWork;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * An event loop: one thread that waits for many {@link ClientSocket}s, and serves all that are ready in one pass. It never
 * waits for a single client. Thread-safe.
 */
final class SocketLoop {
    private static final System.Logger LOG = System.getLogger("io.jofka.kafka");

    /** A loop that hangs in a write to the disk must not keep the node from stopping. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(1);

    private final Selector selector;
    private final Thread thread;
    private final boolean appends;
    private final List<SelectionKey> ready = new ArrayList<>();

    /** At most one for each unanswered request. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private volatile boolean stopped;

    /** Starts the thread. */
    SocketLoop(String name, boolean appends) throws IOException {
        this.selector = Selector.open();
        this.appends = appends;
        this.thread = Thread.ofPlatform().name(name).daemon().start(this::run);
    }

    Selector selector() {
        return selector;
    }

    /** Whether this loop carries out small produce requests itself. Otherwise it only reads, and never uses the disk. */
    boolean appends() {
        return appends;
    }

    /** Runs a task that does not wait on this loop's thread, soon. A caller in a {@link DeferredWork} pass wakes it only at the end. */
    void execute(Runnable task) {
        if (Thread.currentThread().equals(thread)) {
            DeferredWork.submit(task);
        } else {
            tasks.add(task);
            DeferredWork.submit(selector::wakeup);
        }
    }

    private void run() {
        try (selector) {
            while (!stopped) {
                selector.select(ready::add);
                DeferredWork.collect(this::pass);
            }
        } catch (IOException e) {
            LOG.log(Level.ERROR, "the Kafka port cannot wait for its connections", e);
        }
    }

    private void pass() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            DeferredWork.runLogged(task);
        }
        for (SelectionKey key : ready) {
            if (key.attachment() instanceof ClientSocket socket) {
                socket.onReady(key, this);
            }
        }
        ready.clear();
    }

    /** Call after its sockets are closed. */
    void stop() {
        stopped = true;
        selector.wakeup();
        Uninterruptibles.joinUninterruptibly(thread, STOP_WAIT);
    }
}
