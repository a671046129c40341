package io.jofka.node.peer;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.jofka.node.peer.proto.PeerRequest;
import io.jofka.node.peer.proto.PeerResponse;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Streams to the bulk port of a node. Each carries one call after another, so that thousands of calls share the
 * headers, threads and timers of one gRPC call; concurrent calls have a stream each. Cancelling a call resets its
 * stream. Thread-safe. Outcomes are delivered on a thread of the connection, which must not be blocked.
 */
final class CallStreams {
    /** Idle streams to keep. Followers use two; queue workers use one each and release them all at once. */
    private static final int MAX_IDLE = 64;

    private final Channel channel;
    private final ConcurrentLinkedDeque<Stream> idle = new ConcurrentLinkedDeque<>();
    private final AtomicInteger idleCount = new AtomicInteger();

    CallStreams(Channel channel) {
        this.channel = channel;
    }

    /** Compares by identity, because the observer identifies the call that a stream carries. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(@Nullable StreamObserver<PeerResponse> one, StreamObserver<PeerResponse> other) {
        return one == other;
    }

    /**
     * Sends a request; the observer gets {@code onNext} or {@code onError}, but never {@code onCompleted}.
     *
     * @return cancels the call if it still waits
     */
    Runnable call(PeerRequest request, StreamObserver<PeerResponse> observer) {
        for (Stream known = idle.pollFirst(); known != null; known = idle.pollFirst()) {
            idleCount.decrementAndGet();
            if (known.send(request, observer)) {
                return cancel(known, observer);
            }
        }
        Stream stream = new Stream(channel.newCall(PeerCalls.STREAM, CallOptions.DEFAULT.withExecutor(Runnable::run)));
        stream.start();
        if (!stream.send(request, observer)) {
            observer.onError(stream.status().asRuntimeException());
        }
        return cancel(stream, observer);
    }

    private static Runnable cancel(Stream stream, StreamObserver<PeerResponse> observer) {
        return () -> stream.cancel(observer);
    }

    private final class Stream extends ClientCall.Listener<PeerResponse> {
        private final ClientCall<PeerRequest, PeerResponse> call;

        // guarded by this
        private @Nullable StreamObserver<PeerResponse> waiting;
        private @Nullable Status ended;

        Stream(ClientCall<PeerRequest, PeerResponse> call) {
            this.call = call;
        }

        void start() {
            call.start(this, new Metadata());
            // there is at most one response to each request
            call.request(Integer.MAX_VALUE);
        }

        /** Returns false if the stream has ended; nothing was sent then. */
        boolean send(PeerRequest request, StreamObserver<PeerResponse> observer) {
            synchronized (this) {
                if (ended != null) {
                    return false;
                }
                waiting = observer;
            }
            call.sendMessage(request);
            return true;
        }

        synchronized Status status() {
            return ended == null ? Status.UNKNOWN : ended;
        }

        private synchronized @Nullable StreamObserver<PeerResponse> take() {
            StreamObserver<PeerResponse> taken = waiting;
            waiting = null;
            return taken;
        }

        void cancel(StreamObserver<PeerResponse> observer) {
            synchronized (this) {
                if (!isSame(waiting, observer) || ended != null) {
                    return;
                }
                // no other call may use the stream from now on
                ended = Status.CANCELLED;
            }
            call.cancel("the call was abandoned", null);
        }

        @Override
        public void onMessage(PeerResponse response) {
            StreamObserver<PeerResponse> observer = take();
            if (observer != null) {
                if (idleCount.incrementAndGet() <= MAX_IDLE) {
                    idle.addFirst(this);
                } else {
                    idleCount.decrementAndGet();
                    call.halfClose();
                }
                observer.onNext(response);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            StreamObserver<PeerResponse> observer;
            synchronized (this) {
                ended = status;
                observer = take();
            }
            if (idle.remove(this)) {
                idleCount.decrementAndGet();
            }
            if (observer != null) {
                observer.onError(status.asRuntimeException(trailers));
            }
        }
    }
}
