package io.jofka.node.admin.kafka;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Why a handler refuses one item of a request without asking the controller. */
record ItemRejection(Errors error, String message) {
    static Optional<ItemRejection> of(Errors error, String message) {
        return Optional.of(new ItemRejection(error, message));
    }
}
