package io.jofka.node.kafka;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * A supported API: how its requests are decoded and which handler answers them. Supports all stable versions of the
 * codec.
 *
 * @param notes special behavior, for the documentation
 */
public record ServedApi<T extends ApiMessage>(
        ApiKeys key, ApiRights rights, Decoder<T> decoder, Handler<T> handler, String notes) {

    /** Decodes a request body. */
    @FunctionalInterface
    public interface Decoder<T> {
        T read(Readable in, short version);
    }

    /** Answers requests of one API. Called concurrently; an exception counts as a bug. */
    @FunctionalInterface
    public interface Handler<T> {
        HandlerReply handle(T request, RequestContext call);

        /** Whether an event loop may handle the request: that takes little time, and waits at most for a write to a log. */
        default boolean isQuick(T request, RequestContext call) {
            return false;
        }
    }

    public short oldestVersion() {
        return key.oldestVersion();
    }

    public short newestVersion() {
        return key.latestVersion(false);
    }

    boolean supports(short version) {
        return version >= oldestVersion() && version <= newestVersion();
    }

    /**
     * Whether requests in this version are answered. ApiVersions requests in an unknown version are answered in version
     * 0, so that clients learn the supported versions (KIP-511).
     */
    boolean acceptsVersion(short version) {
        return supports(version) || key == ApiKeys.API_VERSIONS;
    }

    short responseVersion(short version) {
        return supports(version) ? version : 0;
    }

    Decoded<T> decode(Readable in, short version) {
        return new Decoded<>(handler, decoder.read(in, version));
    }

    /** A decoded request that is ready to be answered. */
    record Decoded<T>(Handler<T> handler, T body) {
        HandlerReply response(RequestContext call) {
            return handler.handle(body, call);
        }

        boolean isQuick(RequestContext call) {
            return handler.isQuick(body, call);
        }
    }
}
