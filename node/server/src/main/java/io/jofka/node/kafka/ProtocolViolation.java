package io.jofka.node.kafka;

import java.io.Serial;

/** The client violated the protocol. Its connection is closed and the reason logged, without any other effect. */
final class ProtocolViolation extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    ProtocolViolation(String reason) {
        super(reason, null, false, false);
    }
}
