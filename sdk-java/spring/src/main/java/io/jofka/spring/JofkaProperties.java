package io.jofka.spring;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code jofka.*}.
 *
 * @param server Addresses of one or more nodes. Default: those of the profile, or http://localhost:8080.
 * @param profile Name or path of a profile with addresses, TLS and a login. The other properties take precedence.
 * @param user User that logs in with jofka.password.
 * @param password Password of jofka.user.
 * @param token Bearer token. For tokens that expire, define a Credentials bean instead.
 * @param ssl Settings for https.
 * @param connectTimeout Maximum time to connect to one address.
 * @param timeout Maximum time of a call, including retries on other nodes.
 * @param stopTimeout How long running handlers may go on when the application stops. Then they are interrupted.
 * @param autoStartup Whether listeners and workers start with the application.
 */
@ConfigurationProperties(prefix = "jofka", ignoreUnknownFields = false)
public record JofkaProperties(
        @Nullable List<String> server,
        @Nullable String profile,
        @Nullable String user,
        @Nullable String password,
        @Nullable String token,
        @DefaultValue Ssl ssl,
        @DefaultValue("3s") Duration connectTimeout,
        @DefaultValue("30s") Duration timeout,
        @DefaultValue("20s") Duration stopTimeout,
        @DefaultValue("true") boolean autoStartup) {

    /**
     * The properties {@code jofka.ssl.*}.
     *
     * @param bundle Name of an SSL bundle, instead of the files.
     * @param ca Path of a PEM file with the certificate authorities to trust.
     * @param certificate Path of a PEM file with the client's certificate and key. It needs jofka.ssl.ca.
     */
    public record Ssl(
            @Nullable String bundle,
            @Nullable String ca,
            @Nullable String certificate) {}
}
