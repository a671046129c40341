package io.jofka.sdk.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Reads certificates for https from files instead of using those of the JVM. */
public final class TlsFiles {
    private TlsFiles() {}

    /**
     * Creates a context for https.
     *
     * @param authorities PEM file with the certificate authorities to trust; empty for those of the JVM
     * @param certificate PEM file with the certificate and the key of the client, if it has one
     * @throws IllegalArgumentException if a file cannot be read or has other content
     */
    public static SSLContext context(Optional<Path> authorities, Optional<Path> certificate) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    certificate.isPresent() ? ClientCertificate.managers(certificate.get()) : null,
                    authorities.isPresent() ? trustManagers(authorities.get()) : null,
                    null);
            return context;
        } catch (IOException e) {
            throw new IllegalStateException("the key stores of this JVM cannot be used", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("a certificate cannot be used: " + e.getMessage(), e);
        }
    }

    private static TrustManager[] trustManagers(Path file) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        int count = 0;
        for (Certificate authority : certificates(file)) {
            trusted.setCertificateEntry("ca-" + count++, authority);
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        return managers.getTrustManagers();
    }

    private static Collection<? extends Certificate> certificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (!found.isEmpty()) {
                return found;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the certificates in " + file + " cannot be read: " + e, e);
        } catch (CertificateException e) {
            throw new IllegalArgumentException(file + " has no certificate in PEM: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException(file + " has no certificate in PEM");
    }
}
