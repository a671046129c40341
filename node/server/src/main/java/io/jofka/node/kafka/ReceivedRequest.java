package io.jofka.node.kafka;

import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.ChangeAuthor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/**
 * A decoded request on its way to its handler, which turns denials and bugs into error responses. It owns the frame until
 * its response is {@linkplain #submit submitted} or it is closed. Used by the connection's current reader.
 */
final class ReceivedRequest implements AutoCloseable {
    /** Larger requests keep an event loop from its other connections for too long. */
    static final int MAX_QUICK_BYTES = 64 << 10;

    private final Frame frame;
    private final ListenerContext shared;
    private final ServedApi<?> api;
    private final ServedApi.Decoded<?> decoded;
    private final RequestContext call;
    private final PendingResponse response;
    private boolean ownsFrame = true;

    private ReceivedRequest(Frame frame, ClientConnection client, ListenerContext shared, boolean pipelined) {
        this.frame = frame;
        this.shared = shared;
        ByteBuffer bytes = frame.body();
        short version = bytes.getShort(2);
        this.api = findApi(shared.apis(), bytes.getShort(0), version);
        client.sasl().admit(api.key());
        ListenerMetrics.ApiMeter meter = shared.metrics().of(api);
        meter.received(bytes.remaining());
        ByteBufferAccessor in = new ByteBufferAccessor(bytes);
        RequestHeaderData header = header(in, api, version);
        this.decoded = body(in, api, version, shared.limits().maxControlFrameBytes());
        short responseVersion = api.responseVersion(version);
        this.response = new PendingResponse(
                frame,
                shared.metrics(),
                meter,
                responseVersion,
                api.key().responseHeaderVersion(responseVersion),
                header.correlationId(),
                shared.clock().nanos());
        String clientId = header.clientId();
        this.call = new RequestContext(api.key(), version, clientId == null ? "" : clientId, client, pipelined);
    }

    /**
     * @param pipelined see {@link RequestContext}
     * @throws ProtocolViolation if the request is invalid; the frame is then released
     */
    static ReceivedRequest decode(Frame frame, ClientConnection client, ListenerContext shared, boolean pipelined) {
        try {
            return new ReceivedRequest(frame, client, shared, pipelined);
        } catch (RuntimeException invalid) {
            frame.release();
            throw invalid;
        }
    }

    private static ServedApi<?> findApi(ApiTable apis, short key, short version) {
        ServedApi<?> api = apis.find(key);
        if (api == null) {
            throw new ProtocolViolation("api key " + key + " is not supported");
        }
        if (!api.acceptsVersion(version)) {
            throw new ProtocolViolation("version " + version + " of " + api.key().name + " is not supported");
        }
        return api;
    }

    private static RequestHeaderData header(ByteBufferAccessor in, ServedApi<?> api, short version) {
        try {
            return new RequestHeaderData(in, api.key().requestHeaderVersion(version));
        } catch (RuntimeException e) {
            throw new ProtocolViolation("header of " + api.key().name + " cannot be read: " + e.getMessage());
        }
    }

    private static ServedApi.Decoded<?> body(ByteBufferAccessor in, ServedApi<?> api, short version, int limit) {
        try {
            if (in.remaining() > limit && ProduceRequestScan.otherBytes(in.buffer(), version) > limit) {
                throw new ProtocolViolation("a produce request has more than " + limit + " bytes that are not records");
            }
            return api.decode(in, version);
        } catch (RuntimeException e) {
            throw new ProtocolViolation(api.key().name + " version " + version + " cannot be read: " + e.getMessage());
        }
    }

    /** Whether an event loop may {@link #handle} it. */
    boolean isQuick() {
        return frame.body().limit() <= MAX_QUICK_BYTES && decoded.isQuick(call);
    }

    /** If the reply is {@link HandlerReply.Blocked}, the connection's thread must {@link #resume} it. */
    HandlerReply handle() {
        call.client().throttle().begin(call.clientId(), call.client().sasl().login() != null);
        return run(() -> decoded.response(call));
    }

    HandlerReply resume(HandlerReply.Blocked blocked) {
        return run(blocked.rest());
    }

    /** Counts the request for the client's quotas, and queues its response. */
    void submit(ResponseWriter outbox, HandlerReply reply) throws IOException {
        HandlerReply throttled =
                call.client().throttle().end(api.key(), frame.body().limit(), reply);
        ownsFrame = false;
        outbox.submit(response, throttled);
    }

    private HandlerReply run(Supplier<HandlerReply> handler) {
        try {
            if (api.rights().isOfClusterOnly()) {
                call.require(ResourceType.CLUSTER, Resource.CLUSTER.name());
            }
            Errors exceeded = call.client().throttle().admit(api.key(), call.version());
            return exceeded == Errors.NONE ? runWithAuthor(handler) : failed(exceeded.exception());
        } catch (AccessDenied denied) {
            return failed(denied.error().exception());
        } catch (RuntimeException e) {
            shared.metrics().bug();
            shared.log().bug(call.client().address(), api.key().name + " version " + call.version() + " failed", e);
            return failed(new UnknownServerException("the request failed unexpectedly"));
        }
    }

    /** Names the client in the audit log, except for Produce and Fetch, which do not change the metadata. */
    private HandlerReply runWithAuthor(Supplier<HandlerReply> handler) {
        return api.key() == ApiKeys.PRODUCE || api.key() == ApiKeys.FETCH
                ? handler.get()
                : new ChangeAuthor(call.client().sasl().caller(), "kafka").call(handler);
    }

    private HandlerReply failed(ApiException cause) {
        ApiMessage error = errorResponse(cause);
        if (error == null) {
            call.client().disconnect("a request without a response failed: " + cause.getMessage());
            return HandlerReply.NONE;
        }
        return new HandlerReply.Now(error);
    }

    /** Null if the request expects no response. */
    private @Nullable ApiMessage errorResponse(ApiException cause) {
        short version = call.version();
        ByteBufferAccessor in = new ByteBufferAccessor(frame.body().duplicate().position(0));
        var _ = new RequestHeaderData(in, api.key().requestHeaderVersion(version));
        try {
            AbstractResponse error =
                    AbstractRequest.parseRequest(api.key(), version, in).request.getErrorResponse(0, cause);
            return error == null ? null : error.data();
        } catch (IllegalArgumentException | InvalidRequestException e) {
            throw new ProtocolViolation(api.key().name + " version " + version + " is invalid: " + e.getMessage());
        }
    }

    /** Releases the frame, unless the response was submitted. */
    @Override
    public void close() {
        if (ownsFrame) {
            ownsFrame = false;
            frame.release();
        }
    }
}
