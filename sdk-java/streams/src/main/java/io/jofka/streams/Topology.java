package io.jofka.streams;

import io.jofka.streams.engine.ErrorPolicy;
import io.jofka.streams.engine.Lineage;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StepOutput;

/**
 * What an application does with the records of its topics. Build it once, then give it to {@link Streams}. Not
 * thread-safe.
 *
 * <p>The steps run in tasks. Task 3 has partition 3 of every topic, so equal keys meet there, whichever topic they come
 * from. Your functions are called by one thread a task, and must not change the values that they are given.
 */
public final class Topology {
    private final Plan plan;
    private ErrorPolicy errors = ErrorPolicy.DEFAULT;

    /** {@code application} is also the consumer group, and the beginning of the names of its own topics. */
    public Topology(String application) {
        plan = new Plan(application);
    }

    /** Begins a stream with the records of a topic. It skips those without a value. */
    public <K, V> KeyedStream<K, V> stream(Topic<K, V> topic) {
        return StreamSteps.read(plan, topic, errors);
    }

    /**
     * Reads a topic as a table: the newest record of a key is its row, and one without a value deletes it. A stream
     * begins when the tables have been read to their end.
     */
    public <K, V> Table<K, V> table(Topic<K, V> topic) {
        String name = topic.name(plan.application());
        StepOutput<K, V> records = plan.source(name).read(topic.keys(), topic.values(), topic.time(), true, errors);
        State<V> state = plan.add(new State<>(name, "table", topic.keys(), topic.values(), Lineage.of(name)));
        StepOutput<K, Change<V>> changes = records.then(name, errors, (event, task, out) -> {
            V before = task.rows(state).get(event.requireKey());
            task.rows(state).put(event.requireKey(), event.value());
            out.accept(event.with(new Change<>(before, event.value())));
        });
        changes.setState(state);
        return TableSteps.stored(
                plan, topic.keys(), changes, (task, key) -> task.rows(state).get(key), errors, Lineage.of(name));
    }

    /**
     * Reads a topic whole on every member, for joins by any key. A stream begins when the table has been read to its end;
     * later changes count as soon as they arrive, whatever their time. All global tables together use at most a quarter of
     * the heap.
     */
    public <K, V> GlobalTable<K, V> globalTable(Topic<K, V> topic) {
        String name = topic.name(plan.application());
        plan.global(name);
        return new GlobalTable<>(topic, name);
    }

    /** Says what becomes of records that cannot be handled, in everything that is added after this call. */
    public Topology onError(Errors policy) {
        errors = policy.policy(plan);
        return this;
    }

    /** Deletes the rows of a state that this topology no longer has. Without this, it does not start. */
    public Topology drop(String stateName) {
        plan.drop(stateName);
        return this;
    }

    /** Used by {@link Streams} and the test driver. */
    public Plan plan() {
        return plan;
    }
}
