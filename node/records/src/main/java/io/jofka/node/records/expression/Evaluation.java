package io.jofka.node.records.expression;

import dev.cel.common.values.CelByteString;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One run of an expression on one record: its variables, converted on first use, and the work that it may still do. */
final class Evaluation {
    /** The steps for a call or an element. One step is about the work for one character. */
    static final int STEPS_PER_OPERATION = 32;

    private static final int MAX_STEPS = 20_000_000;
    private static final int MAX_ITERATIONS = 10_000;

    final int partition;
    final LogRecord record;

    /** The variables of the macros that are running, outermost first. */
    final List<Object> locals = new ArrayList<>();

    private final Map<RecordPart, PartReader> parts;
    private final @Nullable ByteBuffer keyJson;
    private final @Nullable ByteBuffer valueJson;
    private @Nullable Object key;
    private @Nullable Object value;
    private @Nullable Map<String, Object> headers;
    private long steps;
    private int iterations;

    Evaluation(
            Map<RecordPart, PartReader> parts,
            int partition,
            LogRecord record,
            @Nullable ByteBuffer keyJson,
            @Nullable ByteBuffer valueJson) {
        this.parts = parts;
        this.partition = partition;
        this.record = record;
        this.keyJson = keyJson;
        this.valueJson = valueJson;
    }

    /** For terms that use no variable. */
    static Evaluation ofConstants() {
        return new Evaluation(Map.of(), 0, new LogRecord(0, 0, null, null, List.of()), null, null);
    }

    Object key() {
        if (key == null) {
            key = Objects.requireNonNull(parts.get(RecordPart.KEY)).read(record.key(), keyJson, this);
        }
        return key;
    }

    Object value() {
        if (value == null) {
            value = Objects.requireNonNull(parts.get(RecordPart.VALUE)).read(record.value(), valueJson, this);
        }
        return value;
    }

    Object headers() {
        if (headers == null) {
            spend((long) PartReader.STEPS_PER_VALUE * record.headers().size());
            headers = new LinkedHashMap<>();
            for (RecordHeader header : record.headers()) {
                headers.put(header.name(), PartReader.textOrBytes(header.value()));
            }
        }
        return headers;
    }

    void iterate() {
        if (++iterations > MAX_ITERATIONS) {
            throw new ExpressionFailure(
                    "The expression needs more than " + MAX_ITERATIONS + " iterations for this record.");
        }
    }

    /** Call before the work is done. */
    void spend(long more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw new ExpressionFailure("The expression needs more than " + MAX_STEPS + " steps for this record.");
        }
    }

    /** Spends the steps for going through a whole value several times. */
    void spendOn(Object content, int times) {
        if (content instanceof String text) {
            spend((long) times * text.length());
        } else if (content instanceof CelByteString bytes) {
            spend((long) times * bytes.size());
        } else if (content instanceof UnionValue union) {
            spendOn(union.value(), times);
        } else if (content instanceof Map<?, ?> map) {
            spendOn(map.keySet(), times);
            spendOn(map.values(), times);
        } else if (content instanceof Collection<?> elements) {
            spend(4L * times * elements.size());
            for (Object element : elements) {
                spendOn(element, times);
            }
        }
    }
}
