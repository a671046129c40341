package io.jofka.node.kafka;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.ScramServer;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.Authenticator;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerClientInitialResponse;
import org.jspecify.annotations.Nullable;

/**
 * The login of one connection. On a listener with SASL, a client must log in before any other request (KIP-43, KIP-152);
 * it may log in again later (KIP-368). Confined to the connection's thread, except for {@link #login}.
 */
public final class SaslExchange {
    private static final String PLAIN = "PLAIN";
    private static final String TOKEN = "OAUTHBEARER";
    private static final int MAX_REQUESTS = 10;
    private static final int MAX_EXTENSIONS = 50;

    private final Authenticator authenticator;
    private final ListenerProtocol protocol;
    private final String address;
    private final Supplier<Boolean> encrypted;
    private final boolean optional;

    private int requests;
    /** The mechanism that the client has chosen; empty if it may choose one. */
    private String mechanism = "";

    private boolean bareTokens;
    private @Nullable ScramServer scram;
    private volatile @Nullable Caller caller;

    /**
     * @param address of the client, without its port
     * @param encrypted whether the connection is encrypted; asked only once it is open
     */
    SaslExchange(AccessControl access, ListenerProtocol protocol, String address, Supplier<Boolean> encrypted) {
        this.authenticator = access.authenticator();
        this.optional = access.authorizer().policy().acceptsAllClients();
        this.encrypted = encrypted;
        this.protocol = protocol;
        this.address = address;
        this.caller = protocol.sasl() ? null : Caller.of(Login.ANONYMOUS, address);
    }

    /** Mechanisms that this listener offers. Passwords are sent only over encrypted connections. */
    public List<String> mechanisms() {
        List<String> names = new ArrayList<>();
        if (protocol.sasl() || optional) {
            Arrays.stream(ScramMechanism.values()).map(ScramMechanism::text).forEach(names::add);
            if (encrypted.get()) {
                names.add(PLAIN);
                if (authenticator.acceptsTokens()) {
                    names.add(TOKEN);
                }
            }
        }
        return names;
    }

    /** The completed login; null until then. Callable from any thread. */
    public @Nullable Login login() {
        Caller current = caller;
        return current == null ? null : current.login();
    }

    /** The client; anonymous until it has logged in. Callable from any thread. */
    Caller caller() {
        Caller current = caller;
        return current == null ? Caller.of(Login.ANONYMOUS, address) : current;
    }

    /** Whether the password is still the one that the client has logged in with. Callable from any thread. */
    boolean isValid() {
        Login current = login();
        return current == null || authenticator.isValid(current);
    }

    /** Rejects requests that may not come before the login. */
    void admit(ApiKeys api) {
        if (caller != null) {
            return;
        }
        boolean expected = mechanism.isEmpty()
                ? api == ApiKeys.API_VERSIONS || api == ApiKeys.SASL_HANDSHAKE
                : api == ApiKeys.SASL_AUTHENTICATE;
        if (!expected) {
            throw new ProtocolViolation(api.name + " came before the login: this listener requires " + protocol);
        }
        if (++requests > MAX_REQUESTS) {
            throw new ProtocolViolation("more than " + MAX_REQUESTS + " requests came before the login");
        }
    }

    /** Whether the next bytes are a token without a request around it, as after version 0 of the handshake. */
    boolean expectsBareToken() {
        return bareTokens && !mechanism.isEmpty();
    }

    /** Chooses a mechanism that {@link #mechanisms} lists. */
    public void choose(String chosen, boolean withBareTokens) {
        mechanism = chosen;
        bareTokens = withBareTokens;
        scram = null;
    }

    /** Whether the client has chosen a mechanism and not completed the login yet. */
    public boolean isInProgress() {
        return !mechanism.isEmpty();
    }

    /** Takes the next token of the client and returns the answer to it. */
    public byte[] evaluateToken(byte[] token) throws AuthenticationFailure {
        if (mechanism.equals(PLAIN)) {
            complete(plain(token));
            return new byte[0];
        }
        if (mechanism.equals(TOKEN)) {
            complete(bearer(token));
            return new byte[0];
        }
        return scram(token);
    }

    /** What the client learns of a failure. Unlike passwords, tokens cannot be guessed: the reason is no secret. */
    public String failureMessage(AuthenticationFailure failure) {
        return "Authentication failed: "
                + (mechanism.equals(TOKEN) ? failure.getMessage() : "unknown user or wrong password")
                + ".";
    }

    private byte[] scram(byte[] token) throws AuthenticationFailure {
        ScramServer begun = scram;
        if (begun == null) {
            ScramServer server =
                    authenticator.scram(ScramMechanism.named(mechanism).orElseThrow());
            byte[] challenge = authenticator.challenge(server, token, address);
            scram = server;
            return challenge;
        }
        byte[] signature = authenticator.verify(begun, token, address);
        complete(begun.login());
        return signature;
    }

    private void complete(Login next) throws AuthenticationFailure {
        Login before = login();
        if (before != null
                && !before.equals(Login.ANONYMOUS)
                && !before.principal().equals(next.principal())) {
            throw new AuthenticationFailure(before.principal() + " must not log in again as " + next.principal());
        }
        caller = Caller.of(next, address);
        mechanism = "";
        scram = null;
    }

    /** Takes a verified certificate as the login, unless the listener requires another one. */
    void logInWithCertificate(X509Certificate certificate) throws AuthenticationFailure {
        if (!protocol.sasl()) {
            authenticator.certificate(certificate, address).ifPresent(login -> caller = Caller.of(login, address));
        }
    }

    /** How long the login lasts; 0 if it does not end by itself. */
    public long remainingMs() {
        Login current = login();
        return current == null ? 0 : authenticator.remainingMs(current);
    }

    /** RFC 7628. */
    private Login bearer(byte[] token) throws AuthenticationFailure {
        // the parser recurses for each extension
        if (IntStream.range(0, token.length).filter(i -> token[i] == 1).count() > MAX_EXTENSIONS) {
            throw new AuthenticationFailure("the OAUTHBEARER token has more than " + MAX_EXTENSIONS + " extensions");
        }
        OAuthBearerClientInitialResponse response;
        try {
            response = new OAuthBearerClientInitialResponse(token);
        } catch (SaslException e) {
            throw new AuthenticationFailure("the OAUTHBEARER token is malformed");
        }
        Login found = authenticator.token(response.tokenValue(), TOKEN, address);
        String other = response.authorizationId();
        if (!other.isEmpty() && !other.equals(found.principal().name())) {
            throw new AuthenticationFailure("a user must not log in as another one");
        }
        return found;
    }

    /** RFC 4616: authorization id, user and password, separated by zero bytes. */
    private Login plain(byte[] token) throws AuthenticationFailure {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(token))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new AuthenticationFailure("the PLAIN token is not UTF-8");
        }
        String[] parts = text.split("\u0000", -1);
        if (parts.length != 3 || parts[1].isEmpty()) {
            throw new AuthenticationFailure("the PLAIN token is malformed");
        }
        if (!parts[0].isEmpty() && !parts[0].equals(parts[1])) {
            throw new AuthenticationFailure("a user must not log in as another one");
        }
        return authenticator.password(parts[1], parts[2], PLAIN, address);
    }
}
