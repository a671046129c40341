package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class CallFailureTest {
    private static CallFailure of(Throwable why) {
        return CallFailure.of("Node 2", why);
    }

    @Test
    void aNodeThatRejectsARequestSaysWhy() {
        assertThat(
                of(new Network.Rejected("it is of a newer version")),
                is(new CallFailure(true, "Node 2 rejected the request: it is of a newer version.")));
    }

    @Test
    void onlyARequestThatArrivedMayBeCarriedOut() {
        assertThat(of(new Network.PortClosed("no process")).notExecuted(), is(true));
        assertThat(
                of(new CompletionException(new Network.Unreachable("no route"))).notExecuted(), is(true));
        assertThat(of(new Network.NoResponse("late")), is(new CallFailure(false, "Node 2 did not respond.")));
    }
}
