package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.metadata.ClusterImage;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.Errors;

/** DescribeCluster (KIP-700, KIP-919): lists the brokers. Controllers have no listener for this protocol. */
record DescribeClusterHandler(MetadataImages images, int nodeId) {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    HandlerReply handle(DescribeClusterRequestData request, RequestContext call) {
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        if (request.endpointType() != BROKERS) {
            Errors error = request.endpointType() == CONTROLLERS
                    ? Errors.MISMATCHED_ENDPOINT_TYPE
                    : Errors.UNSUPPORTED_ENDPOINT_TYPE;
            return new HandlerReply.Now(response.setErrorCode(error.code())
                    .setErrorMessage("this listener supports only endpoint type 1 (brokers)"));
        }
        ClusterImage image = images.current();
        BrokerEndpoints endpoints = new BrokerEndpoints(image, call.client().listener());
        for (BrokerEndpoints.Broker broker : endpoints.all(request.includeFencedBrokers())) {
            response.brokers()
                    .add(new DescribeClusterBroker()
                            .setBrokerId(broker.id())
                            .setHost(broker.host())
                            .setPort(broker.port())
                            .setRack(broker.rack())
                            .setIsFenced(broker.fenced()));
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(call));
        }
        return new HandlerReply.Now(
                response.setClusterId(image.clusterId()).setControllerId(endpoints.controller(nodeId)));
    }
}
