package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class JwtVerifierTest {
    private final TestTokens provider = new TestTokens();
    private final long now = Instant.now().getEpochSecond();

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private JwtVerifier check;

    @BeforeEach
    void publishKeys() throws IOException {
        Path keys = provider.publish(directory.resolve("keys.json"));
        check = new JwtVerifier(new JwtVerifier.Provider(
                TestTokens.ISSUER, TestTokens.AUDIENCE, keys.toUri().toURL(), "sub", "groups", Optional.empty()));
    }

    /** Good claims, one of them changed; null removes it. */
    private Map<String, Object> claims(String name, Object value) {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss", TestTokens.ISSUER, "aud", TestTokens.AUDIENCE, "sub", "ann", "exp", now + 300, "iat", now));
        claims.put(name, value);
        claims.values().removeIf("-"::equals);
        return claims;
    }

    private void rejects(String token) {
        assertThrows(AuthenticationFailure.class, () -> check.login(token, "Bearer"));
    }

    @Test
    void aTokenNamesTheUserTheGroupsAndTheEnd() throws AuthenticationFailure {
        Login login = check.login(provider.sign(claims("groups", List.of("billing", "ops"))), "Bearer");

        assertThat(login.endMs(), is((now + 300) * 1000));
        assertThat(Caller.of(login, "a").principals(), contains("User:ann", "Group:billing", "Group:ops"));
    }

    @Test
    void aTokenForOthersOrFromOthersIsRefused() {
        rejects(provider.sign(claims("iss", "https://other.example.com")));
        rejects(provider.sign(claims("aud", "other")));
        rejects(provider.sign(claims("aud", "-")));
        rejects(new TestTokens().sign(claims("sub", "ann")));
    }

    @Test
    void aTokenMustBeValidNowAndNameAUserAndItsEnd() {
        rejects(provider.sign(claims("exp", now - 60)));
        rejects(provider.sign(claims("exp", "-")));
        rejects(provider.sign(claims("nbf", now + 120)));
        rejects(provider.sign(claims("sub", "-")));
    }

    @Test
    void anUnsignedOrForgedTokenIsRefused() throws Exception {
        Map<String, Object> claims = claims("sub", "ann");
        rejects(TestTokens.content("{\"alg\":\"none\"}", claims) + ".");
        String content = TestTokens.content("{\"alg\":\"HS256\",\"kid\":\"k\"}", claims);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(provider.publicBytes(), "HmacSHA256"));
        rejects(content + "."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(mac.doFinal(content.getBytes(java.nio.charset.StandardCharsets.US_ASCII))));
        String good = provider.sign(claims);
        String other = provider.sign(claims("sub", "root"));
        rejects(other.substring(0, other.lastIndexOf('.')) + good.substring(good.lastIndexOf('.')));
        rejects("");
        rejects("x.y.z");
    }

    @Test
    void groupsThatCannotBeReadRefuseTheToken() throws AuthenticationFailure {
        assertThat(check.login(provider.sign(claims("groups", "ops")), "Bearer").groups(), contains("ops"));
        rejects(provider.sign(claims("groups", Map.of("name", "ops"))));
        rejects(provider.sign(claims("groups", List.of(List.of("ops")))));
        rejects(provider.sign(claims("_claim_names", Map.of("groups", "src1"))));
        rejects(provider.sign(claims("sub", " ")));
    }

    @Test
    void aNestedClaimCanNameTheGroupsAndMissingKeysAreTemporary() throws IOException, AuthenticationFailure {
        JwtVerifier.Provider nested = new JwtVerifier.Provider(
                TestTokens.ISSUER,
                TestTokens.AUDIENCE,
                directory.resolve("keys.json").toUri().toURL(),
                "sub",
                "realm.roles",
                Optional.empty());
        String token = provider.sign(claims("realm", Map.of("roles", List.of("ops"))));
        assertThat(new JwtVerifier(nested).login(token, "Bearer").groups(), contains("ops"));
        assertThrows(
                AuthenticationFailure.class,
                () -> new JwtVerifier(nested)
                        .login(provider.sign(claims("realm", List.of(Map.of("roles", "ops")))), "Bearer"));
        Files.delete(directory.resolve("keys.json"));
        assertThat(
                assertThrows(AuthenticationFailure.class, () -> check.login(token, "Bearer"))
                        .kind(),
                is(AuthenticationFailure.Kind.UNAVAILABLE));
    }
}
