package io.jofka.tests.product.model;

/** The product has broken a rule. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final Rule rule;

    Violation(Rule rule, String message) {
        super(message);
        this.rule = rule;
    }

    public Rule rule() {
        return rule;
    }
}
