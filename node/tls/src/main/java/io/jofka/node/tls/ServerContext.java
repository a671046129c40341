package io.jofka.node.tls;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A context that creates the server's side of connections with the same rules for all listeners. The web server applies
 * none of its own to the sockets that it creates from a context.
 */
final class ServerContext extends SSLContext {
    private static final List<String> VERSIONS = List.of("TLSv1.3", "TLSv1.2");

    /** Whether clients are asked for a certificate. */
    enum ClientCertificate {
        NONE,
        /** Clients need not have one. */
        OPTIONAL,
        REQUIRED
    }

    /**
     * @param certificate looked up for each connection
     * @param acceptsPlain whether the web server also serves clients that do not use TLS
     */
    ServerContext(SSLContext context, Supplier<ClientCertificate> certificate, boolean acceptsPlain) {
        super(new Spi(context, certificate, acceptsPlain), context.getProvider(), context.getProtocol());
    }

    /** Only cipher suites with forward secrecy and authenticated encryption; those of TLS 1.3 all are. */
    static boolean isStrong(String suite) {
        boolean isTls13 = !suite.contains("_WITH_");
        return isTls13 || (suite.startsWith("TLS_ECDHE_") && (suite.contains("_GCM_") || suite.contains("_POLY1305_")));
    }

    private static final class Spi extends SSLContextSpi {
        private final SSLContext context;
        private final Supplier<ClientCertificate> certificate;
        private final String[] suites;
        private final boolean acceptsPlain;

        Spi(SSLContext context, Supplier<ClientCertificate> certificate, boolean acceptsPlain) {
            this.acceptsPlain = acceptsPlain;
            this.context = context;
            this.certificate = certificate;
            this.suites = Stream.of(context.getDefaultSSLParameters().getCipherSuites())
                    .filter(ServerContext::isStrong)
                    .filter(suite -> !suite.endsWith("_SCSV"))
                    .toArray(String[]::new);
        }

        private SSLParameters rules() {
            SSLParameters rules = new SSLParameters(suites, VERSIONS.toArray(String[]::new));
            switch (certificate.get()) {
                case NONE -> rules.setWantClientAuth(false);
                case OPTIONAL -> rules.setWantClientAuth(true);
                case REQUIRED -> rules.setNeedClientAuth(true);
            }
            return rules;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setSSLParameters(rules());
            return engine;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(@Nullable String host, int port) {
            return engineCreateSSLEngine();
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return new ServerSockets(context, this::rules, acceptsPlain);
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context.getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context.getClientSessionContext();
        }

        @Override
        protected void engineInit(
                KeyManager @Nullable [] keys, TrustManager @Nullable [] trust, @Nullable SecureRandom random)
                throws KeyManagementException {
            throw new KeyManagementException("already initialised");
        }
    }
}
