package io.jofka.node.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.StreamObserver;
import io.jofka.node.peer.proto.PeerResponse;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A call that is being served. It is answered once, by its handler or by the timeout. Its slot is released when the
 * handler has finished, since the call uses resources until then. Thread-safe.
 */
final class ServedCall {
    private static final System.Logger LOGGER = System.getLogger(ServedCall.class.getName());

    /** A handler that has not finished by then never will. */
    static final int MAX_TIMEOUT_MS = 120_000;

    private final StreamObserver<PeerResponse> observer;
    private final int maxBytes;
    private final Runnable release;
    private final AtomicBoolean answered = new AtomicBoolean();
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile @Nullable Timers started;
    private volatile @Nullable NoResponseException withheld;

    private record Timers(ScheduledFuture<?> response, ScheduledFuture<?> slot) {
        void cancel() {
            response.cancel(false);
            slot.cancel(false);
        }
    }

    /** @param release releases the slot of the call; called once */
    ServedCall(StreamObserver<PeerResponse> observer, int maxBytes, Runnable release) {
        this.observer = observer;
        this.maxBytes = maxBytes;
        this.release = release;
    }

    /**
     * Starts the timeout. It answers with an unknown outcome, not a rejection, since the handler may have done its
     * work.
     */
    void startTimeout(ScheduledExecutorService timers, int timeoutMs) {
        ScheduledFuture<?> response = timers.schedule(
                () -> respond(PeerResponse.newBuilder().setUnknown("the call timed out")),
                timeoutMs,
                TimeUnit.MILLISECONDS);
        ScheduledFuture<?> slot = timers.schedule(this::release, MAX_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        Timers running = new Timers(response, slot);
        started = running;
        if (released.get()) {
            running.cancel();
        }
    }

    void succeed(byte[] bytes) {
        release();
        if (bytes.length > maxBytes) {
            // the caller would reset the stream, although the work is done
            respond(PeerResponse.newBuilder()
                    .setUnknown("the response has " + bytes.length + " bytes, more than " + maxBytes));
        } else {
            respond(PeerResponse.newBuilder().setBody(UnsafeByteOperations.unsafeWrap(bytes)));
        }
    }

    void reject(String why) {
        release();
        respond(PeerResponse.newBuilder().setRejected(why));
    }

    /** Releases the slot; the caller gets no response until the fault ends or the call times out. */
    void withholdResponse(NoResponseException silence) {
        withheld = silence;
        if (released.compareAndSet(false, true)) {
            release.run();
            Timers running = started;
            if (running != null) {
                running.slot().cancel(false);
            }
        }
        var _ = silence.end()
                .whenComplete((_, _) -> respond(PeerResponse.newBuilder().setUnknown("the connection broke")));
    }

    private void release() {
        if (released.compareAndSet(false, true)) {
            release.run();
            Timers running = started;
            if (running != null) {
                running.cancel();
            }
        }
    }

    private void respond(PeerResponse.Builder answer) {
        if (answered.compareAndSet(false, true)) {
            send(observer, answer);
            NoResponseException silence = withheld;
            if (silence != null) {
                silence.end().complete(null);
            }
        }
    }

    static void send(StreamObserver<PeerResponse> observer, PeerResponse.Builder answer) {
        try {
            observer.onNext(answer.build());
            observer.onCompleted();
        } catch (RuntimeException e) {
            // the caller is gone or has timed out
            LOGGER.log(System.Logger.Level.DEBUG, "a response could not be sent", e);
        }
    }
}
