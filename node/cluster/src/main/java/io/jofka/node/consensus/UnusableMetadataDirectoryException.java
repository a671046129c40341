package io.jofka.node.consensus;

/**
 * The metadata folder cannot be used in its current state; the message explains why to the operator. Nothing was
 * changed.
 */
public final class UnusableMetadataDirectoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnusableMetadataDirectoryException(String message) {
        super(message);
    }
}
