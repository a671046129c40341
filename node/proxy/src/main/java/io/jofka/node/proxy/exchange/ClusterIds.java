package io.jofka.node.proxy.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;

/** The cluster in the addresses of v3. */
public final class ClusterIds {
    private ClusterIds() {}

    /** Returns the id of this cluster. Throws a problem if the request is meant for another one. */
    public static String require(ProxyCall call, MetadataImages images) {
        String id = call.address().get("cluster");
        if (!id.equals(images.current().clusterId())) {
            throw new ProblemException(
                    Fault.NOT_FOUND,
                    "This is not cluster '" + Parameters.abbreviate(id) + "'. GET /v3/clusters returns its id.");
        }
        return id;
    }
}
