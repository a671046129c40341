package io.jofka.node.kafka;

/** Kafka's security protocols: whether a listener encrypts its connections, and whether clients log in with SASL. */
public enum ListenerProtocol {
    PLAINTEXT(false, false),
    SSL(true, false),
    SASL_PLAINTEXT(false, true),
    SASL_SSL(true, true);

    private final boolean encrypted;
    private final boolean sasl;

    ListenerProtocol(boolean encrypted, boolean sasl) {
        this.encrypted = encrypted;
        this.sasl = sasl;
    }

    public static ListenerProtocol of(boolean encrypted, boolean sasl) {
        if (encrypted) {
            return sasl ? SASL_SSL : SSL;
        }
        return sasl ? SASL_PLAINTEXT : PLAINTEXT;
    }

    public boolean encrypted() {
        return encrypted;
    }

    public boolean sasl() {
        return sasl;
    }
}
