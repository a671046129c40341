package io.jofka.node.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/** Trusts the node's own certificate, whatever address it was reached at, and nothing else. */
final class OwnTrust extends AnyAddressTrust {
    private final ReloadableKeys keys;

    OwnTrust(ReloadableKeys keys) {
        this.keys = keys;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (!keys.isOwn(chain[0])) {
            throw new CertificateException("another server than this node answers");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("not a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
