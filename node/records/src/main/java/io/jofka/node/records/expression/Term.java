package io.jofka.node.records.expression;

/** A part of an expression, ready to run. */
interface Term {
    /**
     * Returns an {@link ExpressionFailure} like any other value, because {@code &&} and {@code ||} may not need the result. Throws
     * one only at a limit.
     */
    Object evaluate(Evaluation evaluation);

    record Constant(Object value) implements Term {
        @Override
        public Object evaluate(Evaluation evaluation) {
            return value;
        }
    }
}
