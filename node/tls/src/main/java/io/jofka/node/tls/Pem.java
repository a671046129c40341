package io.jofka.node.tls;

import io.jofka.api.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys in PEM (RFC 7468), with any line ends and with or without a byte order mark. */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----", Pattern.DOTALL);
    private static final String ENCRYPTED = "ENCRYPTED";

    private Pem() {}

    /** One text block: what it is, and its binary content. */
    private record Block(String type, byte[] content) {}

    /** Comments between the blocks may have any encoding. */
    static String text(byte[] bytes) {
        try {
            return TextFiles.decode(bytes);
        } catch (IOException other) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static List<Block> blocks(String file, byte[] bytes) throws BadKeys {
        String text = text(bytes);
        List<Block> blocks = new ArrayList<>();
        Matcher match = BLOCK.matcher(text);
        while (match.find()) {
            try {
                blocks.add(new Block(match.group(1), Base64.getMimeDecoder().decode(match.group(2))));
            } catch (IllegalArgumentException e) {
                throw new BadKeys(file + " is damaged: " + e.getMessage());
            }
        }
        return blocks;
    }

    /** At least one certificate. */
    static List<X509Certificate> certificates(String file, byte[] bytes) throws BadKeys {
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Block block : blocks(file, bytes)) {
                if (block.type().equals("CERTIFICATE")) {
                    found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
                }
            }
        } catch (GeneralSecurityException e) {
            throw new BadKeys(file + " has a damaged certificate: " + e.getMessage());
        }
        if (found.isEmpty()) {
            throw new BadKeys(
                    file
                            + " has no certificate in PEM (-----BEGIN CERTIFICATE-----); convert DER with 'openssl x509 -inform der'");
        }
        return found;
    }

    /** @param publicKeyOfCert the public key, which says what kind of key to expect */
    static PrivateKey key(String file, byte[] bytes, PublicKey publicKeyOfCert) throws BadKeys {
        if (text(bytes).contains(ENCRYPTED)) {
            throw new BadKeys(file + " is encrypted; store it without a password, or use tls.p12 with tls.password");
        }
        for (Block block : blocks(file, bytes)) {
            if (block.type().endsWith("PRIVATE KEY")) {
                return key(file, block, publicKeyOfCert);
            }
        }
        throw new BadKeys(file + " has no private key in PEM (-----BEGIN PRIVATE KEY-----)");
    }

    private static PrivateKey key(String file, Block block, PublicKey publicKeyOfCert) throws BadKeys {
        // the names of the older formats are those of the algorithms
        String algorithm = publicKeyOfCert.getAlgorithm();
        boolean isOld = !block.type().equals("PRIVATE KEY");
        if (isOld && !block.type().equals(algorithm + " PRIVATE KEY")) {
            throw new BadKeys(file + " has an " + block.type() + ", but the certificate has an " + algorithm + " key");
        }
        try {
            byte[] encoded = isOld ? toPkcs8(block.content(), publicKeyOfCert) : block.content();
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new BadKeys(
                    file + " has no usable " + algorithm + " key, which the certificate needs: " + e.getMessage());
        }
    }

    /** Turns a key of PKCS #1 or SEC 1 into PKCS #8, which also names the algorithm: that of the public key. */
    private static byte[] toPkcs8(byte[] key, PublicKey publicKeyOfCert) {
        return Der.sequence(
                Der.integer(BigInteger.ZERO), algorithm(publicKeyOfCert.getEncoded()), Der.of(Der.OCTET_STRING, key));
    }

    /** The first element of an encoded public key. */
    private static byte[] algorithm(byte[] publicKey) {
        int start = Der.headerLength(publicKey, 0);
        int end = start + Der.headerLength(publicKey, start) + Der.contentLength(publicKey, start);
        return Arrays.copyOfRange(publicKey, start, end);
    }
}
