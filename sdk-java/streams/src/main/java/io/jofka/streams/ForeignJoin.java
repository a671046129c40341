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
        Plan plan, String name, TableSteps<K, V> mine, TableSteps<F, T> theirs, Function<V, F> key, Serde<T> rows) {
    private static final int MAX_ASKING = 100_000;
    private static final byte[] WITHDRAWN = {0};
    private static final byte[] NO_ROW = {1};
    private static final byte ROW = 2;

    /** Returns the answers that each row of the first table has, by foreign key. */
    TableSteps<K, Map<Bytes, byte[]>> answers(ErrorPolicy errors) {
        Topic<F, byte[]> asked = Topic.own(name + "-asked", theirs.keys(), Serde.bytes());
        Topic<K, byte[]> answered = Topic.own(name + "-answered", mine.keys(), Serde.bytes());
        String askedName = asked.name(plan.application());
        String answeredName = answered.name(plan.application());
        plan.writes(askedName, true, mine.lineage());
        mine.output()
                .then(name, errors, (event, task, out) -> ask(askedName, event, task))
                .writing(askedName);
        StreamSteps<F, byte[]> asking = StreamSteps.read(plan, asked, errors);
        Lineage both = Lineage.of(askedName).and(theirs.lineage());
        plan.copartition(name, both.topics());
        plan.writes(answeredName, true, both);
        State<List<byte[]>> who = plan.add(new State<>(name, "foreign keys", theirs.keys(), new ListSerde(), both));
        asking.output()
                .then(name, errors, (event, task, out) -> remember(answeredName, who, event, task))
                .writing(answeredName)
                .keeping(who);
        theirs.output()
                .then(name, errors, (event, task, out) -> {
                    List<byte[]> keys = task.rows(who).get(event.row());
                    byte[] answer = answer(event.row(), event.present().after());
                    for (byte[] one : keys == null ? List.<byte[]>of() : keys) {
                        task.sendRepeatable(answeredName, one, answer, event);
                    }
                })
                .writing(answeredName);
        StreamSteps<K, byte[]> answers = StreamSteps.read(plan, answered, errors);
        plan.copartition(name, Lineage.of(answeredName).and(mine.lineage()).topics());
        return keep(answers, answeredName, errors);
    }

    private @Nullable Bytes foreign(@Nullable V row) {
        F other = row == null ? null : key.apply(row);
        return other == null ? null : Bytes.of(theirs.keys().toBytes(other));
    }

    /** Tells the task of the foreign key that a row names it, or no longer does. A question is a tag and the row's key. */
    private void ask(String topic, Event<K, Change<V>> event, Task task) {
        Bytes before = Task.orNull(() -> foreign(event.present().before()));
        Bytes after = foreign(event.present().after());
        if (before != null && !Objects.equals(before, after)) {
            task.sendRepeatable(
                    topic,
                    before.array(),
                    Bytes.of(WITHDRAWN).plus(event.row().array()).array(),
                    event);
        }
        // a resent row is stored already, but may never have asked
        if (after != null && (!Objects.equals(before, after) || task.isResending())) {
            task.sendRepeatable(
                    topic,
                    after.array(),
                    Bytes.of(NO_ROW).plus(event.row().array()).array(),
                    event);
        }
    }

    private void remember(String topic, State<List<byte[]>> who, Event<F, byte[]> event, Task task) {
        Rows<List<byte[]>> rows = task.rows(who);
        List<byte[]> before = rows.get(event.row());
        byte[] asker = Bytes.of(event.present()).from(1).array();
        List<byte[]> keys = new ArrayList<>(before == null ? List.of() : before);
        keys.removeIf(known -> Arrays.equals(known, asker));
        boolean isWithdrawn = event.present()[0] == WITHDRAWN[0];
        if (!isWithdrawn) {
            if (keys.size() >= MAX_ASKING) {
                throw new IllegalStateException("Already " + MAX_ASKING + " rows have this foreign key.");
            }
            keys.add(asker);
        }
        rows.put(event.row(), keys.isEmpty() ? null : keys);
        byte[] answer = isWithdrawn
                ? answer(event.row(), WITHDRAWN)
                : answer(event.row(), Task.orNull(() -> theirs.find(task, event.row())));
        task.sendRepeatable(topic, asker, answer, event);
    }

    private byte[] answer(Bytes foreign, @Nullable T row) {
        return answer(
                foreign,
                row == null
                        ? NO_ROW
                        : Bytes.of(new byte[] {ROW}).plus(rows.toBytes(row)).array());
    }

    /** An answer has the foreign key, a tag and perhaps the row. */
    private static byte[] answer(Bytes foreign, byte[] what) {
        return ListSerde.write(List.of(foreign.array(), what));
    }

    private TableSteps<K, Map<Bytes, byte[]>> keep(StreamSteps<K, byte[]> answers, String topic, ErrorPolicy errors) {
        State<List<byte[]>> state =
                plan.add(new State<>(name + "-answers", "answers", mine.keys(), new ListSerde(), Lineage.of(topic)));
        StepOutput<K, Change<Map<Bytes, byte[]>>> changes = answers.output().then(name, errors, (event, task, out) -> {
            Map<Bytes, byte[]> before = map(task.rows(state).get(event.row()));
            if (task.isResending()) {
                // the answer was stored when it came, and may be outdated by now
                out.accept(event.with(new Change<>(before, before)));
                return;
            }
            List<byte[]> answer = ListSerde.read(event.present());
            Map<Bytes, byte[]> after = new HashMap<>(before);
            if (answer.getLast()[0] == WITHDRAWN[0]) {
                after.remove(Bytes.of(answer.getFirst()));
            } else {
                after.put(Bytes.of(answer.getFirst()), answer.getLast());
            }
            List<byte[]> row = new ArrayList<>();
            after.forEach((foreign, found) -> row.addAll(List.of(foreign.array(), found)));
            task.rows(state).put(event.row(), row.isEmpty() ? null : row);
            out.accept(event.with(new Change<>(before, after)));
        });
        changes.keeping(state);
        return TableSteps.stored(
                plan, mine.keys(), changes, (task, row) -> map(task.rows(state).get(row)), errors, Lineage.of(topic));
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
    T found(V row, Map<Bytes, byte[]> answers) {
        Bytes foreign = foreign(row);
        byte[] answer = foreign == null ? null : answers.get(foreign);
        return answer == null || answer[0] != ROW
                ? null
                : rows.fromBytes(ByteBuffer.wrap(answer, 1, answer.length - 1).slice());
    }
}
