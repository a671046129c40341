package io.jofka.streams.watch;

import io.jofka.api.model.StreamsRow;
import io.jofka.sdk.admin.StreamsAdmin;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StoredRows;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all tasks, fetched when they are needed. A {@link io.jofka.streams.engine.Task} over it finds rows of tables as
 * a running one does, wherever they are. Not thread-safe, and for reading only.
 */
public final class ClusterRows implements RowStore {
    private static final long WAIT_MS = 2_000;

    private final Plan plan;
    private final StreamsAdmin cluster;
    private final MemberWatch member;
    private final int tasks;
    private final Map<Bytes, byte[]> known = new HashMap<>();
    private final Set<String> asked = new LinkedHashSet<>();

    /** What a task of this member has said about a row. */
    private record LookupResult(boolean isDone, byte @Nullable [] row) {
        static final LookupResult NONE = new LookupResult(false, null);
    }

    /**
     * @param member its own tasks are asked first
     * @param tasks number of tasks of the application
     */
    public ClusterRows(Plan plan, StreamsAdmin cluster, MemberWatch member, int tasks) {
        this.plan = plan;
        this.cluster = cluster;
        this.member = member;
        this.tasks = tasks;
    }

    /** Adds a row, so that it is not fetched. */
    public void cache(State<?> state, byte[] key, byte[] row) {
        known.put(new StoredRows(state).storedKey(key), new StoredRows(state).stored(row));
    }

    /** The states that were asked for rows, the first one first. */
    public Set<String> queriedStates() {
        return asked;
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        byte[] row = known.get(key);
        if (row != null) {
            return row;
        }
        for (State<?> state : plan.states().values()) {
            StoredRows rows = new StoredRows(state);
            byte[] own = rows.keyOf(key);
            if (own != null) {
                asked.add(state.name());
                // no table has a row without a key
                return own.length == 0 ? null : find(state.name(), rows, key, own);
            }
        }
        return null;
    }

    private byte @Nullable [] find(String state, StoredRows rows, Bytes storedKey, byte[] key) {
        List<CompletableFuture<LookupResult>> here = member.tasks().stream()
                .filter(TaskWatch::hasRows)
                .map(task -> task.query(store -> new LookupResult(true, store.get(storedKey)))
                        .completeOnTimeout(LookupResult.NONE, WAIT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(ended -> LookupResult.NONE))
                .toList();
        int looked = 0;
        for (CompletableFuture<LookupResult> task : here) {
            LookupResult look = task.join();
            if (look.row() != null) {
                return look.row();
            }
            looked += look.isDone() ? 1 : 0;
        }
        // a task that ends or is busy may have the row: the cluster knows when it can be asked again
        if (looked == tasks) {
            return null;
        }
        List<StreamsRow> found = cluster.rowOfBytes(
                plan.application(), state, Base64.getEncoder().encodeToString(key));
        return found.isEmpty()
                ? null
                : rows.stored(Base64.getDecoder().decode(found.getFirst().value()));
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException("these rows are only read");
    }

    @Override
    public void apply(List<Row> rows, long nextOffset) {
        throw new UnsupportedOperationException("these rows are only read");
    }

    @Override
    public long nextOffset() {
        return 0;
    }

    @Override
    public void forEach(BiConsumer<Bytes, byte[]> each) {
        known.forEach(each);
    }

    @Override
    public long scan(long from, int most, Visitor each) {
        return END;
    }

    @Override
    public int size() {
        return known.size();
    }

    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public void chargeMemory(long bytes) {
        // this view serves only one query, so its memory is not counted
    }

    @Override
    public void close() {
        // nothing to release
    }
}
