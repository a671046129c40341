package io.jofka.node.common;

import io.jofka.api.fault.Fault;
import java.util.function.Function;

/** The result of a request, or of one item of it: a value, or the reason why there is none. */
public sealed interface Outcome<T> {
    record Ok<T>(T value) implements Outcome<T> {}

    /**
     * Nothing was changed, unless the fault is {@code OUTCOME_UNKNOWN}.
     *
     * @param pointer JSON pointer to the invalid field, or empty
     */
    record Rejected<T>(Fault fault, String detail, String pointer) implements Outcome<T> {
        public Rejected(Fault fault, String detail) {
            this(fault, detail, "");
        }
    }

    /** Converts the value; a refusal stays the same. */
    default <R> Outcome<R> map(Function<T, R> convert) {
        return flatMap(value -> new Ok<>(convert.apply(value)));
    }

    /** Continues with the value; a refusal stays the same. */
    default <R> Outcome<R> flatMap(Function<T, Outcome<R>> next) {
        return switch (this) {
            case Ok<T>(T value) -> next.apply(value);
            case Rejected<T>(Fault fault, String detail, String pointer) -> new Rejected<>(fault, detail, pointer);
        };
    }

    /** Converts the value or the refusal. */
    default <R> R fold(Function<T, R> ok, Function<Rejected<T>, R> rejected) {
        return switch (this) {
            case Ok<T>(T value) -> ok.apply(value);
            case Rejected<T> no -> rejected.apply(no);
        };
    }

    default boolean isRejectedWith(Fault fault) {
        return this instanceof Rejected<T> no && no.fault() == fault;
    }

    static <T> Outcome<T> rejected(Fault fault, String detail) {
        return new Rejected<>(fault, detail);
    }

    static <T> Outcome<T> rejected(Fault fault, String detail, String pointer) {
        return new Rejected<>(fault, detail, pointer);
    }
}
