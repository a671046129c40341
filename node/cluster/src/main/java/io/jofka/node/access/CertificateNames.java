package io.jofka.node.access;

/** Maps certificates to user names. Thread-safe. */
@FunctionalInterface
public interface CertificateNames {
    /**
     * @param subject distinguished name of the certificate, as in RFC 2253
     * @throws AuthenticationFailure if the certificate names no user
     */
    String of(String subject) throws AuthenticationFailure;
}
