package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import io.jofka.node.access.CertificateNames;
import io.jofka.node.kafka.CertificateRules;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.security.JwtVerifier;
import io.jofka.node.settings.Settings;
import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.KeyFiles;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Reads whose tokens and certificates the node accepts. */
final class ExternalAuthSettings {
    private static final String ISSUER = "jofka.oauth.issuer";
    private static final String AUDIENCE = "jofka.oauth.audience";
    private static final String KEYS = "jofka.oauth.jwks";
    private static final String PRINCIPAL = "jofka.tls.principal";

    private ExternalAuthSettings() {}

    /** @throws StartFailure if a setting is invalid */
    static ExternalAuthentication read(Settings settings) {
        return new ExternalAuthentication(tokens(settings), names(settings));
    }

    private static Optional<CertificateNames> names(Settings settings) {
        if (settings.text(PRINCIPAL).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new CertificateRules(settings.text(PRINCIPAL)));
        } catch (IllegalArgumentException e) {
            throw new StartFailure(
                    PRINCIPAL + "=" + settings.text(PRINCIPAL) + " is not a list of Kafka's mapping rules: "
                            + e.getMessage(),
                    e);
        }
    }

    private static Optional<JwtVerifier> tokens(Settings settings) {
        String issuer = settings.text(ISSUER);
        if (issuer.isEmpty()) {
            return Optional.empty();
        }
        if (settings.text(AUDIENCE).isEmpty()) {
            throw new StartFailure(ISSUER + " needs " + AUDIENCE + ": tokens for others must not be accepted.", null);
        }
        return Optional.of(new JwtVerifier(new JwtVerifier.Provider(
                issuer,
                settings.text(AUDIENCE),
                keys(settings.text(KEYS)),
                settings.text("jofka.oauth.user-claim"),
                settings.text("jofka.oauth.groups-claim"),
                tls(settings))));
    }

    /** Over plain http, anyone on the way could replace the keys. */
    private static URL keys(String text) {
        try {
            if (text.startsWith("https://")) {
                return URI.create(text).toURL();
            }
            Path file = Path.of(text);
            if (!text.isEmpty() && Files.isReadable(file)) {
                return file.toUri().toURL();
            }
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw new StartFailure(KEYS + "=" + text + " is invalid: " + e.getMessage(), e);
        }
        throw new StartFailure(KEYS + "=" + text + " must be an https address or a readable file.", null);
    }

    private static Optional<SSLSocketFactory> tls(Settings settings) {
        String key = "jofka.oauth.ca";
        if (settings.text(key).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(KeyFiles.clientContext(settings.text(key), Files.readAllBytes(settings.path(key)))
                    .getSocketFactory());
        } catch (IOException e) {
            throw new StartFailure(key + "=" + TextFiles.describe(e) + ".", e);
        } catch (BadKeys e) {
            throw new StartFailure(key + "=" + e.getMessage() + ".", e);
        }
    }
}
