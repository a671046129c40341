package io.jofka.node.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.function.BiFunction;
import javax.net.ssl.HandshakeCompletedListener;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/**
 * Presents an accepted socket whose client does not use TLS in the form in which the web server expects encrypted ones:
 * it has no handshake and an empty session.
 */
final class PlainSocket extends SSLSocket {
    private static final String[] NONE = {};

    private final Socket accepted;
    private final InputStream in;
    private final SSLSession session;

    /** @param consumed the first byte of the client, which was read to recognise the protocol */
    PlainSocket(Socket accepted, int consumed, SSLContext context) throws IOException {
        this.accepted = accepted;
        // its first read returns more than the one byte, by which the web server could not recognise the protocol
        PushbackInputStream whole = new PushbackInputStream(accepted.getInputStream(), 1);
        whole.unread(consumed);
        this.in = whole;
        this.session = context.createSSLEngine().getSession();
    }

    @Override
    public InputStream getInputStream() {
        return in;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return accepted.getOutputStream();
    }

    @Override
    public SSLSession getSession() {
        return session;
    }

    @Override
    public void startHandshake() {}

    /** Empty: the web server recognises the protocol by the first bytes. */
    @Override
    public String getApplicationProtocol() {
        return "";
    }

    @Override
    public void setHandshakeApplicationProtocolSelector(BiFunction<SSLSocket, List<String>, String> selector) {}

    @Override
    public synchronized void close() throws IOException {
        accepted.close();
    }

    @Override
    public void shutdownInput() throws IOException {
        accepted.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        accepted.shutdownOutput();
    }

    @Override
    public boolean isClosed() {
        return accepted.isClosed();
    }

    @Override
    public boolean isConnected() {
        return accepted.isConnected();
    }

    @Override
    public boolean isBound() {
        return accepted.isBound();
    }

    @Override
    public boolean isInputShutdown() {
        return accepted.isInputShutdown();
    }

    @Override
    public boolean isOutputShutdown() {
        return accepted.isOutputShutdown();
    }

    @Override
    public InetAddress getInetAddress() {
        return accepted.getInetAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return accepted.getLocalAddress();
    }

    @Override
    public int getPort() {
        return accepted.getPort();
    }

    @Override
    public int getLocalPort() {
        return accepted.getLocalPort();
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return accepted.getRemoteSocketAddress();
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return accepted.getLocalSocketAddress();
    }

    @Override
    public synchronized void setSoTimeout(int timeoutMs) throws SocketException {
        accepted.setSoTimeout(timeoutMs);
    }

    @Override
    public synchronized int getSoTimeout() throws SocketException {
        return accepted.getSoTimeout();
    }

    @Override
    public void setTcpNoDelay(boolean on) throws SocketException {
        accepted.setTcpNoDelay(on);
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return NONE.clone();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return NONE.clone();
    }

    @Override
    public void setEnabledCipherSuites(String[] suites) {}

    @Override
    public String[] getSupportedProtocols() {
        return NONE.clone();
    }

    @Override
    public String[] getEnabledProtocols() {
        return NONE.clone();
    }

    @Override
    public void setEnabledProtocols(String[] protocols) {}

    @Override
    public void addHandshakeCompletedListener(HandshakeCompletedListener listener) {}

    @Override
    public void removeHandshakeCompletedListener(HandshakeCompletedListener listener) {}

    @Override
    public void setUseClientMode(boolean mode) {}

    @Override
    public boolean getUseClientMode() {
        return false;
    }

    @Override
    public void setNeedClientAuth(boolean need) {}

    @Override
    public boolean getNeedClientAuth() {
        return false;
    }

    @Override
    public void setWantClientAuth(boolean want) {}

    @Override
    public boolean getWantClientAuth() {
        return false;
    }

    @Override
    public void setEnableSessionCreation(boolean flag) {}

    @Override
    public boolean getEnableSessionCreation() {
        return false;
    }
}
