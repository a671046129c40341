package io.jofka.tests.product.model;

/** Whether something has happened. */
public enum Certainty {
    CERTAIN,
    IMPOSSIBLE,
    /** A request had no definite response, and no read has settled it. */
    OPEN
}
