package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.LimitException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.Backoff;
import io.jofka.sdk.produce.TransactionOwner;
import io.jofka.sdk.runtime.RateLimitedLog;
import java.util.EnumSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transactions of one transactional id, one after another. Thread-safe. */
final class RecordTransactions<K, V> implements Transactions<K, V> {
    /** The transaction is lost, but the next one may succeed. */
    private static final Set<Fault> ABORTABLE = EnumSet.of(
            Fault.TRANSACTION_ABORTABLE,
            Fault.FENCED_TRANSACTIONAL_ID,
            Fault.FENCED_PRODUCER,
            Fault.INVALID_PRODUCER_ID_MAPPING,
            Fault.INVALID_TXN_STATE,
            Fault.SEQUENCE_GAP,
            Fault.UNKNOWN_PRODUCER_ID);
    /** The consumer is not the member any more to which its partitions were assigned. */
    private static final Set<Fault> REBALANCED = EnumSet.of(
            Fault.UNKNOWN_MEMBER_ID,
            Fault.FENCED_MEMBER_EPOCH,
            Fault.FENCED_INSTANCE_ID,
            Fault.STALE_MEMBER_EPOCH,
            Fault.ILLEGAL_GENERATION,
            Fault.REBALANCE_IN_PROGRESS);

    private final ClientContext context;
    private final ProducerConfig config;
    private final Serde<K> keys;
    private final Serde<V> values;
    private final TransactionOwner owner;
    private final NavigableSet<Long> aborts = new TreeSet<>();
    private final RateLimitedLog warnings = new RateLimitedLog();
    private final ReentrantLock turn = new ReentrantLock(true);
    private volatile boolean isClosed;

    /** This and the field below are guarded by the turn. */
    private @Nullable OpenTransaction<K, V> latest;

    /** Whether {@link #run} has given up the latest transaction without being able to abort it. */
    private boolean needsAbort;

    RecordTransactions(ClientContext context, String id, ProducerConfig config, Serde<K> keys, Serde<V> values) {
        this.context = context;
        this.config = config;
        this.keys = keys;
        this.values = values;
        this.owner = new TransactionOwner(context.nodes(), id, config.transactionTimeout());
    }

    @Override
    public Transaction<K, V> begin() {
        return inTurn(this::open);
    }

    /** Waits for the calls of other threads. */
    private <T> T inTurn(Supplier<T> call) {
        try {
            // a thread that is interrupted may still store its last records
            if ((turn.hasQueuedThreads() || !turn.tryLock())
                    && !turn.tryLock(config.settings().deliveryTimeout().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new LimitException("The transactions of other threads have not ended in time.", true);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableException("Interrupted while waiting for the transactions of other threads.", e);
        }
        try {
            return call.get();
        } finally {
            turn.unlock();
        }
    }

    @Override
    public Transaction<K, V> begin(io.jofka.sdk.Consumer<?, ?> consumer) {
        OpenTransaction<K, V> transaction = inTurn(this::open);
        try {
            transaction.readFrom(consumer);
        } catch (RuntimeException e) {
            transaction.abort();
            throw e;
        }
        return transaction;
    }

    private OpenTransaction<K, V> open() {
        if (isClosed) {
            throw new IllegalStateException("The transactions are closed.");
        }
        OpenTransaction<K, V> before = latest;
        if (before != null && needsAbort) {
            finishAbort(before);
        }
        if (before != null && !before.isOver()) {
            throw new IllegalStateException("The previous transaction is still open.");
        }
        RecordProducer<K, V> producer = new RecordProducer<>(
                context, config, config.settings().withTransaction(owner.identity()), keys, values, closed -> {});
        OpenTransaction<K, V> next = new OpenTransaction<>(owner, producer, aborts);
        latest = next;
        return next;
    }

    private void finishAbort(OpenTransaction<K, V> before) {
        try {
            before.abort();
            needsAbort = false;
        } catch (JofkaException e) {
            throw e.isOutcomeUnknown()
                    ? new UnreachableException("The previous transaction cannot be ended yet. " + e.getMessage(), e)
                    : e;
        }
    }

    @Override
    public boolean run(io.jofka.sdk.Consumer<?, ?> consumer, Consumer<Transaction<K, V>> work) {
        return inTurn(() -> runOpen(true, transaction -> {
            transaction.readFrom(consumer);
            work.accept(transaction);
        }));
    }

    @Override
    public boolean run(Consumer<Transaction<K, V>> work) {
        return inTurn(() -> runOpen(false, work::accept));
    }

    /** @param pollsAgain whether the caller is a loop that gets the same records from its next poll */
    private boolean runOpen(boolean pollsAgain, Consumer<OpenTransaction<K, V>> work) {
        long end = System.nanoTime() + config.settings().deliveryTimeout().toNanos();
        Backoff backoff = new Backoff();
        while (true) {
            OpenTransaction<K, V> transaction = open();
            try {
                work.accept(transaction);
                if (!transaction.isOver()) {
                    transaction.commit();
                }
                return transaction.isCommitted();
            } catch (JofkaException why) {
                if (transaction.isOver()) {
                    throw why;
                }
                if (!abort(transaction, why, pollsAgain)) {
                    return true;
                }
                if (transaction.hasStaleInput() || isOneOf(why, REBALANCED)) {
                    transaction.rewind();
                    return false;
                }
                if (!shouldRetry(why) || !pause(backoff, end)) {
                    transaction.rewind();
                    if (pollsAgain && warnIfRecoverable(why)) {
                        return false;
                    }
                    throw why.isOutcomeUnknown()
                            ? new UnreachableException(
                                    "The transaction was aborted, so nothing of it is visible. " + why.getMessage(),
                                    why)
                            : why;
                }
            } catch (Throwable why) {
                // also checked exceptions, which other languages of the JVM can throw
                if (!transaction.isOver() && abort(transaction, why, false)) {
                    transaction.rewind();
                }
                throw why;
            }
        }
    }

    /**
     * Aborts the transaction, and repeats that until it is known to have ended: only then is it clear which records the
     * consumers must return. Returns false if it was committed after all.
     */
    private boolean abort(OpenTransaction<?, ?> transaction, Throwable why, boolean pollsAgain) {
        long end = System.nanoTime() + config.settings().deliveryTimeout().toNanos();
        Backoff backoff = new Backoff();
        while (true) {
            try {
                return transaction.abortForRetry();
            } catch (JofkaException failed) {
                failed.addSuppressed(why);
                if (transaction.isOver() || !failed.isTransient()) {
                    needsAbort = !transaction.hasConsumers();
                    throw transaction.mayBeCommitted() && !failed.isOutcomeUnknown()
                            ? new UnknownOutcomeException(
                                    "It is not known whether the transaction was committed.", failed)
                            : failed;
                }
                if (pause(backoff, end)) {
                    continue;
                }
                // the coordinator waits until the partitions of the transaction before have leaders
                if (pollsAgain && !transaction.mayBeCommitted() && warnIfRecoverable(failed)) {
                    end = System.nanoTime()
                            + config.settings().deliveryTimeout().toNanos();
                } else if (transaction.hasConsumers()) {
                    // they may poll again before it is known which records they must return
                    isClosed = true;
                    throw new UnknownOutcomeException(OpenTransaction.UNKNOWN, failed);
                } else {
                    needsAbort = true;
                    throw transaction.mayBeCommitted()
                            ? new UnknownOutcomeException(
                                    "It is not known whether the transaction was committed.", failed)
                            : new UnreachableException(
                                    "Nothing of the transaction is visible. " + failed.getMessage(), failed);
                }
            }
        }
    }

    /** Returns whether the caller's poll loop can continue after this failure; if so, logs a warning. */
    private boolean warnIfRecoverable(JofkaException why) {
        boolean waits = why.isTransient()
                && !Thread.currentThread().isInterrupted()
                && !context.nodes().isClosed();
        if (waits) {
            warnings.warn("A transaction cannot be committed yet; its records will be read again. " + why.getMessage());
        }
        return waits;
    }

    /** Returns false if the time is over, or the thread was interrupted. */
    private static boolean pause(Backoff backoff, long end) {
        long nanos = backoff.nextNanos();
        if (System.nanoTime() + nanos - end > 0) {
            return false;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isOneOf(JofkaException why, Set<Fault> faults) {
        return why instanceof ProblemException problem
                && problem.fault().filter(faults::contains).isPresent();
    }

    private static boolean shouldRetry(JofkaException why) {
        return why.isTransient() || isOneOf(why, ABORTABLE);
    }

    @Override
    public void close() {
        isClosed = true;
        turn.lock();
        try {
            OpenTransaction<K, V> open = latest;
            if (open != null) {
                open.abort();
            }
        } finally {
            turn.unlock();
        }
    }
}
