package io.jofka.streams.engine;

import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The row that lists the states of the application. It tells a renamed state from a new one. */
final class StateList {
    /** A commit has to fit into a batch. */
    private static final int MAX_DELETED = 50_000;

    static final Bytes ROW = Bytes.of(new byte[] {0, 's'});

    private final RowStore store;
    private final byte[] now;
    private final List<String> dropped;
    private boolean isStored;
    private boolean isComplete;

    /** Throws if the rows do not belong to this topology. */
    StateList(Plan plan, RowStore store) {
        this.store = store;
        Map<String, String> before = read(store);
        before.forEach((name, kind) -> check(plan, name, kind));
        dropped = before.keySet().stream()
                .filter(name -> !plan.states().containsKey(name))
                .toList();
        now = plan.states().values().stream()
                .map(state -> state.name() + " " + state.kind())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
        isStored = java.util.Arrays.equals(now, store.get(ROW));
    }

    private static Map<String, String> read(RowStore store) {
        Map<String, String> states = new TreeMap<>();
        byte[] text = store.get(ROW);
        if (text != null && text.length > 0) {
            for (String line : new String(text, StandardCharsets.UTF_8).split("\n", -1)) {
                states.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1));
            }
        }
        return states;
    }

    private static void check(Plan plan, String name, String kind) {
        State<?> state = plan.states().get(name);
        if (state == null && !plan.dropped().contains(name)) {
            throw new TaskFailure(
                    "State '" + name + "' is in " + plan.stateTopic() + ", but not in this topology. Name it as before,"
                            + " or drop(\"" + name + "\").",
                    null);
        }
        if (state != null && !state.kind().equals(kind)) {
            throw new TaskFailure(
                    "State '" + name + "' was made by '" + kind + "' and is now one of '" + state.kind()
                            + "'. Give the new one another name, and drop(\"" + name + "\").",
                    null);
        }
    }

    /** Deletes the rows of dropped states, some with each commit, and then adds the list if it has changed. */
    void collect(List<Row> changed) {
        if (isStored) {
            return;
        }
        int most = changed.size() + MAX_DELETED;
        for (String name : dropped) {
            Bytes prefix = State.prefix(name);
            store.forEach((key, value) -> {
                if (key.startsWith(prefix) && changed.size() < most) {
                    changed.add(new Row(key, null));
                }
            });
        }
        isComplete = changed.size() < most;
        if (isComplete) {
            // a new state of this name must not inherit the old watermark
            dropped.stream()
                    .map(name -> Rows.timeRow(State.prefix(name)))
                    .filter(row -> store.get(row) != null)
                    .forEach(row -> changed.add(new Row(row, null)));
            changed.add(new Row(ROW, now));
        }
    }

    void committed() {
        isStored |= isComplete;
    }
}
