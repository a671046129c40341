package io.jofka.node.tls;

import io.jofka.node.tls.ServerContext.ClientCertificate;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The keys of all listeners of a node. {@link #replace} changes them for new connections; open ones stay as they are.
 * Thread-safe.
 */
public final class ReloadableKeys {
    /** A client that resumes a session is not checked again, so a removed authority counts after this time. */
    static final int SESSION_SECONDS = 300;

    private static final char[] NO_PASSWORD = new char[0];

    private final SSLContext context;
    private final SSLContext server;
    private volatile Generation current;
    private volatile Generation previous;

    private final List<Requirement> requirements = new CopyOnWriteArrayList<>();

    /** A validation that the current keys and all replacements must pass. */
    @FunctionalInterface
    interface Requirement {
        void check(NodeKeys keys) throws BadKeys;
    }

    /** Keys with their managers. The number makes the aliases of the keys unique. */
    record Generation(
            int number, NodeKeys keys, X509ExtendedKeyManager keyManager, X509ExtendedTrustManager trustManager) {}

    public ReloadableKeys(NodeKeys first) throws BadKeys {
        current = generation(1, first);
        previous = current;
        context = context(new CurrentKeys(this), new CurrentTrust(this));
        context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
        server = new ServerContext(context, this::clientCertificate, false);
    }

    private ClientCertificate clientCertificate() {
        return keys().authorities().isEmpty() ? ClientCertificate.NONE : ClientCertificate.OPTIONAL;
    }

    /** The keys for new connections. */
    public NodeKeys keys() {
        return current.keys();
    }

    /** Checks the current keys, and from now on all that are to replace them. */
    synchronized void require(Requirement requirement) throws BadKeys {
        requirement.check(keys());
        requirements.add(requirement);
    }

    /** @throws BadKeys if the keys cannot be used; the current ones then stay */
    public synchronized void replace(NodeKeys next) throws BadKeys {
        for (Requirement requirement : requirements) {
            requirement.check(next);
        }
        Generation replaced = current;
        Generation fresh = generation(replaced.number() + 1, next);
        previous = replaced;
        current = fresh;
    }

    Generation current() {
        return current;
    }

    /** The generation of a key, which a handshake that is under way may have chosen before the last change. */
    Generation findGeneration(int number) {
        Generation newest = current;
        return newest.number() == number ? newest : previous;
    }

    /** Creates the sockets and engines of listeners. */
    public SSLContext server() {
        return server;
    }

    /** Creates sockets that also serve clients without TLS. */
    public SSLContext serverWithPlaintext() {
        return new ServerContext(context, this::clientCertificate, true);
    }

    /** For one connection of a client. */
    public SSLEngine serverEngine() {
        return server.createSSLEngine();
    }

    /** For calls of the node to itself, at any of its addresses: trusts exactly its own certificate. */
    public SSLContext ownClient() {
        return context(null, new OwnTrust(this));
    }

    /** @param keys null for a client without a certificate */
    static SSLContext context(@Nullable KeyManager keys, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys == null ? null : new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    /** Whether the certificate is or was just now the node's own. */
    boolean isOwn(X509Certificate certificate) {
        return certificate.equals(current.keys().certificate())
                || certificate.equals(previous.keys().certificate());
    }

    private static Generation generation(int number, NodeKeys keys) throws BadKeys {
        try {
            KeyStore own = emptyStore();
            own.setKeyEntry("node", keys.key(), NO_PASSWORD, keys.chain().toArray(Certificate[]::new));
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
            keyManagers.init(own, NO_PASSWORD);
            return new Generation(
                    number,
                    keys,
                    (X509ExtendedKeyManager) keyManagers.getKeyManagers()[0],
                    trustManager(keys.authorities()));
        } catch (GeneralSecurityException | IOException e) {
            throw new BadKeys("the keys cannot be used: " + e.getMessage());
        }
    }

    static X509ExtendedTrustManager trustManager(List<X509Certificate> authorities) throws BadKeys {
        try {
            KeyStore trusted = emptyStore();
            for (int i = 0; i < authorities.size(); i++) {
                trusted.setCertificateEntry("ca-" + i, authorities.get(i));
            }
            TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
            trustManagers.init(trusted);
            return (X509ExtendedTrustManager) trustManagers.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new BadKeys("the certificate authorities cannot be used: " + e.getMessage());
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
