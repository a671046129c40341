package io.jofka.node.kafka;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * A supported API: how its requests are decoded and which handler answers them. Supports all stable versions of the
 * codec.
 *
 * @param mayWait whether the handler can block its thread for long, so that earlier responses must be sent first
 * @param notes special behavior, for the documentation
 */
public record ServedApi<T extends ApiMessage>(
        ApiKeys key,
        ApiRights rights,
        Decoder<T> decoder,
        Handler<T> handler,
        boolean mayWait,
        String notes,
        Optional<KafkaFeature> feature) {
    /** A feature of Kafka, such as streams.version, that is announced when all nodes support a metadata level. */
    public record KafkaFeature(String name, int level, int metadataLevel) {}

    /** Decodes a request body. */
    @FunctionalInterface
    public interface Decoder<T> {
        T read(Readable in, short version);
    }

    /** Answers requests of one API. Called concurrently; an exception counts as a bug. */
    @FunctionalInterface
    public interface Handler<T> {
        HandlerReply handle(T request, RequestContext call);
    }

    public ServedApi(
            ApiKeys key, ApiRights rights, Decoder<T> decoder, Handler<T> handler, boolean mayWait, String notes) {
        this(key, rights, decoder, handler, mayWait, notes, Optional.empty());
    }

    public ServedApi(ApiKeys key, ApiRights rights, Decoder<T> decoder, Handler<T> handler, String notes) {
        this(key, rights, decoder, handler, false, notes);
    }

    /** The same API, announced only together with a feature. */
    public ServedApi<T> partOf(KafkaFeature needed) {
        return new ServedApi<>(key, rights, decoder, handler, mayWait, notes, Optional.of(needed));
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

    Decoded decode(Readable in, short version) {
        T body = decoder.read(in, version);
        return call -> handler.handle(body, call);
    }

    /** A decoded request that is ready to be answered. */
    @FunctionalInterface
    interface Decoded {
        HandlerReply response(RequestContext call);
    }
}
