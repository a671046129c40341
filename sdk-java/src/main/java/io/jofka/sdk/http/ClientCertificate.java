package io.jofka.sdk.http;

import io.jofka.api.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** Reads the certificate that a client presents, and its key. */
final class ClientCertificate {
    private ClientCertificate() {}

    /** @param file PEM: a private key without a password, the certificate and those of intermediate authorities */
    static KeyManager[] managers(Path file) throws IOException, GeneralSecurityException {
        PemFile pem = new PemFile(file.toString(), content(file));
        Certificate[] chain = pem.certificates().toArray(Certificate[]::new);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("client", pem.privateKey(chain[0].getPublicKey()), new char[0], chain);
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        return managers.getKeyManagers();
    }

    private static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("the certificate in " + file + " cannot be read: " + e, e);
        }
    }
}
