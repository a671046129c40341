package io.jofka.node.tls;

import io.jofka.api.VisibleText;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/** Trusts certificates of the current authorities that name a node of the cluster, whatever their host. */
final class PeerTrust extends AnyAddressTrust {
    /** Type of a URI among the alternative names of a certificate (RFC 5280). */
    private static final int URI = 6;

    private static final System.Logger LOGGER = System.getLogger(PeerTrust.class.getName());

    private final AtomicLong loggedMinute = new AtomicLong(Long.MIN_VALUE);
    private final ReloadableKeys keys;
    private final String prefix;

    PeerTrust(ReloadableKeys keys, String clusterId) {
        this.keys = keys;
        this.prefix = "jofka://" + clusterId + "/node/";
    }

    private X509TrustManager authorities() {
        return keys.current().trustManager();
    }

    /** The ids of the nodes that a certificate names. */
    List<String> nodes(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(0).equals(URI))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(uri -> uri.startsWith(prefix))
                    .map(uri -> uri.substring(prefix.length()))
                    .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    private void requireNode(X509Certificate certificate) throws CertificateException {
        if (nodes(certificate).isEmpty()) {
            throw new CertificateException("it does not name a node as " + prefix + "ID");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            authorities().checkClientTrusted(chain, type);
            requireNode(chain[0]);
        } catch (CertificateException e) {
            CertificateException rejection = explain(chain[0], e);
            // the other side learns only that it was rejected
            long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
            if (loggedMinute.getAndSet(minute) != minute) {
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "A TLS handshake on an internal port failed: " + rejection.getMessage());
            }
            throw rejection;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            authorities().checkServerTrusted(chain, type);
            requireNode(chain[0]);
        } catch (CertificateException e) {
            throw explain(chain[0], e);
        }
    }

    private CertificateException explain(X509Certificate certificate, CertificateException rejection) {
        boolean isForeign = Stream.<Throwable>iterate(rejection, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof CertPathBuilderException
                        || (cause instanceof CertPathValidatorException invalid
                                && invalid.getReason() != BasicReason.EXPIRED
                                && invalid.getReason() != BasicReason.NOT_YET_VALID));
        String reason = isForeign
                ? "it is from another certificate authority than this node trusts. Create the certificates of all nodes in one folder"
                : rejection.getMessage() + "; it is valid from "
                        + certificate.getNotBefore().toInstant() + " until "
                        + certificate.getNotAfter().toInstant();
        return new CertificateException(
                "the certificate of "
                        + VisibleText.of(certificate.getSubjectX500Principal().getName()) + " is rejected: " + reason,
                rejection);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities().getAcceptedIssuers();
    }
}
