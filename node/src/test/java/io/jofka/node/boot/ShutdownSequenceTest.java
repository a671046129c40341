package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ShutdownSequenceTest {
    private final List<String> closed = new CopyOnWriteArrayList<>();
    private final List<String> late = new CopyOnWriteArrayList<>();

    @Test
    void aFailureDoesNotKeepTheNextComponentOpen() {
        try (ShutdownSequence stop = new ShutdownSequence(ended -> ended.await(1, TimeUnit.HOURS), late::add)) {
            stop.step("first", () -> {
                closed.add("first");
                throw new IOException("expected by this test");
            });
            stop.step("second", () -> closed.add("second"));
        }
        assertThat(closed, contains("first", "second"));
        assertThat(late, empty());
    }

    @Test
    void allStepsShareOneDeadlineAndTheOneThatTakesTooLongIsNamed() {
        CountDownLatch stuck = new CountDownLatch(1);
        CountDownLatch passed = new CountDownLatch(1);
        AtomicInteger deadlines = new AtomicInteger();
        ShutdownSequence.Deadline deadline = _ -> {
            deadlines.incrementAndGet();
            passed.await();
            return false;
        };
        try (ShutdownSequence stop = new ShutdownSequence(deadline, what -> {
            late.add(what);
            stuck.countDown();
        })) {
            stop.step("quick", () -> closed.add("quick"));
            stop.step("stuck", () -> {
                passed.countDown();
                stuck.await();
            });
        }
        assertThat(late, contains("stuck"));
        assertThat(deadlines.get(), is(1));
    }
}
