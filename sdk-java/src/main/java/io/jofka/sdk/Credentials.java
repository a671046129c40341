package io.jofka.sdk;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Provides the value of the {@code Authorization} header. To use a client certificate, add it to the {@code SSLContext}
 * of {@link ClientConfig#tls}.
 */
public interface Credentials {
    /** No login. */
    Credentials NONE = () -> "";

    /** Returns the value of the header, or an empty string to send none. Called for each request, from many threads. If it throws, the request is repeated as if no node had been reachable. */
    String authorization();

    static Credentials none() {
        return NONE;
    }

    static Credentials basic(String user, String password) {
        String pair = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return () -> "Basic " + pair;
    }

    /** Calls {@code token} for each request, so that it can return a new token before the old one expires. */
    static Credentials bearer(Supplier<String> token) {
        return () -> "Bearer " + Objects.requireNonNull(token.get(), "the supplier has returned no token");
    }
}
