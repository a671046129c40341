package io.jofka.node.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX500NameUtil;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority: issues X.509 certificates for nodes and users. Bouncy Castle encodes them, and the JDK's providers generate
 * the keys and sign.
 */
public record CertificateIssuer(Issued authority) {
    private static final int SERIAL_BITS = 127;

    /** A key with its certificate. */
    public record Issued(PrivateKey key, X509Certificate certificate) {}

    /** The time in which a certificate is valid. */
    public record Validity(Instant from, Instant to) {}

    /** What a certificate is valid for: DNS names, IP addresses in their 4 or 16 bytes, and URIs. */
    public record Names(List<String> dns, List<byte[]> addresses, List<String> uris) {
        /** No subject alternative names, as in a client certificate. */
        public static final Names NONE = new Names(List.of(), List.of(), List.of());
    }

    /** Creates an authority, which signs its own certificate. */
    public static Issued authority(String name, Validity validity) throws GeneralSecurityException {
        KeyPair pair = newKeys();
        try {
            X509v3CertificateBuilder content = content(commonName(name), name, pair, validity)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new Issued(pair.getPrivate(), sign(content, pair.getPrivate()));
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** Creates a key and its certificate: for servers and clients if it has names, else for clients. */
    public Issued issue(String name, Names names, Validity validity) throws GeneralSecurityException {
        KeyPair pair = newKeys();
        X509Certificate issuer = authority.certificate();
        try {
            // OpenSSL finds the authority by its name and key identifier, so both are copied from its certificate
            var issuerKey = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer);
            X509v3CertificateBuilder content = content(JcaX500NameUtil.getSubject(issuer), name, pair, validity)
                    .addExtension(Extension.authorityKeyIdentifier, false, issuerKey)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            KeyPurposeId[] purposes = {KeyPurposeId.id_kp_clientAuth};
            if (!names.equals(Names.NONE)) {
                purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
                content.addExtension(Extension.subjectAlternativeName, false, alternativeNames(names));
            }
            content.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            return new Issued(pair.getPrivate(), sign(content, authority.key()));
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** Returns keys and certificates in PEM. Keys are in PKCS #8, the only format that Kafka's clients read. */
    public static String pem(List<?> keysAndCertificates) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Object each : keysAndCertificates) {
                writer.writeObject(each instanceof PrivateKey key ? new JcaPKCS8Generator(key, null) : each);
            }
        }
        return text.toString();
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(new ECGenParameterSpec("secp256r1"));
        return keys.generateKeyPair();
    }

    private static X509v3CertificateBuilder content(X500Name issuer, String name, KeyPair pair, Validity validity)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
        var ownKey = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic());
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        serial,
                        Date.from(validity.from()),
                        Date.from(validity.to()),
                        commonName(name),
                        pair.getPublic())
                .addExtension(Extension.subjectKeyIdentifier, false, ownKey);
    }

    private static X509Certificate sign(X509v3CertificateBuilder content, PrivateKey signer)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(content.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, new DERUTF8String(name)).build();
    }

    private static GeneralNames alternativeNames(Names names) {
        List<GeneralName> all = new ArrayList<>();
        names.dns().forEach(name -> all.add(new GeneralName(GeneralName.dNSName, name)));
        names.uris().forEach(uri -> all.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri)));
        names.addresses().forEach(bytes -> all.add(new GeneralName(GeneralName.iPAddress, new DEROctetString(bytes))));
        return new GeneralNames(all.toArray(GeneralName[]::new));
    }
}
