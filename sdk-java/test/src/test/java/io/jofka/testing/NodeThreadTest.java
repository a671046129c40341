package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeThreadTest {
    private static final CompletableFuture<Boolean> RELEASED = new CompletableFuture<>();

    /** A real node would report this only after 90 seconds. */
    public static final class StuckServer {
        private final Consumer<String> abandoned;

        public StuckServer(
                Map<String, String> settings,
                InstantSource calendar,
                BiConsumer<String, Throwable> failed,
                Consumer<String> abandoned,
                Runnable killed) {
            this.abandoned = abandoned;
        }

        public List<String> start() {
            return List.of();
        }

        public void stop(boolean handOver) {
            abandoned.accept("not stopped");
            RELEASED.join();
        }
    }

    @Test
    @Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnANodeThatDoesNotStop() {
        NodeThread node = new NodeThread(
                Map.of(), InstantSource.system(), StuckServer.class.getClassLoader(), StuckServer.class.getName());
        node.start();
        try {
            node.stop(true);
            assertThat(node.isRunning(), is(false));
            assertThat(node.failure().orElseThrow().getMessage(), is("Node 1 has not stopped"));
        } finally {
            RELEASED.complete(true);
        }
    }
}
