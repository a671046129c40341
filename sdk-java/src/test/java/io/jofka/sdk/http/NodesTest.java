package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.error.JofkaException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls of a cluster of two nodes that say what the test tells them. */
class NodesTest {
    private static final String LOST = "lost";
    private static final String NOT_SENT = "not sent";
    private static final String DONE = "200 {}";

    private final Script script = new Script();
    private final Nodes nodes =
            new Nodes(script, List.of(URI.create("http://a"), URI.create("http://b")), Duration.ofMinutes(1));

    /** Gives its answers in their order, the last one for ever. */
    private static final class Script implements Transport {
        private final Deque<String> responses = new ArrayDeque<>();
        private final List<String> asked = new ArrayList<>();

        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws IOException {
            asked.add(node.toString());
            String next = responses.size() > 1 ? responses.remove() : responses.element();
            if (next.equals(NOT_SENT)) {
                throw new NotSent(next, new IOException(next));
            }
            if (next.equals(LOST)) {
                throw new IOException(next);
            }
            int status = Integer.parseInt(next.substring(0, 3));
            String type = next.contains("code") ? "application/problem+json" : "application/json";
            byte[] body = next.substring(3).getBytes(StandardCharsets.UTF_8);
            return new HttpResponse(
                    status, name -> name.equals("Content-Type") ? Optional.of(type) : Optional.empty(), body);
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("nobody opens a stream");
        }

        @Override
        public void close() {}
    }

    private JofkaException failure(HttpRequest request, String... responses) {
        script.responses.addAll(Arrays.asList(responses));
        return assertThrows(JofkaException.class, () -> nodes.call(request));
    }

    @ParameterizedTest
    @ValueSource(strings = {"503", "404", "401 {\"code\":\"UNAUTHENTICATED\"}"})
    void anOutageLastsUntilANodeAcceptsTheLogin(String response) {
        HttpRequest once = HttpRequest.of("POST", "/topics").timeout(Duration.ofNanos(1));
        for (String next : List.of(response, "429 {\"code\":\"TOO_MANY_REQUESTS\"}")) {
            script.responses.clear();
            failure(once, next);
            assertThat(next, nodes.outage().isPresent(), is(true));
        }
        script.responses.clear();
        failure(once, "404 {\"code\":\"NOT_FOUND\"}");
        assertThat(nodes.outage().isPresent(), is(false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"500", "502", "503", "504", "503 {\"code\":\"BUSY\"}", LOST})
    void aChangeThatMayHaveBeenForwardedIsNotRepeated(String response) {
        JofkaException failure = failure(HttpRequest.of("POST", "/topics"), response, DONE);
        assertThat(failure.isOutcomeUnknown(), is(true));
        assertThat(script.asked, hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "502",
                "503",
                "504",
                LOST,
                NOT_SENT,
                "503 {\"code\":\"STARTING\",\"status\":503,\"retriable\":true}"
            })
    void aQuestionGoesToTheNextNode(String response) {
        script.responses.addAll(List.of(response, DONE));
        assertThat(nodes.call(HttpRequest.get("/topics")).status(), is(200));
        assertThat(script.asked, contains("http://a", "http://b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NOT_SENT,
                "503 {\"code\":\"STARTING\",\"status\":503,\"retriable\":true}",
                "404 {\"code\":\"NOT_FOUND\"}"
            })
    void whatFollowsALostAnswerDoesNotProveThatNothingWasDone(String last) {
        HttpRequest truncate =
                HttpRequest.of("POST", "/truncate").asRepeatable().timeout(Duration.ofMillis(300));
        assertThat(failure(truncate, LOST, last).isOutcomeUnknown(), is(true));
        script.responses.clear();
        assertThat(failure(truncate, last).isOutcomeUnknown(), is(false));
    }
}
