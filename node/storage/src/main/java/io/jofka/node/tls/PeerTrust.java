package io.jofka.node.tls;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/** Trusts certificates of the current authorities that name a node of the cluster, whatever their host. */
final class PeerTrust extends AnyAddressTrust {
    /** Type of a URI among the alternative names of a certificate (RFC 5280). */
    private static final int URI = 6;

    private final ReloadableKeys keys;
    private final String prefix;

    PeerTrust(ReloadableKeys keys, String clusterId) {
        this.keys = keys;
        this.prefix = "jofka://" + clusterId + "/node/";
    }

    private X509TrustManager authorities() {
        return keys.current().trustManager();
    }

    boolean namesNode(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .anyMatch(name -> name.get(0).equals(URI)
                                    && name.get(1) instanceof String uri
                                    && uri.startsWith(prefix));
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private void requireNode(X509Certificate certificate) throws CertificateException {
        if (!namesNode(certificate)) {
            throw new CertificateException("the certificate does not name a node as " + prefix + "ID");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities().checkClientTrusted(chain, type);
        requireNode(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities().checkServerTrusted(chain, type);
        requireNode(chain[0]);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities().getAcceptedIssuers();
    }
}
