package io.jofka.streams;

import io.jofka.sdk.Serde;
import io.jofka.streams.engine.ErrorPolicy;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.Lineage;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StepOutput;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Brings rows of another table to the rows that name their keys. A row asks the task that has the other one, through a
 * topic; that task remembers who asked, and answers through a second topic, now and after every change. An answer stays
 * until it is withdrawn, so it does not matter which of two tasks answers first. Both may be repeated after a crash, when
 * their order among those of other rows can have changed.
 */
record ForeignJoin<K, V, F, T>(
        Plan plan, String name, TableSteps<K, V> left, TableSteps<F, T> right, Function<V, F> key, Serde<T> rows) {
    private static final int MAX_SUBSCRIBERS = 100_000;
    private static final byte[] WITHDRAWN = {0};
    private static final byte[] NO_ROW = {1};
    private static final byte ROW = 2;

    /** Returns the answers that each row of the first table has, by foreign key. */
    TableSteps<K, Map<Bytes, byte[]>> responses(ErrorPolicy errors) {
        Topic<F, byte[]> asked = Topic.own(name + "-asked", right.keys(), Serde.bytes());
        Topic<K, byte[]> answered = Topic.own(name + "-answered", left.keys(), Serde.bytes());
        String askedName = asked.name(plan.application());
        String answeredName = answered.name(plan.application());
        plan.addOutput(askedName, true, left.lineage());
        left.output()
                .then(name, errors, (event, task, out) -> sendSubscription(askedName, event, task))
                .setOutputTopic(askedName);
        StreamSteps<F, byte[]> asking = StreamSteps.read(plan, asked, errors);
        Lineage both = Lineage.of(askedName).and(right.lineage());
        plan.copartition(name, both.topics());
        plan.addOutput(answeredName, true, both);
        State<List<byte[]>> subscribers =
                plan.add(new State<>(name, "foreign keys", right.keys(), new ListSerde(), both));
        asking.output()
                .then(name, errors, (event, task, out) -> handleSubscription(answeredName, subscribers, event, task))
                .setOutputTopic(answeredName)
                .setState(subscribers);
        right.output()
                .then(name, errors, (event, task, out) -> {
                    List<byte[]> keys = task.rows(subscribers).get(event.requireKey());
                    byte[] response =
                            response(event.requireKey(), event.requireValue().after());
                    for (byte[] one : keys == null ? List.<byte[]>of() : keys) {
                        task.sendRepeatable(answeredName, one, response, event);
                    }
                })
                .setOutputTopic(answeredName);
        StreamSteps<K, byte[]> responses = StreamSteps.read(plan, answered, errors);
        plan.copartition(name, Lineage.of(answeredName).and(left.lineage()).topics());
        return storeResponses(responses, answeredName, errors);
    }

    private @Nullable Bytes foreign(@Nullable V row) {
        F other = row == null ? null : key.apply(row);
        return other == null ? null : Bytes.of(right.keys().toBytes(other));
    }

    /** Tells the task of the foreign key that a row names it, or no longer does. A question is a tag and the row's key. */
    private void sendSubscription(String topic, Event<K, Change<V>> event, Task task) {
        Bytes before = Task.orNull(() -> foreign(event.requireValue().before()));
        Bytes after = foreign(event.requireValue().after());
        if (before != null && !Objects.equals(before, after)) {
            task.sendRepeatable(
                    topic,
                    before.array(),
                    Bytes.of(WITHDRAWN).plus(event.requireKey().array()).array(),
                    event);
        }
        // a resent row is stored already, but may never have asked
        if (after != null && (!Objects.equals(before, after) || task.isResending())) {
            task.sendRepeatable(
                    topic,
                    after.array(),
                    Bytes.of(NO_ROW).plus(event.requireKey().array()).array(),
                    event);
        }
    }

    private void handleSubscription(String topic, State<List<byte[]>> subscribers, Event<F, byte[]> event, Task task) {
        Rows<List<byte[]>> rows = task.rows(subscribers);
        List<byte[]> before = rows.get(event.requireKey());
        byte[] subscriber = Bytes.of(event.requireValue()).from(1).array();
        List<byte[]> keys = new ArrayList<>(before == null ? List.of() : before);
        keys.removeIf(known -> Arrays.equals(known, subscriber));
        boolean isWithdrawn = event.requireValue()[0] == WITHDRAWN[0];
        if (!isWithdrawn) {
            if (keys.size() >= MAX_SUBSCRIBERS) {
                throw new IllegalStateException("Already " + MAX_SUBSCRIBERS + " rows have this foreign key.");
            }
            keys.add(subscriber);
        }
        rows.put(event.requireKey(), keys.isEmpty() ? null : keys);
        byte[] response = isWithdrawn
                ? response(event.requireKey(), WITHDRAWN)
                : response(event.requireKey(), Task.orNull(() -> right.find(task, event.requireKey())));
        task.sendRepeatable(topic, subscriber, response, event);
    }

    private byte[] response(Bytes foreign, @Nullable T row) {
        return response(
                foreign,
                row == null
                        ? NO_ROW
                        : Bytes.of(new byte[] {ROW}).plus(rows.toBytes(row)).array());
    }

    /** An answer has the foreign key, a tag and perhaps the row. */
    private static byte[] response(Bytes foreign, byte[] what) {
        return ListSerde.write(List.of(foreign.array(), what));
    }

    private TableSteps<K, Map<Bytes, byte[]>> storeResponses(
            StreamSteps<K, byte[]> responses, String topic, ErrorPolicy errors) {
        State<List<byte[]>> state =
                plan.add(new State<>(name + "-answers", "answers", left.keys(), new ListSerde(), Lineage.of(topic)));
        StepOutput<K, Change<Map<Bytes, byte[]>>> changes = responses
                .output()
                .then(name, errors, (event, task, out) -> {
                    Map<Bytes, byte[]> before = map(task.rows(state).get(event.requireKey()));
                    if (task.isResending()) {
                        // the answer was stored when it came, and may be outdated by now
                        out.accept(event.with(new Change<>(before, before)));
                        return;
                    }
                    List<byte[]> response = ListSerde.read(event.requireValue());
                    Map<Bytes, byte[]> after = new HashMap<>(before);
                    if (response.getLast()[0] == WITHDRAWN[0]) {
                        after.remove(Bytes.of(response.getFirst()));
                    } else {
                        after.put(Bytes.of(response.getFirst()), response.getLast());
                    }
                    List<byte[]> row = new ArrayList<>();
                    after.forEach((foreign, found) -> row.addAll(List.of(foreign.array(), found)));
                    task.rows(state).put(event.requireKey(), row.isEmpty() ? null : row);
                    out.accept(event.with(new Change<>(before, after)));
                });
        changes.setState(state);
        return TableSteps.stored(
                plan, left.keys(), changes, (task, row) -> map(task.rows(state).get(row)), errors, Lineage.of(topic));
    }

    private static Map<Bytes, byte[]> map(@Nullable List<byte[]> row) {
        Map<Bytes, byte[]> map = new HashMap<>();
        for (int i = 0; row != null && i < row.size(); i += 2) {
            map.put(Bytes.of(row.get(i)), row.get(i + 1));
        }
        return map;
    }

    /** Returns the other row that a row names; null if there is none, or if its answer is still on its way. */
    @Nullable
    T findForeignRow(V row, Map<Bytes, byte[]> responses) {
        Bytes foreign = foreign(row);
        byte[] response = foreign == null ? null : responses.get(foreign);
        return response == null || response[0] != ROW
                ? null
                : rows.fromBytes(
                        ByteBuffer.wrap(response, 1, response.length - 1).slice());
    }
}
