package io.jofka.sdk;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.listen.Dispatcher;
import io.jofka.sdk.listen.Turn;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The work of a listener's handler threads: passes records to the handler, and decides what follows from a failure.
 *
 * @param deadLetters null without a dead-letter topic
 * @param stop ends the listener with a reason
 */
record TurnRunner<K, V>(
        ClientContext context,
        ListenerSettings settings,
        Dispatcher dispatcher,
        RecordReader<K, V> reader,
        Listener.Handler<K, V> handler,
        @Nullable DeadLetters deadLetters,
        Map<PartitionName, String> blocked,
        java.util.function.Consumer<Throwable> stop) {
    private static final Logger LOG = System.getLogger(Listener.class.getName());

    /** How a turn goes on after a failure. */
    private enum Next {
        /** The record counts as handled. */
        PASS,
        RETRY,
        /** The failure was not the fault of the record. */
        RETRY_UNCOUNTED,
        /** The partition is being given up. */
        LEAVE
    }

    void run() {
        try {
            for (Turn turn = dispatcher.take(); turn != null; turn = dispatcher.take()) {
                Next next = Next.LEAVE;
                try {
                    next = run(turn);
                } finally {
                    if (next != Next.RETRY_UNCOUNTED) {
                        blocked.remove(turn.partition());
                    }
                    boolean retries = next == Next.RETRY || next == Next.RETRY_UNCOUNTED;
                    dispatcher.end(turn, next == Next.RETRY, retries ? settings.backoff(turn.pauses()) : null);
                }
            }
        } catch (RuntimeException | Error e) {
            stop.accept(e);
        }
    }

    private Next run(Turn turn) {
        RecordReader<K, V>.Batch batch = reader.batch(turn.records());
        int handled = 0;
        try {
            for (int index = 0; turn.mayStart(index); index++) {
                Next next = attempt(turn, batch, index);
                if (next == null) {
                    handled++;
                } else if (next != Next.PASS) {
                    return next;
                } else if (!turn.advance(index)) {
                    break;
                }
            }
            return Next.PASS;
        } finally {
            count(turn, "handled", handled);
        }
    }

    /** Returns null if the handler has succeeded. */
    private @Nullable Next attempt(Turn turn, RecordReader<K, V>.Batch batch, int index) {
        ConsumerRecord<K, V> record;
        try {
            record = batch.read(index);
        } catch (JofkaException | LinkageError | VirtualMachineError failure) {
            if (!dispatcher.resume(turn)) {
                return Next.LEAVE;
            }
            return RecordReader.isUnreadable(failure)
                    ? handleUnreadable(turn, (DataException) failure)
                    : postpone(turn, "cannot be read now", failure);
        } catch (Throwable ofInterceptor) {
            return handleFailure(turn, ofInterceptor);
        }
        TraceContext.Scope trace = TraceContext.enter(record);
        try (trace) {
            handler.handle(record);
        } catch (Throwable failure) {
            return handleFailure(turn, failure);
        }
        // a handler may return normally when it is interrupted
        return !Thread.currentThread().isInterrupted() && turn.advance(index)
                ? null
                : handleFailure(turn, new InterruptedException("The handler was interrupted."));
    }

    private Next handleFailure(Turn turn, Throwable thrown) {
        boolean isCancelled = turn.isCancelled();
        if (!dispatcher.resume(turn)) {
            LOG.log(Level.WARNING, describe(turn) + " is left to the next owner of the partition: " + thrown);
            return Next.LEAVE;
        }
        Throwable why = isCancelled
                ? new TimeoutException("The handler took longer than " + settings.maxHandlerTime() + ".")
                : thrown;
        int attempts = turn.failures() + 1;
        count(turn, "failed", 1);
        if (attempts < settings.maxAttempts() && settings.isRetried().test(why)) {
            LOG.log(
                    Level.WARNING,
                    describe(turn) + " has failed in attempt " + attempts + "; retrying in "
                            + settings.backoff(turn.pauses()).toMillis() + " ms.",
                    why);
            return Next.RETRY;
        }
        if (deadLetters == null) {
            stop.accept(new IllegalStateException(
                    describe(turn) + " has failed in its last attempt, and there is no dead-letter topic: " + why,
                    why));
            return Next.LEAVE;
        }
        return deadLetter(turn, attempts, why);
    }

    private Next handleUnreadable(Turn turn, DataException why) {
        return switch (settings.unreadable()) {
            case STOP -> {
                stop.accept(why);
                yield Next.LEAVE;
            }
            case SKIP -> {
                LOG.log(Level.WARNING, "Group '" + settings.group() + "' skips a record. " + why.getMessage());
                count(turn, "skipped", 1);
                yield Next.PASS;
            }
            case DEAD_LETTER -> deadLetter(turn, 1, why);
        };
    }

    private Next deadLetter(Turn turn, int attempts, Throwable why) {
        DeadLetters copies = Objects.requireNonNull(deadLetters);
        try {
            copies.copy(current(turn), attempts, why);
        } catch (ExecutionException | InterruptedException notStored) {
            Throwable cause = Objects.requireNonNullElse(notStored.getCause(), notStored);
            cause.addSuppressed(why);
            return dispatcher.resume(turn)
                    ? postpone(turn, "cannot be copied to the dead-letter topic '" + copies.topic() + "'", cause)
                    : Next.LEAVE;
        }
        LOG.log(Level.WARNING, describe(turn) + " was copied to the dead-letter topic '" + copies.topic() + "'.", why);
        count(turn, "dead", 1);
        return Next.PASS;
    }

    private Next postpone(Turn turn, String problem, Throwable why) {
        Duration pause = settings.backoff(turn.pauses());
        LOG.log(Level.WARNING, describe(turn) + " " + problem + "; retrying in " + pause.toMillis() + " ms.", why);
        blocked.put(turn.partition(), describe(turn) + " " + problem + ": " + why.getMessage());
        return Next.RETRY_UNCOUNTED;
    }

    private static FetchedRecord current(Turn turn) {
        return turn.records().get(turn.handled());
    }

    private String describe(Turn turn) {
        return "The record at offset " + current(turn).record().offset() + " of " + turn.partition() + " in group '"
                + settings.group() + "'";
    }

    private void count(Turn turn, String outcome, int records) {
        context.countHandled(settings.group(), turn.partition().topic(), outcome, records);
    }
}
