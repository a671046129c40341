package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** A limit of a number, or of the size of a string, array or object. */
record Bound(BigDecimal limit, boolean lower, boolean exclusive) {
    /** Null for the flags of draft 4, which belong to {@code minimum} and {@code maximum}. */
    static @Nullable Bound of(String keyword, JsonNode schema) {
        boolean exclusive = switch (keyword) {
            case "minimum" -> schema.path("exclusiveMinimum").booleanValue();
            case "maximum" -> schema.path("exclusiveMaximum").booleanValue();
            default -> keyword.startsWith("exclusive");
        };
        JsonNode limit = schema.path(keyword);
        return limit.isNumber()
                ? new Bound(limit.decimalValue(), keyword.startsWith("min") || keyword.endsWith("Minimum"), exclusive)
                : null;
    }

    boolean admits(BigDecimal number) {
        int order = number.compareTo(limit);
        return order == 0 ? !exclusive : (order > 0) == lower;
    }

    boolean implies(Bound other) {
        return lower == other.lower && (other.admits(limit) || (exclusive && limit.compareTo(other.limit) == 0));
    }

    /** The inclusive bound that admits the same multiples of a unit. */
    Bound rounded(BigDecimal unit) {
        BigDecimal nearest = limit.divide(unit, 0, lower ? RoundingMode.CEILING : RoundingMode.FLOOR)
                .multiply(unit);
        return new Bound(admits(nearest) ? nearest : nearest.add(lower ? unit : unit.negate()), lower, false);
    }

    String describe() {
        String inclusive = lower ? "at least " : "at most ";
        String strict = lower ? "greater than " : "less than ";
        return (exclusive ? strict : inclusive) + JsonTree.abbreviate(limit);
    }
}
