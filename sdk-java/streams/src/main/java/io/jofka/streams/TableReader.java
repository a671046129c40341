package io.jofka.streams;

import io.jofka.api.model.StreamsRow;
import io.jofka.api.model.StreamsRowPage;
import io.jofka.sdk.admin.StreamsAdmin;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.watch.ClusterRows;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads tables of a running application from outside of its tasks. A table is a lookup function over a task's state, so this is a
 * task that has no records, and whose rows are those of the cluster.
 */
record TableReader(Plan plan, StreamsAdmin cluster, Supplier<ClusterRows> allRows) {
    private static final int PAGE = 1000;

    private Task task(ClusterRows rows) {
        return new Task(plan, 0, 1, Map.of(), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
    }

    <K, V> @Nullable V get(Table<K, V> table, K key) {
        TableSteps<K, V> steps = (TableSteps<K, V>) table;
        return steps.find(task(allRows.get()), Bytes.of(steps.keys().toBytes(key)));
    }

    <K, V> Map<K, V> rows(Table<K, V> table, int most) {
        TableSteps<K, V> steps = (TableSteps<K, V>) table;
        State<?> first = baseState(steps);
        Map<K, V> found = new LinkedHashMap<>();
        String token = null;
        do {
            int limit = Math.min(PAGE, most - found.size());
            StreamsRowPage page = cluster.rows(plan.application(), first.name(), "base64", limit, token);
            ClusterRows rows = allRows.get();
            Task task = task(rows);
            for (StreamsRow row : page.items()) {
                byte[] key = Base64.getDecoder().decode(row.key());
                rows.cache(first, key, Base64.getDecoder().decode(row.value()));
                V value = steps.find(task, Bytes.of(key));
                if (value != null && found.size() < most) {
                    found.put(steps.keys().fromBytes(ByteBuffer.wrap(key)), value);
                }
            }
            token = page.nextPageToken();
        } while (token != null && found.size() < most);
        return found;
    }

    /** Finds the state whose keys include all keys of the table: the first one that a lookup reads. */
    private State<?> baseState(TableSteps<?, ?> table) {
        ClusterRows rows = allRows.get();
        table.find(task(rows), Bytes.of(new byte[0]));
        State<?> state = plan.states().get(rows.queriedStates().iterator().next());
        if (state == null) {
            throw new IllegalArgumentException("The table does not belong to this application.");
        }
        return state;
    }
}
