package io.jofka.sdk;

import io.jofka.sdk.http.NodeAddress;
import io.jofka.sdk.http.TlsFiles;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.runtime.Timeouts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Connection settings of a client.
 *
 * @param nodes addresses of one or more nodes; the client discovers the others
 * @param tls context for {@code https}; empty for the JVM's default
 * @param connectTimeout maximum time to connect to one address
 * @param timeout maximum time of a call, including retries on other nodes
 */
public record ClientConfig(
        List<URI> nodes,
        Credentials credentials,
        Optional<SSLContext> tls,
        Duration connectTimeout,
        Duration timeout,
        ClientMetrics metrics) {
    public ClientConfig {
        nodes = nodes.stream().map(NodeAddress::normalize).toList();
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("at least one node address is required");
        }
        connectTimeout = Timeouts.bounded(connectTimeout);
        timeout = Timeouts.bounded(timeout);
    }

    /**
     * Creates the default settings for these addresses, for example {@code http://localhost:8080}. The scheme is
     * {@linkplain #nodes optional}, and one string may list several addresses separated by commas.
     */
    public static ClientConfig of(String... addresses) {
        List<URI> nodes = new ArrayList<>();
        for (String address : String.join(",", Arrays.asList(addresses)).split(",", -1)) {
            String one = address.strip();
            if (!one.isEmpty()) {
                nodes.add(NodeAddress.parse(one));
            }
        }
        return new ClientConfig(
                nodes,
                Credentials.none(),
                Optional.empty(),
                Duration.ofSeconds(3),
                Duration.ofSeconds(30),
                ClientMetrics.NONE);
    }

    /**
     * Reads the settings of a profile, for example {@code production} from {@code ~/.jofka/profiles/production}. The
     * command line uses the same files.
     *
     * @throws IllegalArgumentException if there is no such profile, or it has invalid settings
     */
    public static ClientConfig profile(String name) {
        return Profile.read(name).config();
    }

    /** An address that was given without a scheme has {@code https} if there are credentials or settings for TLS, and otherwise {@code http}. */
    @Override
    public List<URI> nodes() {
        boolean isSecure = tls.isPresent() || !credentials.equals(Credentials.none());
        return nodes.stream()
                .map(node -> NodeAddress.withScheme(node, isSecure))
                .toList();
    }

    /** Replaces the addresses, which have the same form as for {@link #of}. */
    public ClientConfig at(String... addresses) {
        return new ClientConfig(of(addresses).nodes, credentials, tls, connectTimeout, timeout, metrics);
    }

    public ClientConfig credentials(Credentials caller) {
        return new ClientConfig(nodes, caller, tls, connectTimeout, timeout, metrics);
    }

    public ClientConfig tls(SSLContext context) {
        return new ClientConfig(nodes, credentials, Optional.of(context), connectTimeout, timeout, metrics);
    }

    /**
     * Trusts the certificate authorities in this file, one or more certificates in PEM, instead of those of the JVM.
     *
     * @throws IllegalArgumentException if the file cannot be read or has no certificate
     */
    public ClientConfig trusting(Path authorities) {
        return tls(TlsFiles.context(Optional.of(authorities), Optional.empty()));
    }

    /**
     * Trusts these certificate authorities, and presents a certificate of its own.
     *
     * @param certificate PEM file with a certificate and its private key, without a password
     * @throws IllegalArgumentException if a file cannot be read or has other content
     */
    public ClientConfig trusting(Path authorities, Path certificate) {
        return tls(TlsFiles.context(Optional.of(authorities), Optional.of(certificate)));
    }

    public ClientConfig timeout(Duration longest) {
        return new ClientConfig(nodes, credentials, tls, connectTimeout, longest, metrics);
    }

    public ClientConfig metrics(ClientMetrics counts) {
        return new ClientConfig(nodes, credentials, tls, connectTimeout, timeout, counts);
    }
}
