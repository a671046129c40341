package io.jofka.node.records.expression;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A condition on records in the Common Expression Language (CEL). Immutable and thread-safe. */
public final class WhereExpression {
    private final Term condition;
    private final Map<RecordPart, PartReader> parts;

    private WhereExpression(ExpressionSource source) {
        ExpressionPlanner planner = new ExpressionPlanner(source);
        condition = planner.condition(source.root());
        parts = planner.parts();
    }

    /** Throws the problem {@code INVALID_PARAMETER}, with the column, if the text is not a valid condition. */
    public static WhereExpression compile(String text) {
        return new WhereExpression(new ExpressionSource(text));
    }

    public boolean uses(RecordPart part) {
        return parts.containsKey(part);
    }

    /** What {@link #matches} needs of a part that a schema decodes. */
    public JsonView view(RecordPart part) {
        PartReader reader = parts.get(part);
        return new JsonView(reader == null ? Set.of() : reader.fields(), JsonView.Longs.NUMBERS);
    }

    /**
     * Leaves the positions of all buffers unchanged.
     *
     * @param keyJson the key as decoded by its schema; null to read the record's bytes as {@code format=auto} does
     * @throws ExpressionFailure if the expression has no result for this record
     */
    public boolean matches(
            int partition, LogRecord record, @Nullable ByteBuffer keyJson, @Nullable ByteBuffer valueJson) {
        Object result = condition.evaluate(new Evaluation(parts, partition, record, keyJson, valueJson));
        if (result instanceof ExpressionFailure failure) {
            throw failure;
        }
        return (Boolean) result;
    }
}
