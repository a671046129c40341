package io.jofka.node.controller.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The metadata images applied on this node. Only the controller's loop publishes them.
 *
 * <p>Lock order: {@code listening} before {@code waiting}. Listeners are called while holding {@code listening}, so
 * that a listener that is being added neither misses a change nor receives one twice.
 */
final class LocalMetadataImages implements MetadataImages {
    private static final int RETRY_PAUSE_MS = 25;

    private final ReentrantLock listening = new ReentrantLock();

    @GuardedBy("listening")
    private final List<Listener> listeners = new ArrayList<>();

    private final ReentrantLock waiting = new ReentrantLock();
    private final Condition indexAdvanced = waiting.newCondition();

    @GuardedBy("waiting")
    private long servedIndex = -1;

    @GuardedBy("waiting")
    private final List<IndexWaiter> reached = new ArrayList<>();

    private record IndexWaiter(long index, CompletableFuture<Void> done) {}

    private volatile MetadataImage current = MetadataImage.empty();
    private volatile Supplier<ControllerContact> watch = () -> ControllerContact.CURRENT;
    private volatile CommittedIndexReader committed = new CommittedIndexReader(
            () -> CompletableFuture.completedFuture(current().index()));

    @Override
    public ClusterImage current() {
        return current;
    }

    MetadataImage image() {
        return current;
    }

    /** Publishes an image. Its index counts as reached once all listeners have been called. */
    void publish(MetadataImage next) {
        listening.lock();
        try {
            MetadataImage before = current;
            current = next;
            for (Listener listener : listeners) {
                listener.changed(before, next);
            }
        } finally {
            listening.unlock();
        }
        List<IndexWaiter> ready;
        waiting.lock();
        try {
            servedIndex = next.index();
            indexAdvanced.signalAll();
            long served = servedIndex;
            ready = reached.stream()
                    .filter(one -> one.index <= served || one.done.isDone())
                    .toList();
            reached.removeAll(ready);
        } finally {
            waiting.unlock();
        }
        ready.forEach(one -> one.done.complete(null));
    }

    /** Like {@link #await}, but does not block. A caller that stops waiting completes the future itself. */
    CompletableFuture<Void> whenApplied(long index) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiting.lock();
        try {
            if (servedIndex < index) {
                reached.add(new IndexWaiter(index, done));
                return done;
            }
        } finally {
            waiting.unlock();
        }
        done.complete(null);
        return done;
    }

    @Override
    public ControllerContact contact() {
        return watch.get();
    }

    /** Sets the source of {@link #contact}. */
    void setContactSupplier(Supplier<ControllerContact> now) {
        watch = now;
    }

    /** Sets how the committed index is read from the active controller. */
    void setCommittedIndexSource(Supplier<CompletableFuture<Long>> request) {
        committed = new CommittedIndexReader(request);
    }

    @Override
    public boolean catchUp(int timeoutMs) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            try {
                try {
                    long index = committed.read().get(leftMs(deadlineNanos), TimeUnit.MILLISECONDS);
                    return await(index, leftMs(deadlineNanos));
                } catch (ExecutionException noController) {
                    // an election usually ends in time, unless the contact has been lost for long
                    if (leftMs(deadlineNanos) <= RETRY_PAUSE_MS || contact() == ControllerContact.LOST) {
                        return false;
                    }
                    var _ = await(current.index() + 1, RETRY_PAUSE_MS);
                }
            } catch (TimeoutException noResponse) {
                return false;
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    private static int leftMs(long deadlineNanos) {
        return (int) TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    }

    @Override
    public boolean await(long index, int timeoutMs) throws InterruptedException {
        long left = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        waiting.lock();
        try {
            while (servedIndex < index) {
                if (left <= 0) {
                    return false;
                }
                left = indexAdvanced.awaitNanos(left);
            }
            return true;
        } finally {
            waiting.unlock();
        }
    }

    @Override
    public void onChange(Listener listener) {
        listening.lock();
        try {
            listeners.add(listener);
            listener.changed(MetadataImage.empty(), current);
        } finally {
            listening.unlock();
        }
    }
}
