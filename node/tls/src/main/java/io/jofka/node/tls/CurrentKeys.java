package io.jofka.node.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current keys. An alias starts with the number of its generation, so that a handshake gets a key and a
 * certificate that belong together.
 */
final class CurrentKeys extends X509ExtendedKeyManager {
    private final ReloadableKeys keys;

    CurrentKeys(ReloadableKeys keys) {
        this.keys = keys;
    }

    private static @Nullable String withGeneration(ReloadableKeys.Generation generation, @Nullable String alias) {
        return alias == null ? null : generation.number() + ":" + alias;
    }

    private ReloadableKeys.Generation generation(String alias) {
        return keys.findGeneration(Integer.parseInt(alias.substring(0, alias.indexOf(':'))));
    }

    private static String stripGeneration(String alias) {
        return alias.substring(alias.indexOf(':') + 1);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        ReloadableKeys.Generation now = keys.current();
        return withGeneration(now, now.keyManager().chooseEngineServerAlias(keyType, issuers, engine));
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        ReloadableKeys.Generation now = keys.current();
        return withGeneration(now, now.keyManager().chooseServerAlias(keyType, issuers, socket));
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return generation(alias).keyManager().getPrivateKey(stripGeneration(alias));
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return generation(alias).keyManager().getCertificateChain(stripGeneration(alias));
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = chooseEngineServerAlias(keyType, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        ReloadableKeys.Generation now = keys.current();
        return withGeneration(now, now.keyManager().chooseClientAlias(keyTypes, issuers, socket));
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        ReloadableKeys.Generation now = keys.current();
        return withGeneration(now, now.keyManager().chooseEngineClientAlias(keyTypes, issuers, engine));
    }
}
