package io.jofka.node.rest;

import io.jofka.node.access.AddressRange;
import java.util.List;
import java.util.Set;

/**
 * Settings that apply to the whole REST edge.
 *
 * @param allowedOrigins origins of other sites whose pages may read and make changes, as browsers send them; empty by default
 * @param trustedProxies whose {@code X-Forwarded-For} names the client
 * @param metadataWaitMs maximum time a request with {@code Jofka-Min-Metadata-Index} may wait, 0 to 60,000
 */
public record RestConfig(
        AllowedHosts allowedHosts, Set<String> allowedOrigins, List<AddressRange> trustedProxies, int metadataWaitMs) {
    public RestConfig {
        allowedOrigins = Set.copyOf(allowedOrigins);
    }

    /** Defaults for a loopback listener. */
    public static RestConfig defaults() {
        return new RestConfig(new AllowedHosts(loopbackHosts(), AllowedHosts.Others.NONE), Set.of(), List.of(), 5_000);
    }

    /** The names by which this machine reaches itself. */
    public static Set<String> loopbackHosts() {
        return Set.of("localhost", "127.0.0.1", "[::1]");
    }
}
