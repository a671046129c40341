package io.jofka.node.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import io.jofka.node.peer.proto.PeerRequest;
import io.jofka.node.peer.proto.PeerResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The serving side: checks the sender and the recipient, and passes the request to the handler of its type. Every call
 * is ended, whatever the handler does, since a server may leave a call open forever after an exception. Thread-safe
 * once handlers are registered.
 */
final class PeerCalls {
    private static final String SERVICE = "jofka.peer.Peer";

    /** Reserved for everything in a message except the body: names of at most 64 characters and a few numbers. */
    private static final int ENVELOPE_BYTES = 4_096;

    static final MethodDescriptor<PeerRequest, PeerResponse> CALL =
            MethodDescriptor.<PeerRequest, PeerResponse>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Call"))
                    .setRequestMarshaller(ProtoUtils.marshaller(PeerRequest.getDefaultInstance()))
                    .setResponseMarshaller(new ResponseMarshaller())
                    .build();

    /** Many calls, one after another; only on the bulk port. */
    static final MethodDescriptor<PeerRequest, PeerResponse> STREAM = CALL.toBuilder()
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Calls"))
            .build();

    private final PeerConfig config;
    private final Map<String, Served> handlers = new ConcurrentHashMap<>();
    private final ServingLimits controlLimits;
    private final ServingLimits bulkLimits;
    /** Calls that wait for a long time need many slots and must not take those of others. */
    private final ServingLimits waitingLimits;

    private final ScheduledExecutorService timers;
    /** The threads that serve a control call, or did so when this was closed. */
    private final Set<Thread> controlThreads = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    private record Served(Network.Call call, Network.Handler handler) {}

    PeerCalls(PeerConfig config, ScheduledExecutorService timers, MemoryBudget.Account memory) {
        this.config = config;
        this.timers = timers;
        this.controlLimits = new ServingLimits(config.maxServing(), config.maxServingBytes(), memory);
        this.bulkLimits = new ServingLimits(config.maxServing(), config.maxServingBytes(), memory);
        this.waitingLimits = new ServingLimits(config.maxPendingCalls(), config.maxServingBytes(), memory);
    }

    void register(Network.Call call, Network.Handler handler) {
        if (handlers.putIfAbsent(call.name(), new Served(call, handler)) != null) {
            throw new IllegalStateException("calls of type " + call + " already have a handler");
        }
    }

    void close() {
        closed = true;
    }

    /**
     * Call after the web server has stopped. It interrupts each thread only once, and that of an unanswered call may go on
     * to wait for more data forever.
     */
    void endControlThreads(Duration longest) {
        long deadline = System.nanoTime() + longest.toNanos();
        try {
            for (Thread thread : controlThreads) {
                do {
                    thread.interrupt();
                } while (!thread.join(Duration.ofMillis(10)) && System.nanoTime() - deadline < 0);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    ServerServiceDefinition controlService() {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(CALL, ServerCalls.asyncUnaryCall((request, caller) -> {
                    controlThreads.add(Thread.currentThread());
                    DeferredResponse response = new DeferredResponse();
                    serve(false, request, response);
                    response.sendTo(caller);
                    if (!closed) {
                        controlThreads.remove(Thread.currentThread());
                    }
                }))
                .build();
    }

    ServerServiceDefinition bulkService() {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(
                        STREAM,
                        (call, _) -> new ServedStream(call, (request, observer) -> serve(true, request, observer)))
                .build();
    }

    private void serve(boolean bulk, PeerRequest request, StreamObserver<PeerResponse> observer) {
        try {
            check(bulk, request, observer);
        } catch (RuntimeException e) {
            reject(observer, String.valueOf(e.getMessage()));
        }
    }

    private void check(boolean bulk, PeerRequest request, StreamObserver<PeerResponse> observer) {
        Served served = handlers.get(request.getCall());
        if (closed) {
            reject(observer, "the node is shutting down");
        } else if (!request.getCluster().equals(config.clusterId())) {
            reject(observer, "this node belongs to cluster " + config.clusterId() + ", not to " + request.getCluster());
        } else if (request.getTo() != config.nodeId()) {
            reject(observer, "this is node " + config.nodeId() + ", not node " + request.getTo());
        } else if (served == null || isBulk(served.call()) != bulk) {
            reject(observer, "this node does not serve calls of type '" + request.getCall() + "'");
        } else {
            handle(served.call(), served.handler(), request, observer);
        }
    }

    private void handle(
            Network.Call call, Network.Handler handler, PeerRequest request, StreamObserver<PeerResponse> observer) {
        boolean bulk = isBulk(call);
        ServingLimits limits = switch (call.lane()) {
            case CONTROL -> controlLimits;
            case WAITING -> waitingLimits;
            case BULK -> bulkLimits;
        };
        int sizeBytes = request.getBody().size();
        int from = request.getFrom();
        Optional<String> full = limits.enter(from, call, sizeBytes);
        if (full.isPresent()) {
            reject(observer, full.get());
            return;
        }
        ServedCall serving = new ServedCall(observer, maxBodyBytes(call), () -> limits.leave(from, call, sizeBytes));
        try {
            if (!bulk) {
                int timeoutMs = request.getTimeoutMs() == 0 ? ServedCall.MAX_TIMEOUT_MS : request.getTimeoutMs();
                serving.startTimeout(timers, Math.clamp(timeoutMs, 1, ServedCall.MAX_TIMEOUT_MS));
            }
            CompletableFuture<byte[]> handled =
                    handler.handle(from, request.getBody().toByteArray());
            if (bulk && !handled.isDone()) {
                // the calling node has its own timeout, and resets the stream
                serving.startTimeout(timers, ServedCall.MAX_TIMEOUT_MS);
            }
            var _ = handled.whenComplete((bytes, failure) -> {
                if (failure == null) {
                    serving.succeed(bytes);
                } else if (failure instanceof NoResponseException silence) {
                    serving.withholdResponse(silence);
                } else {
                    serving.reject(String.valueOf(failure.getMessage()));
                }
            });
        } catch (RuntimeException e) {
            serving.reject(String.valueOf(e.getMessage()));
        }
    }

    private static void reject(StreamObserver<PeerResponse> observer, String why) {
        ServedCall.send(observer, PeerResponse.newBuilder().setRejected(why));
    }

    /** Maximum body size of a call of this type. */
    int maxBodyBytes(Network.Call call) {
        return (isBulk(call) ? config.maxBulkBytes() : config.maxControlBytes()) - ENVELOPE_BYTES;
    }

    PeerRequest request(int to, Network.Call call, byte[] body, int timeoutMs) {
        ByteString bytes = UnsafeByteOperations.unsafeWrap(body);
        return PeerRequest.newBuilder()
                .setCluster(config.clusterId())
                .setFrom(config.nodeId())
                .setTo(to)
                .setCall(call.name())
                .setBody(bytes)
                .setTimeoutMs(timeoutMs)
                .build();
    }

    private static boolean isBulk(Network.Call call) {
        return call.lane() == Network.Lane.BULK;
    }
}
