package io.jofka.streams.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Rows in memory. They are still there after {@link #close}. */
public final class HeapStore implements RowStore {
    private final Map<Bytes, byte[]> rows = new HashMap<>();
    private long nextOffset;

    @Override
    public byte @Nullable [] get(Bytes key) {
        return rows.get(key);
    }

    @Override
    public void apply(List<Row> changed, long next) {
        for (Row row : changed) {
            byte[] value = row.value();
            if (value == null) {
                rows.remove(row.key());
            } else {
                rows.put(row.key(), value);
            }
        }
        nextOffset = next;
    }

    @Override
    public void clear() {
        rows.clear();
        nextOffset = 0;
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public void forEach(BiConsumer<Bytes, byte[]> each) {
        rows.forEach(each);
    }

    @Override
    public long scan(long from, int most, Visitor each) {
        long to = RowIndex.scanEnd(from, most, rows.size());
        rows.forEach((key, value) -> {
            long number = RowIndex.scanPosition(key);
            if (number >= from && number < to) {
                each.row(number, key, value);
            }
        });
        return to;
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public long sizeBytes() {
        long bytes = 0;
        for (Map.Entry<Bytes, byte[]> row : rows.entrySet()) {
            bytes += row.getKey().length() + row.getValue().length;
        }
        return bytes;
    }

    @Override
    public void chargeMemory(long bytes) {
        // the rows themselves are in memory and not limited
    }

    @Override
    public void close() {
        // nothing to release
    }
}
