package io.jofka.node.boot;

import io.jofka.node.settings.Settings;
import org.jspecify.annotations.Nullable;

/** Why a node cannot start, as a message for the operator. */
final class StartFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StartFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The message for the operator; the stack trace is logged only for unexpected failures. */
    static String reason(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Settings.BadSettings || cause instanceof StartFailure) {
                return String.valueOf(cause.getMessage());
            }
            if (cause instanceof java.net.BindException) {
                return "A port is already in use: " + cause.getMessage()
                        + ". Another node may be running. Set server.port and jofka.kafka.port to use other ports.";
            }
        }
        System.getLogger(StartFailure.class.getName())
                .log(System.Logger.Level.ERROR, "unexpected error at startup", failure);
        return String.valueOf(failure.getMessage());
    }
}
