package io.jofka.node.access;

import java.util.Optional;

/** A constant that Kafka's protocol writes as a number. */
public interface WireCode {
    byte code();

    /** Returns the constant with this code; empty if there is none. */
    static <E extends Enum<E> & WireCode> Optional<E> find(Class<E> type, byte code) {
        for (E constant : type.getEnumConstants()) {
            if (constant.code() == code) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }
}
