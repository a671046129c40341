package io.jofka.node.kafka;

import org.apache.kafka.common.message.ApiMessageType;

/** The classes of Kafka's messages, whose initialization takes a tenth of a node's start. */
public final class ProtocolClasses {
    private ProtocolClasses() {}

    /** Returns when they are initialized. Other threads that need them wait. */
    public static void initialize() {
        var _ = ApiMessageType.values();
    }
}
