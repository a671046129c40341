package io.jofka.node.admin.kafka;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Why a handler refuses one item of a request without asking the controller. */
record ItemRefusal(Errors error, String message) {
    static Optional<ItemRefusal> of(Errors error, String message) {
        return Optional.of(new ItemRefusal(error, message));
    }
}
