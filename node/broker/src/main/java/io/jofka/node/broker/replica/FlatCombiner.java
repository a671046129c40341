package io.jofka.node.broker.replica;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue whose submitting threads do the work themselves (flat combining: Hendler, Incze, Shavit, Tzafrir
 * 2010). A thread that finds no owner becomes the owner, takes everything queued as one run, and repeats that until the
 * queue is empty. So there is one owner at a time, no dedicated thread, and no hand-over to another thread without
 * contention. An idle queue costs two fields.
 *
 * <p>Thread-safe; first in, first out. Everything that an owner wrote happens before what the next owner reads.
 *
 * @param <C> type of the queued commands; each object may be queued once
 */
final class FlatCombiner<C extends FlatCombiner.Node<C>> {
    private static final VarHandle HEAD;
    private static final VarHandle OWNED;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            HEAD = lookup.findVarHandle(FlatCombiner.class, "head", Node.class);
            OWNED = lookup.findVarHandle(FlatCombiner.class, "owned", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** A link of the queue: newest first until an owner takes the chain and reverses it. */
    abstract static class Node<C extends Node<C>> {
        private @Nullable C next;
        private int depth;
        private long totalBytes;

        /** Bytes counted towards the limit of the queue. */
        abstract long sizeBytes();

        /** The bytes in the queue right after this command was added. */
        long queuedBytes() {
            return totalBytes;
        }

        /** The command submitted after this one in the same run. */
        @Nullable
        C next() {
            return next;
        }
    }

    /**
     * Limits shared by all combiners of a node. After {@code rounds} runs an owner leaves the rest to {@code handOver}.
     */
    record Limits(int commands, long bytes, int rounds, Executor handOver) {}

    private final Limits limits;
    /** Executes a run: a chain linked by {@link Node#next}, oldest first. Must not throw. */
    private final Consumer<C> worker;

    private volatile @Nullable C head;
    private volatile boolean owned;

    FlatCombiner(Limits limits, Consumer<C> worker) {
        this.limits = limits;
        this.worker = worker;
    }

    /** Queues the command, and works off the queue unless another thread does. Returns false if the queue is full. */
    boolean submit(C command) {
        if (!push(command, false)) {
            return false;
        }
        work();
        return true;
    }

    /** Like {@link #submit}, but ignores the limits; for the few commands that the system itself sends. */
    void submitUnbounded(C command) {
        push(command, true);
        work();
    }

    /** Like {@link #submitUnbounded}, but the caller does not work off the queue. */
    void submitAsync(C command) {
        push(command, true);
        limits.handOver().execute(this::work);
    }

    /** Queues the command without executing it; {@link #work} or the next submit does that. */
    boolean push(C command, boolean always) {
        Node<C> link = command;
        while (true) {
            C before = head;
            Node<C> last = before;
            link.depth = last == null ? 1 : last.depth + 1;
            link.totalBytes = (last == null ? 0 : last.totalBytes) + command.sizeBytes();
            if (last != null && !always && (link.depth > limits.commands() || link.totalBytes > limits.bytes())) {
                return false;
            }
            link.next = before;
            if (HEAD.compareAndSet(this, before, command)) {
                return true;
            }
        }
    }

    /** Works off the queue unless another thread does; that thread then also takes the commands queued here. */
    void work() {
        int rounds = 0;
        while (head != null && OWNED.compareAndSet(this, false, true)) {
            try {
                for (C run = take(); run != null; run = take()) {
                    worker.accept(run);
                    if (++rounds >= limits.rounds()) {
                        break;
                    }
                }
            } finally {
                owned = false;
            }
            if (rounds >= limits.rounds() && head != null) {
                limits.handOver().execute(this::work);
                return;
            }
        }
    }

    /** Takes everything queued, oldest first; null if the queue is empty. */
    @SuppressWarnings("unchecked")
    private @Nullable C take() {
        if (head == null) {
            return null;
        }
        C newest = (C) HEAD.getAndSet(this, null);
        C oldest = null;
        while (newest != null) {
            C older = next(newest);
            link(newest, oldest);
            oldest = newest;
            newest = older;
        }
        return oldest;
    }

    private static <C extends Node<C>> @Nullable C next(C node) {
        return node.next();
    }

    private static <C extends Node<C>> void link(C node, @Nullable C next) {
        ((Node<C>) node).next = next;
    }
}
