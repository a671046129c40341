package io.jofka.node.peer;

import io.grpc.stub.StreamObserver;
import io.jofka.node.peer.proto.PeerResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Takes the response to a control call from any thread, and sends it on the thread that the server has assigned to the
 * call. If another thread ended the call, Helidon's server (4.5.0) would keep the assigned thread waiting for data
 * forever.
 */
final class DeferredResponse implements StreamObserver<PeerResponse> {
    private final CompletableFuture<PeerResponse> response = new CompletableFuture<>();

    @Override
    public void onNext(PeerResponse message) {
        response.complete(message);
    }

    @Override
    public void onError(Throwable failure) {
        response.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}

    /** Blocks until there is a response; the timeout of {@link ServedCall} limits the wait. */
    void sendTo(StreamObserver<PeerResponse> caller) {
        try {
            ServedCall.send(caller, response.get().toBuilder());
        } catch (ExecutionException e) {
            caller.onError(e.getCause());
        } catch (InterruptedException e) {
            // the connection or the server has ended
            Thread.currentThread().interrupt();
        }
    }
}
