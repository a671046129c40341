package io.jofka.streams.state;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The rows of one task, as they are in the state topic up to an offset. Not thread-safe. */
public interface RowStore extends AutoCloseable {
    /** What {@link #scan} returns when it has seen all rows. */
    long END = 1L << 32;

    /** Gets rows in any order. */
    @FunctionalInterface
    interface Visitor {
        void row(long number, Bytes key, byte[] value);
    }

    /** Returns the value of a row, null if there is none. */
    byte @Nullable [] get(Bytes key);

    /** Applies the rows of the state topic before {@code nextOffset}: all of them or, after a crash, none. */
    void apply(List<Row> rows, long nextOffset);

    /** Deletes all rows, to read the state topic from its beginning. */
    void clear();

    /** Where to continue reading the state topic; 0 for a new store. */
    long nextOffset();

    /** Calls {@code each} with all rows, in any order. Do not change rows meanwhile. */
    void forEach(BiConsumer<Bytes, byte[]> each);

    /**
     * Calls {@code each} with some rows, about {@code most}. Every row has a number from 0 to {@link #END}, which never
     * changes; the rows of a call are those whose numbers follow. Returns the number to continue with.
     */
    long scan(long from, int most, Visitor each);

    /** How many rows there are. */
    int size();

    /** About how many bytes the rows use on disk or in memory. */
    long sizeBytes();

    /** Counts memory that is used beside the rows, such as their times; negative to give it back. */
    void chargeMemory(long bytes);

    @Override
    void close();
}
