package io.jofka.node.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * What the cluster stores of a password: enough to verify it, not enough to log in with (RFC 5802).
 *
 * @param salt in Base64, as are the keys
 */
public record ScramCredential(
        ScramMechanism mechanism, String salt, String storedKey, String serverKey, int iterations) {
    /** Kafka's bounds. */
    public static final int MIN_ITERATIONS = 4_096;

    public static final int MAX_ITERATIONS = 16_384;
    public static final int DEFAULT_ITERATIONS = 8_192;

    private static final int MAX_SALT_BYTES = 1_024;

    /** Computes the keys, which takes some milliseconds. */
    public static ScramCredential of(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        return ofSalted(
                mechanism, mechanism.saltedPassword(password.toCharArray(), salt, iterations), salt, iterations);
    }

    /** From a password that the client has already salted (KIP-554). */
    public static ScramCredential ofSalted(
            ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int iterations) {
        byte[] clientKey = mechanism.hmac(saltedPassword, "Client Key".getBytes(StandardCharsets.UTF_8));
        byte[] serverKey = mechanism.hmac(saltedPassword, "Server Key".getBytes(StandardCharsets.UTF_8));
        return ofKeys(mechanism, salt, mechanism.hash(clientKey), serverKey, iterations);
    }

    public static ScramCredential ofKeys(
            ScramMechanism mechanism, byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
        Base64.Encoder encoder = Base64.getEncoder();
        return new ScramCredential(
                mechanism,
                encoder.encodeToString(salt),
                encoder.encodeToString(storedKey),
                encoder.encodeToString(serverKey),
                iterations);
    }

    public byte[] saltBytes() {
        return Base64.getDecoder().decode(salt);
    }

    public byte[] storedKeyBytes() {
        return Base64.getDecoder().decode(storedKey);
    }

    public byte[] serverKeyBytes() {
        return Base64.getDecoder().decode(serverKey);
    }

    /** Whether this is the credential of the password. Takes as long as computing a credential. */
    public boolean matches(String password) {
        ScramCredential other = of(mechanism, password, saltBytes(), iterations);
        return MessageDigest.isEqual(other.storedKeyBytes(), storedKeyBytes());
    }

    /** Why the credential cannot be stored. */
    public Optional<String> fault() {
        if (iterations < MIN_ITERATIONS || iterations > MAX_ITERATIONS) {
            return Optional.of("the iterations of " + mechanism.text() + " must be between " + MIN_ITERATIONS + " and "
                    + MAX_ITERATIONS + ", not " + iterations);
        }
        int saltBytes = saltBytes().length;
        if (saltBytes == 0 || saltBytes > MAX_SALT_BYTES) {
            return Optional.of("the salt must have 1 to " + MAX_SALT_BYTES + " bytes, not " + saltBytes);
        }
        return Optional.empty();
    }

    /** Without the keys, which do not belong in a log. */
    @Override
    public String toString() {
        return mechanism.text() + " with " + iterations + " iterations";
    }
}
