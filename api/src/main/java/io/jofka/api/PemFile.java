package io.jofka.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BOMInputStream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * The certificates and the private key of a file in PEM (RFC 7468), for nodes and clients. Text outside its blocks is ignored. The
 * message of each exception names the file.
 */
public final class PemFile {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
    private static final String PKCS8 = "PRIVATE KEY";

    private final String name;
    private final String text;

    /** The content is UTF-8, or UTF-16 with a byte order mark. Blocks are ASCII, so invalid bytes around them do no harm. */
    public PemFile(String name, byte[] content) {
        this.name = name;
        try (BOMInputStream in = TextFiles.withoutMark(new ByteArrayInputStream(content))) {
            Charset charset = Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
            this.text = new String(in.readAllBytes(), charset);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the file has only white space. */
    public boolean isBlank() {
        return text.isBlank();
    }

    /** Returns at least one certificate, in the order of the file. */
    public List<X509Certificate> certificates() throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> found = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(text).results().toList()) {
            try {
                if (block.group(1).equals("CERTIFICATE")) {
                    found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(content(block))));
                }
            } catch (CertificateException | IllegalArgumentException e) {
                throw new GeneralSecurityException(name + " has a damaged certificate: " + e.getMessage(), e);
            }
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException(
                    name
                            + " has no certificate in PEM (-----BEGIN CERTIFICATE-----). If it is DER, convert it with 'openssl x509'");
        }
        return found;
    }

    /**
     * Returns the first private key, which must have no password and be in PKCS #8, PKCS #1 or SEC 1. The last two need the optional
     * dependency {@code org.bouncycastle:bcprov-jdk18on}.
     *
     * @param certified the key of its certificate, which has the same algorithm
     */
    public PrivateKey privateKey(PublicKey certified) throws GeneralSecurityException {
        String convert = "'openssl pkey -in " + name + "'";
        if (text.contains("BEGIN ENCRYPTED") || text.contains("Proc-Type: 4,ENCRYPTED")) {
            throw new GeneralSecurityException(
                    name + " is encrypted; " + convert + " prints the key without a password");
        }
        MatchResult block = BLOCK.matcher(text)
                .results()
                .filter(each -> each.group(1).endsWith(PKCS8))
                .findFirst()
                .orElseThrow(
                        () -> new GeneralSecurityException(
                                name
                                        + " has no private key in PEM (-----BEGIN PRIVATE KEY-----). If it is DER, convert it with 'openssl pkey'"));
        String type = block.group(1);
        String algorithm = certified.getAlgorithm();
        if (!type.equals(PKCS8) && !type.equals(algorithm + " " + PKCS8)) {
            throw new GeneralSecurityException(
                    name + " has an " + type + ", but the certificate has an " + algorithm + " key");
        }
        try {
            byte[] encoded = type.equals(PKCS8) ? content(block) : toPkcs8(content(block), certified);
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new GeneralSecurityException(
                    name + " is damaged, or its key is not an " + algorithm + " key like the certificate's: "
                            + e.getMessage(),
                    e);
        } catch (NoClassDefFoundError e) {
            throw new GeneralSecurityException(
                    name + " has an " + type + ", which needs the dependency org.bouncycastle:bcprov-jdk18on."
                            + " Add it, or replace the key with what " + convert + " prints",
                    e);
        }
    }

    private static byte[] content(MatchResult block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    /** PKCS #8 wraps a key of PKCS #1 or SEC 1, and adds its algorithm. */
    private static byte[] toPkcs8(byte[] key, PublicKey certified) throws IOException {
        var algorithm = SubjectPublicKeyInfo.getInstance(certified.getEncoded()).getAlgorithm();
        return new PrivateKeyInfo(algorithm, key).getEncoded();
    }
}
