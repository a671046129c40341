package io.jofka.node.access;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** A SCRAM mechanism (RFC 5802, RFC 7677) with Kafka's name and code for it (KIP-84, KIP-554). */
public enum ScramMechanism {
    SHA_256(1, "SCRAM-SHA-256", "SHA-256", "HmacSHA256", 256),
    SHA_512(2, "SCRAM-SHA-512", "SHA-512", "HmacSHA512", 512);

    private final byte code;
    private final String text;
    private final String hash;
    private final String hmac;
    private final int bits;

    ScramMechanism(int code, String text, String hash, String hmac, int bits) {
        this.code = (byte) code;
        this.text = text;
        this.hash = hash;
        this.hmac = hmac;
        this.bits = bits;
    }

    /** The code in Kafka's protocol and in the metadata. */
    public byte code() {
        return code;
    }

    /** The name that clients configure, such as {@code SCRAM-SHA-256}. */
    public String text() {
        return text;
    }

    public static Optional<ScramMechanism> of(int code) {
        return Stream.of(values()).filter(mechanism -> mechanism.code == code).findFirst();
    }

    public static Optional<ScramMechanism> named(String text) {
        return Stream.of(values())
                .filter(mechanism -> mechanism.text.equals(text))
                .findFirst();
    }

    public byte[] hash(byte[] data) {
        try {
            return MessageDigest.getInstance(hash).digest(data);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(hash + " is not available", e);
        }
    }

    byte[] hmac(byte[] key, byte[] data) {
        try {
            Mac mac = Mac.getInstance(hmac);
            mac.init(new SecretKeySpec(key, hmac));
            return mac.doFinal(data);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(hmac + " is not available", e);
        }
    }

    /** The function Hi of RFC 5802, which is slow on purpose. */
    byte[] saltedPassword(char[] password, byte[] salt, int iterations) {
        PBEKeySpec spec = new PBEKeySpec(password, salt, iterations, bits);
        try {
            return SecretKeyFactory.getInstance("PBKDF2With" + hmac)
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("PBKDF2With" + hmac + " is not available", e);
        } finally {
            spec.clearPassword();
        }
    }
}
