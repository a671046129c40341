package io.jofka.node.tls;

import io.jofka.node.tls.ServerContext.ClientCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

/**
 * TLS between the nodes of a cluster. Both sides present a certificate, which must name a node of this cluster; host names
 * do not matter, so nodes may move. Thread-safe.
 */
public final class PeerTls {
    private final SSLContext context;
    private final SSLContext server;
    private final boolean required;
    private final List<String> nodes;

    /**
     * @param required whether nodes that do not use TLS are refused; if not, this node uses plaintext with them
     * @throws BadKeys if the keys have no certificate authority, by which nodes recognise each other
     */
    public PeerTls(ReloadableKeys keys, String clusterId, boolean required) throws BadKeys {
        this.required = required;
        PeerTrust trust = new PeerTrust(keys, clusterId);
        keys.require(used -> {
            if (used.authorities().isEmpty()) {
                throw new BadKeys("the certificate authority is missing, by which nodes recognise each other (ca.crt)");
            }
            if (trust.nodes(used.certificate()).isEmpty()) {
                throw new BadKeys("the certificate does not name a node of cluster " + clusterId
                        + ". In the one folder that has the authority of all nodes, create it with"
                        + " './jofka certs FOLDER NODE --cluster " + clusterId + "'");
            }
            requireTrusted(used);
        });
        nodes = trust.nodes(keys.keys().certificate());
        context = ReloadableKeys.context(new CurrentKeys(keys), trust);
        context.getServerSessionContext().setSessionTimeout(ReloadableKeys.SESSION_SECONDS);
        context.getClientSessionContext().setSessionTimeout(ReloadableKeys.SESSION_SECONDS);
        server = new ServerContext(context, () -> ClientCertificate.REQUIRED, !required);
    }

    /** Other nodes check the certificate as that of a server and of a client. */
    private static void requireTrusted(NodeKeys keys) throws BadKeys {
        X509TrustManager trust = ReloadableKeys.trustManager(keys.authorities());
        X509Certificate[] chain = keys.chain().toArray(X509Certificate[]::new);
        try {
            trust.checkServerTrusted(chain, "UNKNOWN");
            trust.checkClientTrusted(chain, "UNKNOWN");
        } catch (CertificateException e) {
            throw new BadKeys(
                    "other nodes would refuse the certificate: it must be from an authority in ca.crt and allow serverAuth and clientAuth ("
                            + e.getMessage() + ")");
        }
    }

    /** The ids of the nodes that the first certificate of this node names. */
    public List<String> nodes() {
        return nodes;
    }

    public boolean isRequired() {
        return required;
    }

    /** For connections to other nodes. */
    public SSLContext client() {
        return context;
    }

    /** For connections from other nodes; requires their certificate. */
    public SSLContext server() {
        return server;
    }
}
