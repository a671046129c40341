package io.jofka.node.records.expression;

/** An expression has no result for a record. The message is the reason. Has no stack trace. */
public final class ExpressionFailure extends RuntimeException {
    public ExpressionFailure(String reason) {
        super(reason, null, false, false);
    }
}
