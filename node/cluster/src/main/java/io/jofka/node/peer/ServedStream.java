package io.jofka.node.peer;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.jofka.node.peer.proto.PeerRequest;
import io.jofka.node.peer.proto.PeerResponse;
import java.util.function.BiConsumer;

/**
 * The serving end of a stream of {@link CallStreams}: passes on each request and sends each response. Requests arrive
 * one after another, on threads that may be blocked; responses may come from any thread.
 */
final class ServedStream extends ServerCall.Listener<PeerRequest> implements StreamObserver<PeerResponse> {
    /** A well-behaved caller has one request in progress; requests beyond this number stay in the connection. */
    private static final int REQUEST_WINDOW = 64;

    private final ServerCall<PeerRequest, PeerResponse> call;
    private final BiConsumer<PeerRequest, StreamObserver<PeerResponse>> serving;
    private int received;

    ServedStream(
            ServerCall<PeerRequest, PeerResponse> call, BiConsumer<PeerRequest, StreamObserver<PeerResponse>> serving) {
        this.call = call;
        this.serving = serving;
        // nothing waits until the connection is ready for more, so no thread needs to be told
        call.setOnReadyThreshold(Integer.MAX_VALUE);
        call.sendHeaders(new Metadata());
        call.request(REQUEST_WINDOW);
    }

    @Override
    public void onMessage(PeerRequest request) {
        if (++received == REQUEST_WINDOW / 2) {
            call.request(received);
            received = 0;
        }
        serving.accept(request, this);
    }

    @Override
    public synchronized void onHalfClose() {
        call.close(Status.OK, new Metadata());
    }

    @Override
    public synchronized void onNext(PeerResponse response) {
        call.sendMessage(response);
    }

    @Override
    public synchronized void onError(Throwable failure) {
        call.close(Status.fromThrowable(failure), new Metadata());
    }

    /** A response is complete; the stream stays open. */
    @Override
    public void onCompleted() {}
}
