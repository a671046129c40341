package io.jofka.cli;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Profile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Where the command line connects to, and as whom. What is empty comes from the profile.
 *
 * @param authorities PEM file with the certificate authorities to trust
 */
record Connection(String server, String authorities, String user, Optional<Path> passwordFile) {
    /** @throws IllegalArgumentException if the profile or an option is invalid */
    ClientConfig with(Profile profile) {
        String caller = user.isEmpty() ? profile.user() : user;
        ClientConfig config = new Profile(
                        server.isEmpty() ? profile.server() : server,
                        authorities.isEmpty() ? profile.ca() : Optional.of(Path.of(authorities)),
                        "",
                        Optional.empty(),
                        caller.isEmpty() ? profile.tokenFile() : Optional.empty(),
                        profile.certificate())
                .config();
        if (!caller.isEmpty()) {
            try {
                config = config.credentials(Login.of(caller, passwordFile.or(profile::passwordFile)));
            } catch (IOException e) {
                throw new IllegalArgumentException("the password cannot be read: " + e.getMessage(), e);
            }
        }
        boolean plain = config.nodes().stream().noneMatch(node -> "https".equals(node.getScheme()));
        // with a context, addresses without a scheme would mean HTTPS
        String[] addresses = config.nodes().stream().map(URI::toString).toArray(String[]::new);
        return plain ? config.at(addresses).tls(emptyTrustContext()) : config;
    }

    /**
     * For plain HTTP. The default context would read all certificates of the system, which takes a fifth of the time of
     * a short command.
     */
    private static SSLContext emptyTrustContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
