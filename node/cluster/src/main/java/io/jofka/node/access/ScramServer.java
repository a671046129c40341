package io.jofka.node.access;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The server side of one SCRAM login (RFC 5802): {@link #handleClientFirst}, then {@link #handleClientFinal}, once each. Channel binding is not
 * offered. Confined to one thread.
 */
public final class ScramServer {
    private static final int MAX_NONCE = 1_024;

    private final ScramMechanism mechanism;
    private final UserTable users;
    private final String serverNonce;

    private String user = "";
    private @Nullable Challenge challenge;
    private @Nullable Login login;

    private record Challenge(
            String user,
            String header,
            String clientNonce,
            String nonce,
            String exchanged,
            ScramCredential credential) {}

    /** @param serverNonce fresh and unpredictable: printable ASCII without commas */
    public ScramServer(ScramMechanism mechanism, UserTable users, String serverNonce) {
        this.mechanism = mechanism;
        this.users = users;
        this.serverNonce = serverNonce;
    }

    /** Returns the challenge. An unknown user receives one, too, and fails in the next step. */
    public byte[] handleClientFirst(byte[] message) throws AuthenticationFailure {
        // gs2-cbind-flag, [authzid], username, nonce [, extensions]
        String text = text(message);
        String[] parts = text.split(",", 5);
        if (parts.length < 4
                || !(parts[1].isEmpty() || parts[1].startsWith("a="))
                || !parts[2].startsWith("n=")
                || !parts[3].startsWith("r=")) {
            throw new AuthenticationFailure("the first SCRAM message is malformed");
        }
        if (!parts[0].equals("n") && !parts[0].equals("y")) {
            throw new AuthenticationFailure(
                    "the client requires channel binding, which " + mechanism.text() + " does not offer");
        }
        if (parts.length > 4 && parts[4].contains("tokenauth=true")) {
            throw new AuthenticationFailure("delegation tokens are not supported");
        }
        String name = name(parts[2].substring(2));
        if (name.length() > UserTable.MAX_NAME) {
            throw new AuthenticationFailure("the user name has more than " + UserTable.MAX_NAME + " characters");
        }
        user = name;
        if (!parts[1].isEmpty() && !name(parts[1].substring(2)).equals(name)) {
            throw new AuthenticationFailure(describeUser(name) + " must not log in as another user");
        }
        String clientNonce = parts[3].substring(2);
        if (!isNonce(clientNonce)) {
            throw new AuthenticationFailure("the client's nonce is invalid");
        }
        ScramCredential credential = users.credential(name, mechanism).orElseGet(() -> users.decoy(name, mechanism));
        String nonce = clientNonce + serverNonce;
        String response = "r=" + nonce + ",s=" + credential.salt() + ",i=" + credential.iterations();
        String header = parts[0] + "," + parts[1] + ",";
        challenge = new Challenge(
                name, header, clientNonce, nonce, text.substring(header.length()) + "," + response + ",", credential);
        return response.getBytes(StandardCharsets.UTF_8);
    }

    /** Verifies the proof and returns the server's signature. */
    public byte[] handleClientFinal(byte[] message) throws AuthenticationFailure {
        Challenge asked = challenge;
        challenge = null;
        if (asked == null) {
            throw new AuthenticationFailure("the SCRAM messages are not in order");
        }
        // channel binding, nonce [, extensions], proof
        String text = text(message);
        int end = text.lastIndexOf(",p=");
        String[] parts = text.substring(0, Math.max(0, end)).split(",", 3);
        if (parts.length < 2 || !parts[0].startsWith("c=") || !parts[1].startsWith("r=")) {
            throw new AuthenticationFailure("the last SCRAM message is malformed");
        }
        String binding = Base64.getEncoder().encodeToString(asked.header().getBytes(StandardCharsets.UTF_8));
        if (!parts[0].substring(2).equals(binding)) {
            throw new AuthenticationFailure("the channel binding of the last SCRAM message is not that of the first");
        }
        String nonce = parts[1].substring(2);
        // librdkafka before 2.6.1 repeats its own part of the nonce; the proof covers the server's part either way
        if (!nonce.equals(asked.nonce()) && !nonce.equals(asked.clientNonce() + asked.nonce())) {
            throw new AuthenticationFailure("the nonce of the last SCRAM message is not that of the challenge");
        }
        byte[] exchange = (asked.exchanged() + text.substring(0, end)).getBytes(StandardCharsets.UTF_8);
        ScramCredential credential = asked.credential();
        byte[] signature = mechanism.hmac(credential.storedKeyBytes(), exchange);
        byte[] proof = base64(text.substring(end + 3));
        if (proof.length != signature.length) {
            throw new AuthenticationFailure("the proof of the last SCRAM message has the wrong length");
        }
        byte[] clientKey = new byte[proof.length];
        for (int i = 0; i < proof.length; i++) {
            clientKey[i] = (byte) (proof[i] ^ signature[i]);
        }
        boolean proven = MessageDigest.isEqual(mechanism.hash(clientKey), credential.storedKeyBytes());
        if (!proven || users.credential(asked.user(), mechanism).isEmpty()) {
            throw new AuthenticationFailure(
                    describeUser(asked.user()) + " is unknown for " + mechanism.text() + " or has another password");
        }
        login = Login.of(asked.user(), mechanism.text(), credential);
        return ("v=" + Base64.getEncoder().encodeToString(mechanism.hmac(credential.serverKeyBytes(), exchange)))
                .getBytes(StandardCharsets.UTF_8);
    }

    public ScramMechanism mechanism() {
        return mechanism;
    }

    /** The name that the client has sent; empty before {@link #handleClientFirst}. */
    public String user() {
        return user;
    }

    /** The result, after {@link #handleClientFinal}. */
    public Login login() {
        if (login == null) {
            throw new IllegalStateException("the login is not complete");
        }
        return login;
    }

    private static byte[] base64(String text) throws AuthenticationFailure {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new AuthenticationFailure("the proof of the last SCRAM message is not Base64");
        }
    }

    private static String text(byte[] message) throws AuthenticationFailure {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(message))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new AuthenticationFailure("a SCRAM message is not UTF-8");
        }
    }

    private static boolean isNonce(String text) {
        return !text.isEmpty()
                && text.length() <= MAX_NONCE
                && text.chars().allMatch(letter -> letter > ' ' && letter < 0x7f && letter != ',');
    }

    /** Commas and equals signs are sent as =2C and =3D. */
    private static String name(String escaped) throws AuthenticationFailure {
        String rest = escaped.replace("=2C", "").replace("=3D", "");
        if (escaped.isEmpty() || rest.indexOf('=') >= 0) {
            throw new AuthenticationFailure("a user name in a SCRAM message is empty or not escaped correctly");
        }
        return escaped.replace("=2C", ",").replace("=3D", "=");
    }

    private static String describeUser(String name) {
        return "user '" + name + "'";
    }
}
