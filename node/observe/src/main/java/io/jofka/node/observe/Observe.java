package io.jofka.node.observe;

import io.jofka.node.applications.ClusterApplications;
import io.jofka.node.applications.StreamsResource;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.demo.DemoResource;
import io.jofka.node.lab.LabResource;
import io.jofka.node.lab.LabService;
import io.jofka.node.live.LivePlane;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Optional;

/**
 * Shows a cluster and tries it out: live events and metrics, stream-processing applications, demo loads and the failure
 * lab. The node creates the first and the last before its platform, since they wrap its services, network and disk.
 */
public final class Observe {
    public static final List<Class<?>> BEANS = List.of(StreamsResource.class, LabResource.class, DemoResource.class);

    private Observe() {}

    /** @param lab present only if the failure lab is enabled */
    public static void serve(
            Platform platform,
            Extensions extensions,
            LivePlane live,
            DemoLoads demo,
            Optional<LabService> lab,
            PrometheusRegistry metrics) {
        ClusterApplications applications = new ClusterApplications(
                platform.nodeId(), platform.clock(), platform.net(), platform::nodeIds, metrics);
        live.endpoints().forEach(extensions::service);
        extensions
                .provide(ClusterApplications.class, applications)
                .provide(DemoLoads.class, demo)
                .provide(LabResource.OptionalLab.class, new LabResource.OptionalLab(lab));
    }
}
