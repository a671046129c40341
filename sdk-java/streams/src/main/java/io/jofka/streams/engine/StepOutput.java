package io.jofka.streams.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where events come out of a step, and the steps that follow. Steps are added before the first task runs. */
public final class StepOutput<K, V> {
    private final List<Step<K, V>> steps = new ArrayList<>(1);
    private final List<StepOutput<?, ?>> tables = new ArrayList<>(0);
    private final List<String> globals = new ArrayList<>(0);
    private @Nullable String topic;
    private @Nullable State<?> state;

    /** Lets all events also come out of another output, at once or at the next commit. */
    private record Link<K, V>(StepOutput<K, V> output, boolean isAtCommit) implements Step<K, V> {
        @Override
        public void accept(Event<K, V> event, Task task) {
            if (isAtCommit) {
                task.atCommit(output, event);
            } else {
                output.forward(event, task);
            }
        }
    }

    /** Adds a step. {@code name} tells users which one failed. */
    public <R> StepOutput<K, R> then(String name, ErrorPolicy errors, Operation<K, V, R> operation) {
        Node<K, V, R> node = new Node<>(name, errors, operation);
        steps.add(node);
        return node.output();
    }

    /** Adds a step that is woken when the time of a row of {@code state} has come. */
    public <R> StepOutput<K, R> then(State<?> state, ErrorPolicy errors, Operation<K, V, R> operation) {
        Node<K, V, R> node = new Node<>(state.name(), errors, operation);
        steps.add(node);
        state.onTimer(node);
        return node.output().setState(state);
    }

    /**
     * Adds a step whose function may block, and is called elsewhere for up to {@code atOnce} events at the same time.
     *
     * @param number differs from that of other calls of the topology
     */
    public <R> StepOutput<K, R> thenCall(int number, int atOnce, ErrorPolicy errors, Function<V, R> function) {
        StepOutput<K, CallStep.CallResult<R>> responses = new StepOutput<>();
        steps.add(new CallStep<>(number, atOnce, errors, function, responses));
        return responses.then("call", errors.withoutRetries(), (event, task, out) -> {
            R value = event.requireValue().get();
            if (value != null) {
                out.accept(event.with(value));
            }
        });
    }

    /** Lets all events also come out of another output. */
    public void into(StepOutput<K, V> other) {
        steps.add(new Link<>(other, false));
    }

    /** Returns an output for the latest event of each key at every commit. All events need a key. */
    public StepOutput<K, V> atCommit() {
        StepOutput<K, V> later = new StepOutput<>();
        steps.add(new Link<>(later, true));
        return later;
    }

    /** Notes for the {@link Diagram} that the step before this writes a topic. */
    public StepOutput<K, V> setOutputTopic(String name) {
        topic = name;
        return this;
    }

    /** Notes for the {@link Diagram} that the step before this keeps the rows of a state. */
    public StepOutput<K, V> setState(State<?> rows) {
        state = rows;
        return this;
    }

    /** Notes for the {@link Diagram} that the step before this looks up rows of a global table. */
    public StepOutput<K, V> addGlobalLookup(String name) {
        globals.add(name);
        return this;
    }

    /** Notes for the {@link Diagram} that the step before this looks up rows whose changes come out there. */
    public StepOutput<K, V> addTableLookup(StepOutput<?, ?> table) {
        tables.add(table);
        return this;
    }

    void forward(Event<K, V> event, Task task) {
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).accept(event, task);
        }
    }

    List<Step<K, V>> steps() {
        return steps;
    }

    @Nullable
    String topic() {
        return topic;
    }

    @Nullable
    State<?> state() {
        return state;
    }

    List<StepOutput<?, ?>> tables() {
        return tables;
    }

    List<String> globals() {
        return globals;
    }
}
