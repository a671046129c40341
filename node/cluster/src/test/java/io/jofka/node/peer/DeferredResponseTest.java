package io.jofka.node.peer;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import io.grpc.stub.StreamObserver;
import io.jofka.node.peer.proto.PeerResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeferredResponseTest {
    /** The server would log the exception as an error, with its stack trace, whenever a cluster stops. */
    @Test
    void aResponseOnAClosedConnectionIsDropped() {
        DeferredResponse response = new DeferredResponse();
        response.onNext(PeerResponse.newBuilder().setRejected("stopping").build());
        List<String> attempts = new ArrayList<>();
        response.sendTo(new StreamObserver<>() {
            @Override
            public void onNext(PeerResponse message) {
                attempts.add(message.getRejected());
                throw new IllegalStateException("Interrupted");
            }

            @Override
            public void onError(Throwable failure) {
                attempts.add("error");
            }

            @Override
            public void onCompleted() {
                attempts.add("completion");
            }
        });
        assertThat(attempts, contains("stopping"));
    }
}
