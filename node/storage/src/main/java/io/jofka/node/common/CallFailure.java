package io.jofka.node.common;

import org.jspecify.annotations.Nullable;

/**
 * What a failed {@link Network#call} means.
 *
 * @param notExecuted whether the node has certainly not carried out the request
 * @param detail a human-readable error message
 */
public record CallFailure(boolean notExecuted, String detail) {
    /** @param node how the message names the node, such as {@code The controller, node 2,} */
    public static CallFailure of(String node, @Nullable Throwable failure) {
        Throwable cause = failure == null || failure.getCause() == null ? failure : failure.getCause();
        return switch (cause) {
            case Network.Rejected why -> new CallFailure(true, formatMessage(node + " rejected the request: ", why));
            case Network.Unreachable _ -> new CallFailure(true, node + " cannot be reached.");
            case null, default -> new CallFailure(false, node + " did not respond.");
        };
    }

    /** Says that an answer cannot be read, for example because a newer version of Jofka gave it. */
    public static String unreadable(String node, RuntimeException why) {
        return formatMessage(node + " gave an answer that cannot be read: ", why);
    }

    private static String formatMessage(String beginning, RuntimeException why) {
        String text = beginning + why.getMessage();
        return text.endsWith(".") ? text : text + ".";
    }
}
