package io.jofka.node.kafka.handler;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKeyCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKeyCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.requests.ApiVersionsRequest;

/**
 * ApiVersions: lists the registered APIs. Produce is listed from version 0, because old librdkafka versions otherwise
 * disable compression (KAFKA-18659). Requests in an unknown version are answered in version 0 with the supported
 * versions of this API (KIP-511). A client that expected a different node is told to bootstrap again (KIP-1242).
 */
final class ApiVersionsHandler {

    private final List<ServedApi<?>> served;
    private final int nodeId;
    private final MetadataImages images;

    ApiVersionsHandler(List<ServedApi<?>> served, int nodeId, MetadataImages images) {
        this.served = List.copyOf(served);
        this.nodeId = nodeId;
        this.images = images;
    }

    /** The body of a request in an unknown version cannot be decoded and is ignored. */
    static ApiVersionsRequestData read(Readable in, short version) {
        return ApiKeys.API_VERSIONS.isVersionSupported(version)
                ? new ApiVersionsRequestData(in, version)
                : new ApiVersionsRequestData();
    }

    HandlerReply handle(ApiVersionsRequestData request, RequestContext call) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        if (!ApiKeys.API_VERSIONS.isVersionSupported(call.version())) {
            response.apiKeys().add(ApiKeys.API_VERSIONS.toApiVersion(false).orElseThrow());
            return new HandlerReply.Now(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        } else if (!new ApiVersionsRequest(request, call.version()).isValid()) {
            return new HandlerReply.Now(response.setErrorCode(Errors.INVALID_REQUEST.code()));
        } else if (call.version() >= 5 && expectsOtherNode(request)) {
            return new HandlerReply.Now(response.setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code()));
        }
        return new HandlerReply.Now(response.setApiKeys(keys())
                .setSupportedFeatures(supported())
                .setFinalizedFeatures(finalized())
                .setFinalizedFeaturesEpoch(Math.max(0, images.current().index())));
    }

    private SupportedFeatureKeyCollection supported() {
        SupportedFeatureKeyCollection features = new SupportedFeatureKeyCollection();
        ProtocolApis.FEATURE_LEVELS.forEach((name, level) -> features.add(
                new SupportedFeatureKey().setName(name).setMinVersion(level).setMaxVersion(level)));
        return features;
    }

    private FinalizedFeatureKeyCollection finalized() {
        FinalizedFeatureKeyCollection features = new FinalizedFeatureKeyCollection();
        ProtocolApis.FEATURE_LEVELS.forEach((name, level) -> features.add(new FinalizedFeatureKey()
                .setName(name)
                .setMinVersionLevel(level)
                .setMaxVersionLevel(level)));
        return features;
    }

    private ApiVersionCollection keys() {
        ApiVersionCollection keys = new ApiVersionCollection(served.size() + 1);
        Stream.concat(served.stream().map(ServedApi::key), Stream.of(ApiKeys.API_VERSIONS))
                .forEach(key -> keys.add(key.toApiVersionForApiResponse(false, ListenerType.BROKER)
                        .orElseThrow()));
        return keys;
    }

    private boolean expectsOtherNode(ApiVersionsRequestData request) {
        String cluster = images.current().clusterId();
        return request.clusterId() != null
                && request.nodeId() >= 0
                && !cluster.isEmpty()
                && !(request.clusterId().equals(cluster) && request.nodeId() == nodeId);
    }
}
