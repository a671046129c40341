package io.jofka.streams.run;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.engine.TopicLimits;
import io.jofka.streams.state.RowStore;
import io.jofka.streams.state.StoreFullException;
import io.jofka.streams.watch.TaskWatch;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The thread of a task while it belongs to this member. After an error of the cluster, the task restarts from its
 * last commit.
 */
final class TaskRunner implements Runnable {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final long PAUSE_MS = 500;
    /** What the cluster says when another member has become the owner of the task, or has ended its transaction. */
    private static final Set<Fault> OWNED_BY_ANOTHER = Set.of(
            Fault.FENCED_PRODUCER,
            Fault.SEQUENCE_GAP,
            Fault.DUPLICATE_SEQUENCE,
            Fault.FENCED_TRANSACTIONAL_ID,
            Fault.INVALID_TXN_STATE,
            Fault.INVALID_PRODUCER_ID_MAPPING,
            Fault.TRANSACTION_ABORTABLE,
            Fault.UNKNOWN_PRODUCER_ID);

    private final MemberContext context;
    private final int number;
    private final StandbyTasks standbys;
    /** The store taken over from a standby; null if there is none, or once it is in use. */
    private @Nullable RowStore standbyStore;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isReady;

    TaskRunner(MemberContext context, int number, StandbyTasks standbys) {
        this.context = context;
        this.number = number;
        this.standbys = standbys;
    }

    void start() {
        standbyStore = standbys.take(number);
        Thread.ofPlatform()
                .name(context.plan().application() + "-" + number)
                .daemon()
                .start(this);
    }

    /** Whether the task has its rows and tables. */
    boolean isReady() {
        return isReady;
    }

    /** Lets the task commit and end. */
    void stop() {
        stopped.countDown();
    }

    /** Waits for the end; returns false after a timeout. */
    boolean awaitEnd(Duration longest) throws InterruptedException {
        return ended.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    @Override
    public void run() {
        try {
            while (!isStopped()) {
                attempt();
            }
        } catch (TaskFailure e) {
            context.reports().failed(e);
        } catch (StoreFullException e) {
            context.reports().failed(new TaskFailure(String.valueOf(e.getMessage()), e));
        } catch (RuntimeException | Error e) {
            context.reports().failed(new TaskFailure("Task " + number + " failed: " + e, e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isReady = false;
            closeStandby();
            ended.countDown();
        }
    }

    private void closeStandby() {
        RowStore unused = standbyStore;
        if (unused != null) {
            unused.close();
        }
    }

    private RowStore rows() {
        RowStore followed = standbyStore;
        standbyStore = null;
        return followed == null ? context.directories().open(number) : followed;
    }

    /** Local rows, and whatever else was read before, belong to the topic that was there at the start. */
    private void checkStateTopic() {
        String name = context.plan().stateTopic();
        if (!context.client()
                .admin()
                .topics()
                .get(name)
                .id()
                .toString()
                .equals(context.layout().stateId())) {
            throw new TaskFailure(name + " was deleted and created again. Start the application again.", null);
        }
    }

    private void attempt() throws InterruptedException {
        TopicPartition partition = new TopicPartition(context.plan().stateTopic(), number);
        StateLog log = new StateLog(context.client(), partition);
        long began = System.nanoTime();
        List<TopicLimits> limits = limits();
        try (TaskWatch watch = context.reports().watch().begin(number);
                RowStore rows = rows();
                Outbox outbox = context.settings().isExactlyOnce()
                        ? new TransactionalOutbox(
                                context.client(), partition, context.plan().mayBlock())
                        : new PlainOutbox(context.producer(), log)) {
            watch.markRestoring(log::restoreProgress);
            checkStateTopic();
            boolean isOpen = log.open(rows, this::isStopped);
            if (isOpen) {
                context.client().metrics().time(Meter.STREAMS_RESTORE, System.nanoTime() - began);
            }
            if (isOpen && context.globals().awaitLoaded(this::isStopped)) {
                try (TaskLoop loop = new TaskLoop(context, number, rows, outbox)) {
                    watch.markRunning(loop::wakeUp);
                    while (!isStopped()) {
                        loop.runOnce();
                        loop.updateWatch(watch);
                        isReady = loop.isReady();
                    }
                    loop.commit();
                }
            }
        } catch (StoreFullException e) {
            isReady = false;
            if (!standbys.releaseMemory()) {
                throw e;
            }
        } catch (CancellationException interrupted) {
            throw new InterruptedException();
        } catch (JofkaException e) {
            isReady = false;
            if (!isTransient(e) && !refreshLimitsAfter(e, limits)) {
                throw new TaskFailure("Task " + number + " cannot continue: " + e.getMessage(), e);
            }
            LOG.log(Level.INFO, "Task {0} restarts from its last commit: {1}", number, e.getMessage());
            stopped.await(PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }

    private List<TopicLimits> limits() {
        return context.plan().written().stream().map(context.plan()::limits).toList();
    }

    /** Whether the next attempt will find the rejected result itself, and treat it as an error of its record. */
    private boolean refreshLimitsAfter(JofkaException why, List<TopicLimits> before) {
        if (why instanceof ProblemException problem
                && (problem.is(Fault.RECORD_TOO_LARGE) || problem.is(Fault.INVALID_RECORD))) {
            new TopicSetup(context.client().admin().topics(), context.plan()).loadEffectiveLimits();
            return !limits().equals(before);
        }
        return false;
    }

    private static boolean isTransient(JofkaException why) {
        return why.isRetriable()
                || why.isOutcomeUnknown()
                || (why instanceof ProblemException problem
                        && problem.fault().map(OWNED_BY_ANOTHER::contains).orElse(false));
    }
}
