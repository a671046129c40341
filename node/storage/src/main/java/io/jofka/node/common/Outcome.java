package io.jofka.node.common;

import io.jofka.api.fault.Fault;

/** The result of a request, or of one item of it: a value, or the reason why there is none. */
public sealed interface Outcome<T> {
    record Ok<T>(T value) implements Outcome<T> {}

    /**
     * Nothing was changed, unless the fault is {@code OUTCOME_UNKNOWN}.
     *
     * @param pointer JSON pointer to the invalid field, or empty
     */
    record Refused<T>(Fault fault, String detail, String pointer) implements Outcome<T> {
        public Refused(Fault fault, String detail) {
            this(fault, detail, "");
        }
    }

    static <T> Outcome<T> refused(Fault fault, String detail) {
        return new Refused<>(fault, detail);
    }

    static <T> Outcome<T> refused(Fault fault, String detail, String pointer) {
        return new Refused<>(fault, detail, pointer);
    }
}
