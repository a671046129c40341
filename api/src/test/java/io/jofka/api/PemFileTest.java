package io.jofka.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PemFileTest {
    private final KeyPair keys = keys("EC");

    private static KeyPair keys(String algorithm) {
        try {
            return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static String block(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    private static String pkcs8(KeyPair pair) {
        return block("PRIVATE KEY", pair.getPrivate().getEncoded());
    }

    /** PKCS #1 for RSA, and SEC 1 for EC. */
    private static String unwrapped(KeyPair pair) {
        return block(
                pair.getPrivate().getAlgorithm() + " PRIVATE KEY",
                PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded())
                        .getPrivateKey()
                        .getOctets());
    }

    private static Object read(byte[] content, KeyPair pair) throws GeneralSecurityException {
        return new PemFile("a.pem", content).privateKey(pair.getPublic());
    }

    private String fault(byte[] content) {
        return String.valueOf(assertThrows(GeneralSecurityException.class, () -> read(content, keys))
                .getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void aKeyIsReadInBothOfItsFormats(String algorithm) throws GeneralSecurityException {
        KeyPair pair = keys(algorithm);
        assertThat(read(pkcs8(pair).getBytes(UTF_8), pair), is(pair.getPrivate()));
        assertThat(read(unwrapped(pair).getBytes(UTF_8), pair), is(pair.getPrivate()));
    }

    @Test
    void filesAreReadAsPeopleSaveThem() throws GeneralSecurityException {
        String key = pkcs8(keys);
        for (byte[] content : List.of(
                ((char) 0xfeff + key.replace("\n", "\r\n")).getBytes(UTF_8),
                key.getBytes(UTF_16),
                ("# UNENCRYPTED key\n" + key).getBytes(UTF_8),
                ("Jürgen\n" + key).getBytes(ISO_8859_1),
                key.replace("\n", "\n    ").strip().getBytes(UTF_8),
                ("Bag Attributes\n    friendlyName: Jürgen-1\n" + key + "the end").getBytes(UTF_8),
                (block("EC PARAMETERS", new byte[10]) + unwrapped(keys)).getBytes(UTF_8))) {
            assertThat(read(content, keys), is(keys.getPrivate()));
        }
    }

    @Test
    void whatCannotBeReadIsNamed() {
        assertThat(fault(keys.getPrivate().getEncoded()), containsString("If it is DER, convert it"));
        assertThat(fault(pkcs8(keys("Ed25519")).getBytes(UTF_8)), containsString("its key is not an EC key"));
        assertThat(
                fault(block("RSA PRIVATE KEY", new byte[9]).getBytes(UTF_8)),
                is("a.pem has an RSA PRIVATE KEY, but the certificate has an EC key"));
        String withPassword = unwrapped(keys).replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n");
        assertThat(fault(withPassword.getBytes(UTF_8)), startsWith("a.pem is encrypted"));
    }

    /** An application of the SDK has Bouncy Castle only if it declares it. */
    @Test
    void pkcs8NeedsNoBouncyCastleAndTheOtherFormatsAskForIt() throws IOException, ReflectiveOperationException {
        try (URLClassLoader loader = new WithoutBouncyCastle()) {
            Class<?> type = loader.loadClass(PemFile.class.getName());
            var create = type.getConstructor(String.class, byte[].class);
            var read = type.getMethod("privateKey", PublicKey.class);
            Object plain = create.newInstance("a.pem", pkcs8(keys).getBytes(UTF_8));
            assertThat(read.invoke(plain, keys.getPublic()), is(keys.getPrivate()));
            Object other = create.newInstance("a.pem", unwrapped(keys).getBytes(UTF_8));
            var failure = assertThrows(InvocationTargetException.class, () -> read.invoke(other, keys.getPublic()));
            assertThat(String.valueOf(failure.getCause()), containsString("needs the dependency org.bouncycastle:"));
        }
    }

    private static final class WithoutBouncyCastle extends URLClassLoader {
        WithoutBouncyCastle() {
            super(
                    new URL[] {
                        PemFile.class.getProtectionDomain().getCodeSource().getLocation()
                    },
                    ClassLoader.getPlatformClassLoader());
        }

        /** Supplies the other libraries of this module. */
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("org.apache.")
                    ? PemFile.class.getClassLoader().loadClass(name)
                    : super.findClass(name);
        }
    }
}
