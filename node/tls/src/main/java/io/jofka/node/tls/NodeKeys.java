package io.jofka.node.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A node's private key, certificate chain and trusted certificate authorities.
 *
 * @param chain the node's certificate, then those of its issuers
 * @param authorities may sign certificates of clients; without any, clients are not asked for one
 */
public record NodeKeys(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {
    public NodeKeys {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }
}
