package io.jofka.node.records.expression;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The parameter {@code equals}: it is read as a string and, if possible, also as JSON. It compares as {@code ==} does. Thread-safe. */
public final class ExpectedValue {
    private static final PartReader WHOLE = new PartReader(null);

    private final List<Object> interpretations;

    public ExpectedValue(String text) {
        Object json =
                WHOLE.json(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), false, Evaluation.ofConstants());
        interpretations = json instanceof String ? List.of(text) : List.of(json, text);
    }

    /**
     * @param isDecoded whether a schema has decoded the JSON
     * @throws ExpressionFailure if the values cannot be compared
     */
    public boolean matches(ByteBuffer json, boolean isDecoded) {
        Evaluation work = Evaluation.ofConstants();
        Object found = WHOLE.json(json, isDecoded, work);
        Boolean isEqual = Comparisons.test(
                "in",
                found,
                UnionValue.unwrap(found) instanceof String ? interpretations : interpretations.subList(0, 1),
                work);
        if (isEqual == null) {
            throw new ExpressionFailure("'equals' cannot be compared with the " + ExpressionLanguage.typeOf(found)
                    + " at the jsonPointer. Write it as a read shows it.");
        }
        return isEqual;
    }
}
