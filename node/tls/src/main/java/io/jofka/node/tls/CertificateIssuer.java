package io.jofka.node.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A certificate authority: issues X.509 certificates for nodes and users. The JDK can check certificates but has no API to issue
 * them.
 */
public final class CertificateIssuer {
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
    private static final byte[] MAY_SIGN_CERTIFICATES = Der.bits(1, new byte[] {0x06});
    private static final byte[] MAY_SIGN_HANDSHAKES = Der.bits(7, new byte[] {(byte) 0x80});
    private static final byte[] SERVER = Der.oid("1.3.6.1.5.5.7.3.1");
    private static final byte[] CLIENT = Der.oid("1.3.6.1.5.5.7.3.2");
    private static final int SERIAL_BITS = 127;

    private final PrivateKey key;
    private final X509Certificate certificate;

    /** A key with its certificate. */
    public record Issued(PrivateKey key, X509Certificate certificate) {}

    /** The time in which a certificate is valid. */
    public record Validity(Instant from, Instant to) {}

    /** What a certificate is valid for: DNS names, IP addresses in their 4 or 16 bytes, and URIs. */
    public record Names(List<String> dns, List<byte[]> addresses, List<String> uris) {
        /** No subject alternative names, as in a client certificate. */
        public static final Names NONE = new Names(List.of(), List.of(), List.of());
    }

    /** Creates an issuer from the key and certificate of an existing authority. */
    public CertificateIssuer(Issued authority) {
        this.key = authority.key();
        this.certificate = authority.certificate();
    }

    /** Creates an authority, which signs its own certificate. */
    public static Issued authority(String name, Validity validity) throws GeneralSecurityException {
        KeyPair pair = newKeys();
        byte[] subject = distinguishedName(name);
        List<byte[]> extensions = List.of(
                critical("2.5.29.19", Der.sequence(Der.booleanTrue())),
                critical("2.5.29.15", MAY_SIGN_CERTIFICATES),
                extension("2.5.29.14", Der.of(Der.OCTET_STRING, keyId(pair.getPublic()))));
        return new Issued(
                pair.getPrivate(), sign(pair.getPrivate(), subject, subject, validity, pair.getPublic(), extensions));
    }

    /** Creates a key and its certificate: for servers and clients if it has names, else for clients. */
    public Issued issue(String name, Names names, Validity validity) throws GeneralSecurityException {
        KeyPair pair = newKeys();
        List<byte[]> extensions = new ArrayList<>(List.of(
                critical("2.5.29.19", Der.sequence()),
                critical("2.5.29.15", MAY_SIGN_HANDSHAKES),
                extension("2.5.29.14", Der.of(Der.OCTET_STRING, keyId(pair.getPublic()))),
                extension("2.5.29.35", Der.sequence(Der.implicitTag(0, keyId(certificate.getPublicKey()))))));
        if (names.equals(Names.NONE)) {
            extensions.add(extension("2.5.29.37", Der.sequence(CLIENT)));
        } else {
            extensions.add(extension("2.5.29.37", Der.sequence(SERVER, CLIENT)));
            extensions.add(extension("2.5.29.17", alternativeNames(names)));
        }
        byte[] issuer = certificate.getSubjectX500Principal().getEncoded();
        return new Issued(
                pair.getPrivate(), sign(key, issuer, distinguishedName(name), validity, pair.getPublic(), extensions));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(new ECGenParameterSpec("secp256r1"));
        return keys.generateKeyPair();
    }

    private static X509Certificate sign(
            PrivateKey signer,
            byte[] issuer,
            byte[] subject,
            Validity validity,
            PublicKey subjectKey,
            List<byte[]> extensions)
            throws GeneralSecurityException {
        byte[] content = Der.sequence(
                Der.explicitTag(0, Der.integer(BigInteger.TWO)),
                Der.integer(new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE)),
                ECDSA_WITH_SHA256,
                issuer,
                Der.sequence(Der.time(validity.from()), Der.time(validity.to())),
                subject,
                subjectKey.getEncoded(),
                Der.explicitTag(3, Der.sequence(extensions.toArray(byte[][]::new))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer);
        signature.update(content);
        byte[] certificate = Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(0, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
    }

    private static byte[] distinguishedName(String name) {
        return Der.sequence(Der.of(Der.SET, Der.sequence(Der.oid("2.5.4.3"), Der.text(name))));
    }

    private static byte[] alternativeNames(Names names) {
        List<byte[]> all = new ArrayList<>();
        names.dns().forEach(name -> all.add(Der.implicitTag(2, name.getBytes(StandardCharsets.US_ASCII))));
        names.uris().forEach(uri -> all.add(Der.implicitTag(6, uri.getBytes(StandardCharsets.US_ASCII))));
        names.addresses().forEach(address -> all.add(Der.implicitTag(7, address)));
        return Der.sequence(all.toArray(byte[][]::new));
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    }

    private static byte[] extension(String oid, byte[] value) {
        return Der.sequence(Der.oid(oid), Der.of(Der.OCTET_STRING, value));
    }

    private static byte[] critical(String oid, byte[] value) {
        return Der.sequence(Der.oid(oid), Der.booleanTrue(), Der.of(Der.OCTET_STRING, value));
    }
}
