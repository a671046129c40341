package io.jofka.node.rest;

import io.jofka.node.access.AuthenticationFailure;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** User name and password of an {@code Authorization} header (RFC 7617). */
record BasicCredentials(String user, String password) {
    private static final String SCHEME = "basic ";

    static BasicCredentials parse(String authorization) throws AuthenticationFailure {
        if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            throw new AuthenticationFailure("only Basic authentication is supported");
        }
        String pair;
        try {
            pair = text(Base64.getDecoder()
                    .decode(authorization.substring(SCHEME.length()).strip()));
        } catch (IllegalArgumentException e) {
            throw new AuthenticationFailure("the Authorization header is malformed");
        }
        int colon = pair.indexOf(':');
        if (colon <= 0) {
            throw new AuthenticationFailure("the Authorization header has no user name");
        }
        return new BasicCredentials(pair.substring(0, colon), pair.substring(colon + 1));
    }

    /** UTF-8, or else Latin-1, which Python's urllib3 and JavaScript's {@code btoa} send. */
    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** Without the password, which does not belong in a log. */
    @Override
    public String toString() {
        return "BasicCredentials[user=" + user + "]";
    }
}
