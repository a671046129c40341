package io.jofka.node.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.tls.CertificateIssuer.Issued;
import java.io.ByteArrayOutputStream;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;

final class KeyFilesTest {
    private static final Issued NODE = TestKeys.issue(TestKeys.AUTHORITY, 0, 30);

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    private static String certificate(Issued issued) throws Exception {
        return pem("CERTIFICATE", issued.certificate().getEncoded());
    }

    private static String key(Issued issued) {
        return pem("PRIVATE KEY", issued.key().getEncoded());
    }

    /** Names and texts in turn. */
    private static Map<String, byte[]> files(String... namesAndTexts) {
        Map<String, byte[]> files = new HashMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            files.put(namesAndTexts[i], namesAndTexts[i + 1].getBytes(ISO_8859_1));
        }
        return files;
    }

    private static NodeKeys read(Map<String, byte[]> files) throws BadKeys {
        return KeyFiles.read(files, Instant.now());
    }

    private static String fault(Map<String, byte[]> files) {
        return String.valueOf(assertThrows(BadKeys.class, () -> read(files)).getMessage());
    }

    private static byte[] store(Issued issued, String password) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate[] chain = {issued.certificate(), TestKeys.AUTHORITY.certificate()};
        store.setKeyEntry("node", issued.key(), password.toCharArray(), chain);
        store.setCertificateEntry("ca", TestKeys.AUTHORITY.certificate());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, password.toCharArray());
        return out.toByteArray();
    }

    /** An exception would end the task that watches the folder. */
    @Test
    void anyDamageIsAFaultOfTheFiles() throws Exception {
        String key = pem("EC PRIVATE KEY", new byte[70_000]);
        assertThat(fault(files("tls.crt", certificate(NODE), "tls.key", key)), containsString("damaged"));
    }

    /** As {@code openssl pkcs12 -export -nocerts} writes it. */
    @Test
    void aStoreWithoutTheCertificateOfItsKeyIsAFault() throws Exception {
        String algorithm = "PBEWithSHA1AndDESede";
        Cipher cipher = Cipher.getInstance(algorithm);
        PBEKeySpec password = new PBEKeySpec("secret".toCharArray());
        cipher.init(Cipher.ENCRYPT_MODE, SecretKeyFactory.getInstance(algorithm).generateSecret(password));
        byte[] key = cipher.doFinal(NODE.key().getEncoded());
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("node", new EncryptedPrivateKeyInfo(cipher.getParameters(), key).getEncoded(), null);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, "secret".toCharArray());
        Map<String, byte[]> files = files("tls.password", "secret");
        files.put("tls.p12", out.toByteArray());
        assertThat(fault(files), is("tls.p12 has a private key without its certificate"));
    }

    @Test
    void theFilesOfAKubernetesSecretAreRead() throws Exception {
        NodeKeys keys = read(files(
                "tls.crt", certificate(NODE) + certificate(TestKeys.AUTHORITY),
                "tls.key", key(NODE),
                "ca.crt", certificate(TestKeys.AUTHORITY)));
        assertThat(keys.certificate(), is(NODE.certificate()));
        assertThat(keys.chain(), contains(NODE.certificate(), TestKeys.AUTHORITY.certificate()));
        assertThat(keys.authorities(), contains(TestKeys.AUTHORITY.certificate()));
    }

    @Test
    void filesOfWindowsAreRead() throws Exception {
        String mark = new String(new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf}, ISO_8859_1);
        NodeKeys keys = read(files(
                "tls.crt", mark + certificate(NODE).replace("\n", "\r\n"),
                "tls.key", mark + key(NODE).replace("\n", "\r\n")));
        assertThat(keys.certificate(), is(NODE.certificate()));
    }

    /** {@code PemFileTest} covers all formats. */
    @Test
    void aKeyInSec1IsRead() throws Exception {
        byte[] sec1 = PrivateKeyInfo.getInstance(NODE.key().getEncoded())
                .getPrivateKey()
                .getOctets();
        assertThat(
                read(files("tls.crt", certificate(NODE), "tls.key", pem("EC PRIVATE KEY", sec1)))
                        .key(),
                is(NODE.key()));
    }

    @Test
    void aKeyStoreIsReadWithItsPassword() throws Exception {
        Map<String, byte[]> files = files("tls.password", "secret\n");
        files.put("tls.p12", store(NODE, "secret"));
        NodeKeys keys = read(files);
        assertThat(keys.certificate(), is(NODE.certificate()));
        assertThat(keys.authorities(), contains(TestKeys.AUTHORITY.certificate()));
        files.put("tls.password", "other".getBytes(ISO_8859_1));
        assertThat(fault(files), is("the password in tls.password does not open tls.p12"));
        files.remove("tls.password");
        assertThat(fault(files), startsWith("tls.password is missing"));
        files.put("tls.crt", new byte[0]);
        assertThat(fault(files), containsString("are both there; remove one"));
    }

    @Test
    void whatCannotBeUsedIsNamed() throws Exception {
        Issued other = TestKeys.issue(TestKeys.AUTHORITY, 0, 30);
        Issued old = TestKeys.issue(TestKeys.AUTHORITY, -9, -2);
        Issued early = TestKeys.issue(TestKeys.AUTHORITY, 2, 9);
        String certificate = certificate(NODE);
        assertThat(fault(files("tls.crt", certificate)), startsWith("tls.key is missing"));
        assertThat(fault(Map.of()), startsWith("tls.crt is missing"));
        assertThat(fault(files("tls.crt", "x", "tls.key", key(NODE))), startsWith("tls.crt has no certificate in PEM"));
        assertThat(fault(files("tls.crt", certificate, "tls.key", "x")), startsWith("tls.key has no private key"));
        assertThat(
                fault(files("tls.crt", certificate, "tls.key", key(other))),
                is("the key in tls.key does not belong to the certificate in tls.crt"));
        assertThat(fault(files("tls.crt", certificate(old), "tls.key", key(old))), containsString("expired at"));
        assertThat(
                fault(files("tls.crt", certificate(early), "tls.key", key(early))),
                containsString("is not valid before"));
        assertThat(
                fault(files("tls.crt", certificate, "tls.key", pem("ENCRYPTED PRIVATE KEY", new byte[9]))),
                startsWith("tls.key is encrypted"));
        assertThat(
                fault(files("tls.crt", certificate + certificate(other), "tls.key", key(NODE))),
                containsString("did not sign the certificate before it"));
        assertThat(
                fault(files("tls.crt", certificate(TestKeys.AUTHORITY) + certificate, "tls.key", key(NODE))),
                containsString("whose first certificate must be the node's"));
    }
}
