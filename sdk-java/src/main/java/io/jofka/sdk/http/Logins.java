package io.jofka.sdk.http;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a client. Those that have never worked are a mistake. Others have expired or were changed, which can pass.
 * Thread-safe.
 */
final class Logins {
    /** Nodes lock a user out after many failed logins, so all threads of a client share one attempt in this time. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Supplier<String> authorization;
    private final LongSupplier nanos;
    private volatile boolean hasLoggedIn;
    private volatile @Nullable Rejection rejection;

    private record Rejection(String caller, HttpResponse response, long untilNanos) {}

    Logins(Supplier<String> authorization, LongSupplier nanos) {
        this.nanos = nanos;
        this.authorization = authorization;
    }

    /** The value of the header. The application may ask an identity provider here, which can be away for a while. */
    String caller() throws NotSent {
        try {
            return Objects.requireNonNull(authorization.get());
        } catch (Exception e) {
            // also checked exceptions, which other languages of the JVM can throw
            throw new NotSent("the credentials are not available (" + e + ")", e);
        }
    }

    /** The response that these credentials have just got. If there is none, the caller is the one to try them again. */
    Optional<HttpResponse> recentRejection(String caller) {
        if (rejection == null) {
            return Optional.empty();
        }
        synchronized (this) {
            Rejection last = rejection;
            if (last == null || !last.caller().equals(caller)) {
                return Optional.empty();
            } else if (nanos.getAsLong() - last.untilNanos() < 0) {
                return Optional.of(last.response());
            }
            rejection = new Rejection(caller, last.response(), nanos.getAsLong() + PAUSE_NANOS);
            return Optional.empty();
        }
    }

    /** Returns the response, marked if it ends a login that has worked. */
    HttpResponse onResponse(String caller, HttpResponse response) {
        Rejection last = rejection;
        if (response.status() == 401 && hasLoggedIn) {
            HttpResponse ended = response.asEndOfLogin();
            rejection = new Rejection(caller, ended, nanos.getAsLong() + PAUSE_NANOS);
            return ended;
        } else if (response.isOk()
                && !caller.isEmpty()
                && (!hasLoggedIn || (last != null && last.caller().equals(caller)))) {
            hasLoggedIn = true;
            rejection = null;
        }
        return response;
    }
}
