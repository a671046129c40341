package io.jofka.node.common;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A request to a leader that may change: each attempt finds the current leader and sends the request to it, until the
 * {@link RetryRule} accepts an outcome. One attempt runs at a time. Never blocks by itself.
 */
public final class LeaderCall<O> {
    /** How long to wait for the response of a leader that has been replaced: it may be cut off from all other nodes. */
    public static final int OLD_LEADER_WAIT_MS = 300;

    /** The caller's deadline, and its pauses between attempts. */
    public interface Pacing<O> {
        boolean hasTime(O last);

        /** Runs {@code retry} a little later, on another thread. */
        void pause(O last, Runnable retry);

        /** Pacing whose time limit does not depend on the last outcome. */
        static <O> Pacing<O> of(BooleanSupplier timeLeft, BiConsumer<O, Runnable> wait) {
            return new Pacing<>() {
                @Override
                public boolean hasTime(O last) {
                    return timeLeft.getAsBoolean();
                }

                @Override
                public void pause(O last, Runnable retry) {
                    wait.accept(last, retry);
                }
            };
        }
    }

    private final Supplier<CompletableFuture<O>> attempt;
    private final RetryRule<O> rule;
    private final Pacing<O> pacing;
    private final CompletableFuture<O> result = new CompletableFuture<>();

    /** @param attempt finds the leader and sends the request; fails only because of a bug */
    public LeaderCall(Supplier<CompletableFuture<O>> attempt, RetryRule<O> rule, Pacing<O> pacing) {
        this.attempt = attempt;
        this.rule = rule;
        this.pacing = pacing;
    }

    /** Starts the first attempt. The future fails only because of a bug. */
    public CompletableFuture<O> start() {
        send();
        return result;
    }

    /** Like {@link #start}, on a thread of the executor. */
    public CompletableFuture<O> startOn(Executor threads) {
        threads.execute(this::send);
        return result;
    }

    private void send() {
        runOrFailResult(() -> {
            var _ = attempt.get().whenComplete((outcome, bug) -> {
                if (bug == null) {
                    runOrFailResult(() -> completeOrRetry(outcome));
                } else {
                    result.completeExceptionally(bug);
                }
            });
        });
    }

    private void completeOrRetry(O outcome) {
        Optional<O> last = rule.after(outcome, pacing.hasTime(outcome));
        if (last.isPresent()) {
            result.complete(last.get());
        } else {
            pacing.pause(outcome, this::send);
        }
    }

    /** An unexpected failure fails the result, so that the caller does not wait forever. */
    private void runOrFailResult(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }
}
