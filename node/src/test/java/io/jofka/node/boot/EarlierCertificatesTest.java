package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.PemFile;
import io.jofka.node.tls.NodeKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fixture is what 0.1.0 wrote for {@code jofka certs FOLDER 1=kafka-1.example.com,10.0.0.5 --cluster orders --user ann}. */
@Tag("slow")
final class EarlierCertificatesTest {
    /** The fixture's certificates are valid at this time. */
    private static final Instant NOW = Instant.parse("2027-06-01T00:00:00Z");

    private final Path directory;

    EarlierCertificatesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectory(directory.resolve("node-1"));
        for (String name :
                List.of("ca.crt", "ca.p12", "ca.password", "ann.pem", "node-1/tls.p12", "node-1/tls.password")) {
            try (InputStream in = getClass().getResourceAsStream("/certificates-0.1.0/" + name)) {
                Files.copy(Objects.requireNonNull(in), directory.resolve(name));
            }
        }
    }

    @Test
    void certificatesOfTheFirstReleaseWorkAndAreRenewedByTheirAuthority() throws Exception {
        X509Certificate authority = pem("ca.crt").certificates().getFirst();
        List<X509Certificate> before = List.of(node().certificate(), user());

        CertificateDirectory certificates = new CertificateDirectory(directory, "", NOW);
        assertThat("it is kept", certificates.addNode(1, List.of("kafka-1.example.com"), false), is(false));
        assertThat(certificates.addNode(1, List.of(), true), is(true));
        assertThat(certificates.addUser("ann", true), is(true));

        assertThat(node().authorities(), is(List.of(authority)));
        List<X509Certificate> after = List.of(node().certificate(), user());
        for (int i = 0; i < after.size(); i++) {
            assertThat(after.get(i), is(not(before.get(i))));
            assertThat(contents(after.get(i)), is(contents(before.get(i))));
            assertIssuedBy(authority, before.get(i));
            assertIssuedBy(authority, after.get(i));
        }
    }

    private PemFile pem(String name) throws IOException, GeneralSecurityException {
        return new PemFile(name, Files.readAllBytes(directory.resolve(name)));
    }

    private NodeKeys node() {
        return new TlsDirectory("jofka.tls.dir", directory.resolve("node-1"), 1, InstantSource.fixed(NOW))
                .keys()
                .keys();
    }

    private X509Certificate user() throws IOException, GeneralSecurityException {
        X509Certificate certificate = pem("ann.pem").certificates().getFirst();
        assertThat(pem("ann.pem").privateKey(certificate.getPublicKey()).getAlgorithm(), is("EC"));
        return certificate;
    }

    private static String contents(X509Certificate certificate) throws GeneralSecurityException {
        return certificate.getSubjectX500Principal() + " " + certificate.getSubjectAlternativeNames() + " "
                + certificate.getExtendedKeyUsage() + " " + certificate.getBasicConstraints() + " "
                + Arrays.toString(certificate.getKeyUsage());
    }

    /** Other TLS libraries also compare the bytes of the authority's name and key identifier. */
    private static void assertIssuedBy(X509Certificate authority, X509Certificate issued)
            throws GeneralSecurityException {
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(NOW));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued)), parameters);
        assertThat(
                issued.getIssuerX500Principal().getEncoded(),
                is(authority.getSubjectX500Principal().getEncoded()));
        assertThat(
                AuthorityKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(issued).getExtensions())
                        .getKeyIdentifierOctets(),
                is(SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(authority).getExtensions())
                        .getKeyIdentifier()));
    }
}
