package io.jofka.node.tls;

import io.jofka.api.PemFile;
import io.jofka.api.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Reads and checks the files of a node's keys: {@code tls.crt}, {@code tls.key} and {@code ca.crt} as in a Kubernetes TLS
 * secret, or {@code tls.p12} with {@code tls.password}.
 */
public final class KeyFiles {
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final String AUTHORITIES = "ca.crt";
    private static final String STORE = "tls.p12";
    private static final String PASSWORD = "tls.password";

    /** All names that {@link #read} knows. */
    public static final List<String> NAMES = List.of(CERTIFICATE, KEY, AUTHORITIES, STORE, PASSWORD);

    private final Map<String, byte[]> files;

    private KeyFiles(Map<String, byte[]> files) {
        this.files = files;
    }

    /** @param files contents by name, without those that do not exist */
    public static NodeKeys read(Map<String, byte[]> files, Instant now) throws BadKeys {
        try {
            return readAndValidate(files, now);
        } catch (GeneralSecurityException e) {
            throw new BadKeys(String.valueOf(e.getMessage()));
        } catch (RuntimeException damaged) {
            // some parsers throw unchecked exceptions for malformed keys or certificates
            throw new BadKeys("the keys or certificates are damaged: " + damaged.getMessage());
        }
    }

    /** A context for clients that trusts only the authorities in a file. */
    public static SSLContext clientContext(String file, byte[] content) throws BadKeys {
        return ReloadableKeys.context(null, trustManager(file, content));
    }

    /** Trusts only the authorities in a file. */
    public static X509ExtendedTrustManager trustManager(String file, byte[] content) throws BadKeys {
        try {
            return ReloadableKeys.trustManager(new PemFile(file, content).certificates());
        } catch (GeneralSecurityException e) {
            throw new BadKeys(String.valueOf(e.getMessage()));
        }
    }

    private static NodeKeys readAndValidate(Map<String, byte[]> files, Instant now)
            throws BadKeys, GeneralSecurityException {
        KeyFiles reader = new KeyFiles(files);
        boolean isStore = files.containsKey(STORE);
        if (isStore && (files.containsKey(CERTIFICATE) || files.containsKey(KEY))) {
            throw new BadKeys(STORE + " and " + CERTIFICATE + " with " + KEY + " are both there; remove one of them");
        }
        NodeKeys keys = isStore ? reader.store() : reader.pem();
        check(keys, isStore ? STORE : CERTIFICATE, isStore ? STORE : KEY, now);
        return keys;
    }

    private byte[] file(String name) throws BadKeys {
        byte[] content = files.get(name);
        if (content == null) {
            throw new BadKeys(name + " is missing; " + CERTIFICATE + " and " + KEY + " or " + STORE + " and " + PASSWORD
                    + " are required");
        }
        return content;
    }

    private NodeKeys pem() throws BadKeys, GeneralSecurityException {
        List<X509Certificate> chain = new PemFile(CERTIFICATE, file(CERTIFICATE)).certificates();
        PrivateKey key = new PemFile(KEY, file(KEY)).privateKey(chain.getFirst().getPublicKey());
        return new NodeKeys(key, chain, authorities());
    }

    /** Secrets of Kubernetes often have an empty {@code ca.crt}. */
    private List<X509Certificate> authorities() throws GeneralSecurityException {
        PemFile file = new PemFile(AUTHORITIES, files.getOrDefault(AUTHORITIES, new byte[0]));
        return file.isBlank() ? List.of() : file.certificates();
    }

    private char[] password() throws BadKeys {
        try {
            return TextFiles.decode(file(PASSWORD)).strip().toCharArray();
        } catch (IOException e) {
            throw new BadKeys(PASSWORD + ": " + e.getMessage());
        }
    }

    private NodeKeys store() throws BadKeys, GeneralSecurityException {
        byte[] content = file(STORE);
        char[] password = password();
        List<X509Certificate> ofFile = authorities();
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(content), password);
            List<X509Certificate> authorities = new ArrayList<>(ofFile);
            Optional<NodeKeys> found = Optional.empty();
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getKey(alias, password) instanceof PrivateKey key) {
                    if (found.isPresent()) {
                        throw new BadKeys(STORE + " has several keys; one is allowed");
                    }
                    Certificate[] chain = store.getCertificateChain(alias);
                    if (chain == null || chain.length == 0) {
                        throw new BadKeys(STORE + " has a private key without its certificate");
                    }
                    found = Optional.of(new NodeKeys(key, x509(chain), List.of()));
                } else if (ofFile.isEmpty() && store.getCertificate(alias) instanceof X509Certificate trusted) {
                    authorities.add(trusted);
                }
            }
            NodeKeys keys = found.orElseThrow(() -> new BadKeys(STORE + " has no private key"));
            return new NodeKeys(keys.key(), keys.chain(), authorities);
        } catch (IOException | GeneralSecurityException e) {
            boolean wrong = e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException;
            throw new BadKeys(
                    wrong
                            ? "the password in " + PASSWORD + " does not open " + STORE
                            : STORE + " is not a PKCS #12 key store: " + e.getMessage());
        }
    }

    private static List<X509Certificate> x509(Certificate[] chain) {
        return Stream.of(chain).map(X509Certificate.class::cast).toList();
    }

    private static void check(NodeKeys keys, String certificateFile, String keyFile, Instant now) throws BadKeys {
        X509Certificate own = keys.certificate();
        if (!isKeyPair(keys.key(), own.getPublicKey())) {
            throw new BadKeys("the key in " + keyFile + " does not belong to the certificate in " + certificateFile
                    + (keys.chain().size() > 1 ? ", whose first certificate must be the node's" : ""));
        }
        for (int i = 0; i < keys.chain().size(); i++) {
            X509Certificate each = keys.chain().get(i);
            String name = "the certificate of " + each.getSubjectX500Principal() + " in " + certificateFile;
            if (now.isAfter(each.getNotAfter().toInstant())) {
                throw new BadKeys(name + " expired at " + each.getNotAfter().toInstant());
            }
            if (now.isBefore(each.getNotBefore().toInstant())) {
                throw new BadKeys(name + " is not valid before "
                        + each.getNotBefore().toInstant() + "; the clock of this machine says " + now);
            }
            if (i > 0 && !isIssuerOf(each, keys.chain().get(i - 1))) {
                throw new BadKeys(name + " did not sign the certificate before it");
            }
        }
    }

    private static boolean isIssuerOf(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static boolean isKeyPair(PrivateKey key, PublicKey certified) {
        if (key instanceof RSAKey own && certified instanceof RSAKey other) {
            return own.getModulus().equals(other.getModulus());
        }
        String algorithm = certified.getAlgorithm().equals("EC") ? "SHA256withECDSA" : certified.getAlgorithm();
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update((byte) 1);
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            signature.update((byte) 1);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
