package io.jofka.node.boot.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

class NodeStateTest {
    private static final String UP = "HTTP/1.1 200 OK";
    private static final String NO_QUORUM = "HTTP/1.1 503 {\"name\":\"quorum\",\"status\":\"DOWN\"}";

    @Test
    void theStateOfANodeIsWhatItAnswers() {
        assertThat(NodeState.of(_ -> UP), is("ready"));
        assertThat(NodeState.of(_ -> "HTTP/1.1 503 {}"), is("starting"));
        assertThat(NodeState.of(_ -> NO_QUORUM), is("starting"));
        assertThat(NodeState.of(check -> check.equals("started") ? UP : NO_QUORUM), is("no-quorum"));
        assertThat(
                NodeState.of(_ -> {
                    throw new ConnectException();
                }),
                is("starting"));
        assertThat(
                NodeState.of(_ -> {
                    throw new SocketTimeoutException();
                }),
                is("no-answer"));
    }
}
