package io.jofka.node.rest.stream;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.rest.OpenAccess;
import io.jofka.node.sim.SimulatedClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(30)
@ExtendWith(OpenAccess.class)
class StreamGuardTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final SimulatedClock clock = new SimulatedClock();
    private final StreamGuard guard = new StreamGuard(clock, LIMIT);

    /** A connection whose client takes this long to read, while the guard looks. */
    private OutputStream connection(Duration delay) {
        return new OutputStream() {
            @Override
            public void write(int b) {
                clock.advanceMs(delay.toMillis());
                guard.sweep();
            }

            @Override
            public void write(byte[] bytes, int from, int size) {
                write(0);
            }
        };
    }

    @Test
    void aWriteThatEndsWhileItIsInterruptedFailsAndLeavesNoInterruptBehind() {
        GuardedStream stream = guard.open(connection(LIMIT.plusSeconds(1)));
        assertThrows(IOException.class, () -> stream.write(1));
        assertThat(Thread.interrupted(), is(false));
    }

    @Test
    void aSlowReaderWithinTheLimitIsServed() throws IOException {
        GuardedStream stream = guard.open(connection(LIMIT));
        stream.write(1);
        stream.write(1);
        assertThat(Thread.interrupted(), is(false));
        assertThat(stream.slowestNanos(), is(LIMIT.toNanos()));
    }

    @Test
    void timeBetweenWritesDoesNotCount() throws IOException {
        GuardedStream stream = guard.open(OutputStream.nullOutputStream());
        stream.write(1);
        clock.advanceMs(LIMIT.multipliedBy(10).toMillis());
        guard.sweep();
        assertThat(Thread.interrupted(), is(false));
    }

    @Test
    void aClientThatIsStillSendingMayReadLater() throws IOException {
        GuardedStream stream = guard.open(connection(LIMIT.multipliedBy(10)));
        stream.suspendLimit(true);
        stream.write(1);
        stream.suspendLimit(false);
        assertThrows(IOException.class, () -> stream.write(1));
    }

    @Test
    void closingTheGuardInterruptsOpenStreamsOnly() {
        GuardedStream ended = guard.open(OutputStream.nullOutputStream());
        ended.close();
        guard.close();
        assertThat(Thread.interrupted(), is(false));
        GuardedStream open = guard.open(OutputStream.nullOutputStream());
        guard.close();
        assertThat(Thread.currentThread().isInterrupted(), is(true));
        open.close();
        assertThat("the end of the response can be sent", Thread.interrupted(), is(false));
    }

    @Test
    void aWriteIsNotInterruptedWhenTheGuardCloses() throws IOException {
        List<Boolean> interrupted = new ArrayList<>();
        GuardedStream stream = guard.open(new OutputStream() {
            @Override
            public void write(int b) {
                guard.close();
                interrupted.add(Thread.currentThread().isInterrupted());
            }

            @Override
            public void write(byte[] bytes, int from, int size) {
                write(0);
            }
        });
        stream.write(1);
        assertThat("the next wait ends", Thread.currentThread().isInterrupted(), is(true));
        stream.write(1);
        stream.close();
        assertThat(interrupted, contains(false, false));
        assertThat(Thread.interrupted(), is(false));
    }

    @Test
    void endingTailsLeavesOtherResponsesAlone() {
        GuardedStream export = guard.openFinite(OutputStream.nullOutputStream(), Thread.currentThread());
        guard.endTails();
        assertThat(Thread.interrupted(), is(false));
        guard.close();
        assertThat(Thread.currentThread().isInterrupted(), is(true));
        export.close();
        assertThat(Thread.interrupted(), is(false));
    }

    @Test
    void theEndOfAResponseIsAWriteToo() throws InterruptedException {
        CountDownLatch closing = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        Thread owner = Thread.startVirtualThread(() -> OpenAccess.run(() -> {
            GuardedStream stream = guard.open(new OutputStream() {
                @Override
                public void write(int b) {}

                @Override
                public void close() throws IOException {
                    closing.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        interrupted.countDown();
                        throw new InterruptedIOException("the socket was closed");
                    }
                }
            });
            assertThrows(RuntimeException.class, stream::close);
        }));
        closing.await();
        clock.advanceMs(LIMIT.plusSeconds(1).toMillis());
        guard.sweep();
        assertThat(interrupted.await(10, TimeUnit.SECONDS), is(true));
        owner.join();
    }
}
