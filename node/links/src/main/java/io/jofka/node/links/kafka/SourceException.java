package io.jofka.node.links.kafka;

import com.google.common.base.Throwables;
import java.io.Serial;
import java.util.Objects;

/** The source of a link cannot be used now. The message is a sentence for the operator. */
public final class SourceException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public SourceException(String message) {
        super(message, null, false, false);
    }

    /** @param action such as "Listing the topics" */
    static SourceException of(String action, Throwable failure) {
        Throwable cause = Throwables.getRootCause(failure);
        if (String.valueOf(cause.getMessage()).matches("(?s).*AdminClient (thread|is clos).*")) {
            // another call has failed, and closed the connection that they share
            return new SourceException(action + " failed: The connection to the source was lost.");
        }
        String reason = cause instanceof ClassNotFoundException
                ? "The class " + cause.getMessage() + " is neither in the node nor in a plug-in"
                : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return new SourceException(action + " failed: " + reason + (reason.endsWith(".") ? "" : "."));
    }

    static SourceException otherCluster(String expected, String found) {
        return new SourceException("The address of the source now belongs to cluster " + found
                + ", but the link was created for cluster " + expected + ".");
    }
}
