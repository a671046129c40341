package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeferredWorkTest {
    private final List<String> done = new ArrayList<>();

    @Test
    void outsideOfAPassATaskRunsAtOnce() {
        DeferredWork.submit(() -> done.add("task"));
        assertThat(done, contains("task"));
    }

    @Test
    void tasksFollowThePassAndTheTasksOfTasksComeLast() {
        DeferredWork.collect(() -> {
            DeferredWork.submit(() -> {
                DeferredWork.submit(() -> done.add("flush"));
                done.add("first write");
            });
            DeferredWork.submit(() -> done.add("second write"));
            done.add("pass");
        });
        assertThat(done, contains("pass", "first write", "second write", "flush"));
    }

    @Test
    void aPassThatFailsStillRunsItsTasks() {
        assertThrows(
                IllegalStateException.class,
                () -> DeferredWork.collect(() -> {
                    DeferredWork.submit(() -> done.add("task"));
                    throw new IllegalStateException("planted");
                }));
        assertThat(done, contains("task"));
    }
}
