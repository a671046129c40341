package io.jofka.node.peer;

import io.helidon.webserver.WebServerConfig;
import io.jofka.node.tls.PeerTls;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import javax.net.ssl.SSLContext;

/** Applies TLS to the internal ports and to connections to them. */
final class PeerEncryption {
    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final PeerTls tls;
    private final SslContext client;

    PeerEncryption(PeerTls tls) {
        this.tls = tls;
        this.client = netty(tls.client(), true);
    }

    /** Whether nodes without TLS are refused. */
    boolean isRequired() {
        return tls.isRequired();
    }

    /** For connections to other nodes. */
    SslContext client() {
        return client;
    }

    /** For the port of bulk calls. */
    SslContext server() {
        return netty(tls.server(), false);
    }

    /** For the port of control calls. Helidon looks up the name of each client unless it uses blocking sockets. */
    void encrypt(WebServerConfig.Builder server) {
        server.useNio(false).tls(options -> options.sslContext(tls.server()));
    }

    private static SslContext netty(SSLContext context, boolean isClient) {
        return new JdkSslContext(
                context,
                isClient,
                Http2SecurityUtil.CIPHERS,
                SupportedCipherSuiteFilter.INSTANCE,
                HTTP_2,
                isClient ? ClientAuth.NONE : ClientAuth.REQUIRE,
                VERSIONS,
                false);
    }
}
