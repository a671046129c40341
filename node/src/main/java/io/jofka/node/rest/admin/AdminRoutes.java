package io.jofka.node.rest.admin;

import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.rest.AccessFilter;
import io.jofka.node.rest.AuthenticationFilter;
import io.jofka.node.rest.BrowserGuard;
import io.jofka.node.rest.FaultHandlers;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.RequestFilter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.RestConfig;
import io.jofka.node.rest.SessionCookies;
import io.jofka.node.rest.TrustedProxies;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.Sessions;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.json.bind.Jsonb;
import java.util.List;

/**
 * Registers the filters and fault handlers of the whole listener and all administrative addresses with a routing,
 * either of the MP server or of a plain web server. The caller must register the data path services first.
 */
public final class AdminRoutes {
    private final AdminServices services;
    private final RestConfig config;
    private final RequestIds requestIds;
    private final List<HealthService.Check> checks;
    private final PrometheusMeterRegistry metrics;
    private final AccessControl access;

    public AdminRoutes(
            AdminServices services,
            RestConfig config,
            RequestIds requestIds,
            List<HealthService.Check> checks,
            PrometheusMeterRegistry metrics,
            AccessControl access) {
        this.services = services;
        this.config = config;
        this.requestIds = requestIds;
        this.checks = List.copyOf(checks);
        this.metrics = metrics;
        this.access = access;
    }

    /**
     * Does not initialize the administrative resources; the first request for them does.
     *
     * @return initializes them, and throws the error that prevents it
     */
    public Runnable register(HttpRouting.Builder routing) {
        routing.addFilter(new RequestFilter(requestIds, services.problems()))
                .addFilter(new BrowserGuard(config.allowedHosts(), config.allowedOrigins(), services.problems()));
        if (!config.trustedProxies().isEmpty()) {
            routing.addFilter(new TrustedProxies(config.trustedProxies(), services.problems()));
        }
        OpenApiContract contract = new OpenApiContract();
        Sessions sessions = services.metadata().access().sessions();
        SessionCookies cookies = new SessionCookies(services.metadata().images());
        routing.addFilter(new AuthenticationFilter(access, sessions, cookies, services.problems()))
                .addFilter(new AccessFilter(access, contract, services.problems()))
                .addFilter(new MetadataIndexFilter(
                        services.metadata().images(), services.problems(), config.metadataWaitMs()));
        new FaultHandlers(services.problems(), requestIds, contract).register(routing);
        Jsonb jsonb = AdminApplication.jsonb();
        BackgroundApplication resources = new BackgroundApplication(() -> AdminApplication.create(
                services, contract, requestIds, jsonb, new SessionResource(access.authenticator(), sessions, cookies)));
        ConsoleService console = new ConsoleService(services.metadata().images());
        routing.register(
                        "/",
                        new LandingService(services.node().id(), services.node().version(), console))
                .register("/console", console)
                .register("/health", new HealthService(checks))
                .register("/metrics", new MetricsService(metrics))
                .register("/problems", new ProblemsService(jsonb))
                .register("/openapi/ui", new ApiPageService())
                .register("/openapi", new DocumentService())
                .register("/api/v1", resources);
        return resources::await;
    }
}
