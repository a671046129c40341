package io.jofka.node.access;

import java.util.List;
import java.util.Optional;

/**
 * The result of a login.
 *
 * @param mechanism how the caller proved who they are; empty for anonymous callers
 * @param credential the credential that the password fits; the login ends when the cluster no longer has it
 * @param groups of the caller, as a token names them; ACLs can name them as {@code Group:...}
 * @param endMs when the login ends, in milliseconds since 1970; {@link Long#MAX_VALUE} if it does not end by itself
 */
public record Login(
        Principal principal, String mechanism, Optional<ScramCredential> credential, List<String> groups, long endMs) {
    public static final Login ANONYMOUS =
            new Login(Principal.ANONYMOUS, "", Optional.empty(), List.of(), Long.MAX_VALUE);

    public Login {
        groups = List.copyOf(groups);
    }

    public static Login of(String user, String mechanism, ScramCredential credential) {
        return new Login(Principal.user(user), mechanism, Optional.of(credential), List.of(), Long.MAX_VALUE);
    }

    /** A login that was authenticated by a token or certificate, and expires at the given time. */
    public static Login until(long endMs, String user, String mechanism, List<String> groups) {
        return new Login(Principal.user(user), mechanism, Optional.empty(), groups, endMs);
    }

    /** Whether the login has not ended, and the user still exists and has the same password. */
    public boolean isValid(UserTable users, long nowMs) {
        return nowMs < endMs
                && (credential.isEmpty()
                        || users.credential(principal.name(), credential.get().mechanism())
                                .equals(credential));
    }
}
