package io.jofka.node.access;

/** How the resource name of an ACL is compared (KIP-290). */
public enum PatternType implements WireCode {
    /** Equal names; {@code *} stands for all resources of the type. */
    LITERAL(3),
    /** All resources whose names start with this one. */
    PREFIXED(4);

    private final byte code;

    PatternType(int code) {
        this.code = (byte) code;
    }

    @Override
    public byte code() {
        return code;
    }
}
