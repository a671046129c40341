package io.jofka.streams.engine;

import io.jofka.sdk.Serde;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.RowStore;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the committed rows of a state, as others see them: without the time that a step may have added to a row. */
public final class StoredRows {
    private final State<?> state;

    public StoredRows(State<?> state) {
        this.state = state;
    }

    private int head() {
        return state.callback() == null ? 0 : Long.BYTES;
    }

    /** Returns the row of a key, null if there is none. */
    public byte @Nullable [] find(RowStore store, byte[] key) {
        byte[] stored = store.get(state.prefix().plus(key));
        return stored == null ? null : Bytes.of(stored).from(head()).array();
    }

    /** Returns the key of a row as a store has it. */
    public Bytes storedKey(byte[] key) {
        return state.prefix().plus(key);
    }

    /** Returns the key that a store has a row under, null if the row belongs to another state. */
    public byte @Nullable [] keyOf(Bytes storedKey) {
        return storedKey.startsWith(state.prefix())
                ? storedKey.from(state.prefix().length()).array()
                : null;
    }

    /** Returns a row as a store has it. */
    public byte[] stored(byte[] row) {
        return head() == 0
                ? row
                : ByteBuffer.allocate(Long.BYTES + row.length)
                        .putLong(Rows.NEVER)
                        .put(row)
                        .array();
    }

    /** See {@link RowStore#scan}; the keys are those of the state. */
    public long scan(RowStore store, long from, int most, RowStore.Visitor each) {
        return store.scan(from, most, (number, key, value) -> {
            if (key.startsWith(state.prefix())) {
                each.row(
                        number,
                        key.from(state.prefix().length()),
                        Bytes.of(value).from(head()).array());
            }
        });
    }

    /** Writes a key for people. */
    public String keyText(byte[] key) {
        return text(state.keys(), key);
    }

    /** Writes a row for people. */
    public String rowText(byte[] row) {
        return text(state.rows(), row);
    }

    /** Numbers and the like as themselves, text and JSON as it is written, and anything else as its object says. */
    private static String text(Serde<?> serde, byte[] bytes) {
        try {
            Object value = serde.fromBytes(ByteBuffer.wrap(bytes));
            if (value instanceof Number || value instanceof Boolean || value instanceof CharSequence) {
                return value.toString();
            }
            String written = written(bytes);
            return written == null ? String.valueOf(value) : written;
        } catch (RuntimeException e) {
            return "(its Serde cannot read it: " + e.getMessage() + ")";
        }
    }

    /** Null if the bytes are no text. */
    private static @Nullable String written(byte[] bytes) {
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return text.chars().anyMatch(each -> each < ' ' && !Character.isWhitespace(each)) ? null : text.toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
