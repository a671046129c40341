package io.jofka.node.security;

import io.jofka.api.VisibleText;
import io.jofka.node.access.UserTable;

/**
 * A login, or a failed attempt.
 *
 * @param user empty if it is not known
 * @param address of the client, without a port
 * @param failure why it failed; empty if it succeeded
 */
public record LoginAttempt(String user, String mechanism, String address, String failure) {
    public LoginAttempt {
        user = VisibleText.shortened(user, UserTable.MAX_NAME);
    }
}
