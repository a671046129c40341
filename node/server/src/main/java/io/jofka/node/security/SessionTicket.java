package io.jofka.node.security;

import io.jofka.node.access.UserTable;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * What a session says about its user. The text form contains no secret; only its signature makes it valid.
 *
 * @param credential fingerprint of the credential that the user logged in with ({@link UserTable#fingerprint})
 * @param beganMs wall time of the login
 * @param endsMs wall time at which the session ends if it is not used before
 * @param node that signed the session
 * @param index of metadata that contains the key of this node and the credential
 */
public record SessionTicket(String user, String credential, long beganMs, long endsMs, int node, long index) {
    /** Time without a request after which a session ends. */
    public static final long IDLE_MS = 15 * 60_000L;

    /** Time after the login at which a session ends in any case. */
    public static final long MAX_LIFETIME_MS = 12 * 60 * 60_000L;

    /** Minimum age for renewal, so that most requests do not need a newly signed ticket. */
    private static final long RENEWED_AFTER_MS = 60_000;

    private static final String SEPARATOR = ".";
    private static final int PARTS = 6;

    /** Starts now. */
    public static SessionTicket begin(String user, String credential, long nowMs, int node, long index) {
        return new SessionTicket(user, credential, nowMs, nowMs + IDLE_MS, node, index);
    }

    public boolean isExpired(long nowMs) {
        return nowMs >= endsMs || nowMs >= beganMs + MAX_LIFETIME_MS;
    }

    /** Whether the user should get a ticket that ends later. */
    public boolean isRenewable(long nowMs) {
        return nowMs >= endsMs - IDLE_MS + RENEWED_AFTER_MS;
    }

    /** The same session with its full idle time, signed by another node. */
    public SessionTicket renewed(long nowMs, int signer, long newIndex) {
        return new SessionTicket(user, credential, beganMs, nowMs + IDLE_MS, signer, newIndex);
    }

    /** Contains only letters, digits, {@code -}, {@code _} and dots. */
    public String text() {
        String name = Base64.getUrlEncoder().withoutPadding().encodeToString(user.getBytes(StandardCharsets.UTF_8));
        return String.join(
                SEPARATOR,
                name,
                credential,
                Long.toString(beganMs),
                Long.toString(endsMs),
                Integer.toString(node),
                Long.toString(index));
    }

    /** Empty if the text is not a ticket. */
    public static Optional<SessionTicket> parse(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != PARTS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SessionTicket(
                    new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8),
                    parts[1],
                    Long.parseLong(parts[2]),
                    Long.parseLong(parts[3]),
                    Integer.parseInt(parts[4]),
                    Long.parseLong(parts[5])));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
