package io.jofka.streams.engine;

import io.jofka.sdk.Serde;
import io.jofka.streams.state.Bytes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A kind of rows that a topology keeps. Its rows begin with its name in the store of a task.
 *
 * @param <V> type of the rows
 */
public final class State<V> {
    private static final int MAX_NAME = 100;

    private final String name;
    private final String kind;
    private final Serde<V> rows;
    private final Serde<?> keys;
    private final Lineage lineage;
    private final Bytes prefix;
    private @Nullable TimerCallback callback;
    private long delayMs;

    /**
     * @param kind the operation; a state of another kind cannot continue with these rows
     * @param keys how the rows' keys are written
     * @param lineage where its events come from, which determines its time
     */
    public State(String name, String kind, Serde<?> keys, Serde<V> rows, Lineage lineage) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        if (text.length == 0 || text.length > MAX_NAME || !name.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException("The name of a state has 1 to " + MAX_NAME
                    + " letters, digits, '.', '_' and '-'; '" + name + "' does not.");
        }
        this.name = name;
        this.kind = kind;
        this.keys = keys;
        this.rows = rows;
        this.lineage = lineage;
        this.prefix = prefix(text);
    }

    private static Bytes prefix(byte[] name) {
        return Bytes.of(new byte[] {(byte) name.length}).plus(name);
    }

    /** Returns the beginning of all rows of a state with this name. */
    static Bytes prefix(String name) {
        return prefix(name.getBytes(StandardCharsets.UTF_8));
    }

    public String name() {
        return name;
    }

    String kind() {
        return kind;
    }

    Serde<?> keys() {
        return keys;
    }

    Serde<V> rows() {
        return rows;
    }

    Lineage lineage() {
        return lineage;
    }

    /** Says that the results of the step may be dated this much before the time at which it emits them. */
    public void delay(long ms) {
        delayMs = ms;
    }

    long delayMs() {
        return delayMs;
    }

    Bytes prefix() {
        return prefix;
    }

    void onTimer(TimerCallback step) {
        callback = step;
    }

    /** The step that is woken by rows of this state; null if they have no times. */
    @Nullable
    TimerCallback callback() {
        return callback;
    }
}
