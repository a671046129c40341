package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.security.TestTokens;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The login of browsers, at a node where callers must log in. */
final class SessionTest {
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;
    private static final String SESSION = "/api/v1/session";
    private static final String TOPIC = "{\"name\":\"t\",\"partitions\":1}";

    @SuppressWarnings("NullAway.Init")
    private static WholeRestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode(Optional.empty(), true);
        node.users.set("ann", "secret of ann");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> logIn(String password, String... headers) {
        HttpResponse<String> response =
                node.post(SESSION, "{\"user\":\"ann\",\"password\":\"" + password + "\"}", headers);
        assertThat(CONTRACT.faults("POST", SESSION, response), empty());
        return response;
    }

    private static String setCookie(HttpResponse<String> response) {
        return response.headers().firstValue("Set-Cookie").orElseThrow();
    }

    /** As the browser sends it. */
    private static String cookie(HttpResponse<String> response) {
        return "theme=dark; " + setCookie(response).replaceAll(";.*", "");
    }

    private static String challenge(HttpResponse<String> response) {
        assertThat(response.statusCode(), is(401));
        return response.headers().firstValue("WWW-Authenticate").orElse("");
    }

    @Test
    void aBrowserLogsInWithACookieThatScriptsCannotRead() {
        HttpResponse<String> response = logIn("secret of ann");
        assertThat(response.body(), is("{\"mechanism\":\"Session\",\"name\":\"ann\"}"));
        assertThat(
                setCookie(response),
                allOf(startsWith("jofka-"), containsString("; HttpOnly"), containsString("; SameSite=Strict")));
        assertThat(setCookie(response), not(containsString("Secure")));
        assertThat(node.get("/api/v1/whoami", "Cookie", cookie(response)).body(), containsString("\"ann\""));
    }

    @Test
    void behindAProxyWithTlsTheCookieNeedsTls() {
        HttpResponse<String> response = logIn("secret of ann", "X-Forwarded-Proto", "https");
        assertThat(setCookie(response), allOf(startsWith("__Host-jofka-"), containsString("; Secure")));
        assertThat(
                node.get("/api/v1/whoami", "Cookie", cookie(response), "X-Forwarded-Proto", "https")
                        .statusCode(),
                is(200));
        assertThat(node.get("/api/v1/whoami", "Cookie", cookie(response)).statusCode(), is(401));
    }

    @Test
    void aWrongPasswordIsNoLogin() {
        HttpResponse<String> response = logIn("guess", "Sec-Fetch-Mode", "cors");
        assertThat(challenge(response), startsWith("Session "));
        assertThat(response.headers().firstValue("Set-Cookie"), is(Optional.empty()));
    }

    @Test
    void onlyThePagesOfTheNodeChangeSomethingWithASession() {
        String cookie = cookie(logIn("secret of ann"));
        String topics = "/api/v1/topics?dryRun=true";
        assertThat(node.post(topics, TOPIC, "Cookie", cookie).statusCode(), is(403));
        assertThat(
                node.post(topics, TOPIC, "Cookie", cookie, "Sec-Fetch-Site", "same-site")
                        .statusCode(),
                is(403));
        assertThat(
                node.post(topics, TOPIC, "Cookie", cookie, "Origin", "http://127.0.0.1:1")
                        .statusCode(),
                is(403));
        String own = node.uri("").toString();
        for (List<String> proof : List.of(List.of("Origin", own), List.of("Sec-Fetch-Site", "same-origin"))) {
            HttpResponse<String> response =
                    node.post(topics, TOPIC, "Cookie", cookie, proof.getFirst(), proof.getLast());
            assertThat(response.body(), response.statusCode(), is(200));
        }
    }

    @Test
    void invalidCredentialsAreRejectedWhateverElseIsSent() {
        String cookie = cookie(logIn("secret of ann"));
        assertThat(
                node.get("/api/v1/topics", "Cookie", cookie, "Authorization", "Basic YW5uOng=")
                        .statusCode(),
                is(401));
        assertThat(node.get("/api/v1/topics", "Cookie", cookie + "x").statusCode(), is(401));
    }

    @Test
    void aProgramLogsInWithATokenOfTheIdentityProvider() {
        String token = "Bearer " + TestTokens.PROVIDER.of("ann@example.com", 60);
        assertThat(node.get("/api/v1/whoami", "Authorization", token).body(), containsString("\"ann@example.com\""));

        HttpResponse<String> late =
                node.get("/api/v1/whoami", "Authorization", "bearer " + TestTokens.PROVIDER.of("ann", -1));
        assertThat(challenge(late), is("Bearer realm=\"Jofka\", error=\"invalid_token\""));
        assertThat(late.body(), containsString("the token has expired"));
        assertThat(challenge(node.get("/api/v1/whoami", "Authorization", token + "x")), startsWith("Bearer "));
    }

    @Test
    void loggingOutRemovesTheCookie() {
        for (String cookie : List.of(cookie(logIn("secret of ann")), "none=1")) {
            HttpResponse<String> response = node.send("DELETE", SESSION, "", "Cookie", cookie);
            assertThat(response.statusCode(), is(204));
            assertThat(setCookie(response), allOf(containsString("=;"), containsString("Max-Age=0")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Accept, application/json, Basic",
        "Sec-Fetch-Mode, navigate, Basic",
        "Sec-Fetch-Mode, cors, Session",
        "X-Requested-With, XMLHttpRequest, Session",
        "Accept, text/event-stream, Session"
    })
    void onlyProgramsAndTheAddressBarAreAskedForBasicAuthentication(String header, String value, String scheme) {
        assertThat(challenge(node.get("/api/v1/topics", header, value)), startsWith(scheme + " "));
    }

    @Test
    void theConsoleNeedsNoLoginToShowItsOwn() {
        assertThat(node.get("/console/").statusCode(), is(200));
        assertThat(node.get("/").statusCode(), is(200));
    }
}
