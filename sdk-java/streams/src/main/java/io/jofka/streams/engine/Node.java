package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A step with its operation. Passes on what comes out of it, and handles its errors. */
final class Node<K, V, R> implements Step<K, V>, TimerCallback {
    private final String name;
    private final ErrorPolicy errors;
    private final Operation<K, V, R> operation;
    private final StepOutput<K, R> output = new StepOutput<>();
    private int number;

    Node(String name, ErrorPolicy errors, Operation<K, V, R> operation) {
        this.name = name;
        this.errors = errors;
        this.operation = operation;
    }

    /** Collects the events that the operation emits. Allocates no list for a single event. */
    private static final class Result<K, R> implements Consumer<Event<K, R>> {
        private @Nullable Event<K, R> first;
        private @Nullable List<Event<K, R>> others;

        @Override
        public void accept(Event<K, R> event) {
            List<Event<K, R>> more = others;
            if (first == null) {
                first = event;
            } else if (more == null) {
                others = new ArrayList<>(List.of(event));
            } else {
                more.add(event);
            }
        }

        void clear() {
            first = null;
            others = null;
        }

        void pass(StepOutput<K, R> to, int number, Task task) {
            Event<K, R> one = first;
            List<Event<K, R>> more = others;
            if (one == null) {
                return;
            }
            task.counts().out(number, more == null ? 1 : 1 + more.size());
            to.forward(one, task);
            if (more != null) {
                for (int i = 0; i < more.size(); i++) {
                    to.forward(more.get(i), task);
                }
            }
        }
    }

    String name() {
        return name;
    }

    /** Its point in the {@link Diagram}. */
    int number() {
        return number;
    }

    void number(int point) {
        number = point;
    }

    @Override
    public StepOutput<K, R> output() {
        return output;
    }

    @Override
    public void accept(Event<K, V> event, Task task) {
        task.counts().in(number);
        task.enter(this);
        Result<K, R> out = new Result<>();
        try {
            operation.apply(event, task, out);
        } catch (RuntimeException | StackOverflowError e) {
            if (!retry(event.origin(), e, task, () -> {
                out.clear();
                operation.apply(event, task, out);
            })) {
                return;
            }
        }
        out.pass(output, number, task);
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task) {
        run(null, task, out -> operation.wake(row, timeMs, task, out));
    }

    @Override
    public void resend(ConsumerRecord<byte[], byte[]> held, Task task) {
        run(held, task, out -> operation.resend(held, task, out));
    }

    private void run(@Nullable ConsumerRecord<byte[], byte[]> origin, Task task, Consumer<Result<K, R>> work) {
        task.enter(this);
        Result<K, R> out = new Result<>();
        if (attempt(origin, task, () -> {
            out.clear();
            work.accept(out);
        })) {
            out.pass(output, number, task);
        }
    }

    /** Runs the work under the error policy of this step. Returns whether it succeeded. */
    boolean attempt(@Nullable ConsumerRecord<byte[], byte[]> origin, Task task, Runnable work) {
        try {
            work.run();
            return true;
        } catch (RuntimeException | StackOverflowError e) {
            return retry(origin, e, task, work);
        }
    }

    private boolean retry(@Nullable ConsumerRecord<byte[], byte[]> origin, Throwable first, Task task, Runnable work) {
        Throwable why = first;
        for (int i = 0; i < errors.retries(); i++) {
            throwIfFatal(why);
            task.pause(errors.pauseMs());
            try {
                work.run();
                return true;
            } catch (RuntimeException | StackOverflowError e) {
                why = e;
            }
        }
        throwIfFatal(why);
        task.counts().failed(number);
        task.errors().handleFailure(name, errors, origin, why);
        return false;
    }

    /** Errors of the cluster and of the whole task are not caused by a record. */
    static void throwIfFatal(Throwable why) {
        boolean isOfCluster = why instanceof JofkaException && !(why instanceof DataException);
        if (isOfCluster || why instanceof TaskFailure || why instanceof StoreFullException) {
            throw (RuntimeException) why;
        }
    }
}
