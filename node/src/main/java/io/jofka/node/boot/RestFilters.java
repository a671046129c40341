package io.jofka.node.boot;

import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.common.NodeContext;
import io.jofka.node.rest.CorsFilter;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.ShutdownFilter;
import io.jofka.node.rest.StartingFilter;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.settings.Settings;

/** What every HTTP request passes before its route, and what answers it if it is rejected there. */
record RestFilters(
        ConnectionGuard connections,
        CorsFilter cors,
        ShutdownFilter writes,
        ProblemWriter problems,
        RequestIds requestIds) {
    static RestFilters of(Settings settings, NodeContext node) {
        RequestIds requestIds = new RequestIds(node.random());
        ProblemWriter problems = new ProblemWriter(node.nodeId(), requestIds);
        return new RestFilters(
                new ConnectionGuard(NodeConfigFactory.transport(settings), node.clock(), node.memory()),
                new CorsFilter(NodeConfigFactory.allowedOrigins(settings)),
                new ShutdownFilter(problems, node.clock()),
                problems,
                requestIds);
    }

    TransportFaults faults() {
        return new TransportFaults(problems, requestIds, cors);
    }

    void addTo(HttpRouting.Builder routing, NodeHealth health) {
        routing.addFilter(connections);
        routing.addFilter(cors);
        routing.addFilter(writes);
        routing.addFilter(new StartingFilter(health.started(), problems));
    }
}
