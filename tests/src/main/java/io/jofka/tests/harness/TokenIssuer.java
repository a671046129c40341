package io.jofka.tests.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/** Stands in for an identity provider. Thread-safe. */
public final class TokenIssuer {
    private static final String ISSUER = "https://login.invalid";

    private final KeyPair keys;

    public TokenIssuer() {
        try {
            keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes the public key into this directory, and returns the settings with which a node accepts the tokens. */
    public Map<String, String> settings(Path directory) {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        try {
            Path file = Files.writeString(directory.resolve("keys.json"), """
                    {"keys":[{"kty":"RSA","kid":"1","n":"%s","e":"%s"}]}
                    """.formatted(
                            unsigned(key.getModulus()), unsigned(key.getPublicExponent())));
            return Map.of(
                    "jofka.oauth.issuer", ISSUER, "jofka.oauth.audience", "jofka", "jofka.oauth.jwks", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String token(String user, Instant expiry) {
        String claims = "{\"iss\":\"%s\",\"aud\":\"jofka\",\"sub\":\"%s\",\"exp\":%d}"
                .formatted(ISSUER, user, expiry.getEpochSecond());
        String signed =
                base64("{\"alg\":\"RS256\",\"kid\":\"1\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String unsigned(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return base64(Arrays.copyOfRange(bytes, bytes[0] == 0 ? 1 : 0, bytes.length));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
