package io.jofka.spring;

import io.jofka.sdk.ClientConfig;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/** How to reach a cluster. A bean of this type replaces the properties for addresses, TLS and the login. */
@FunctionalInterface
public interface JofkaConnectionDetails extends ConnectionDetails {
    /** Returns the addresses, the TLS context and the credentials. Its timeouts and metrics are not used. */
    ClientConfig clientConfig();
}
