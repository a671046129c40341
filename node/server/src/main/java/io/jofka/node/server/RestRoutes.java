package io.jofka.node.server;

import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.rest.AccessFilter;
import io.jofka.node.rest.AuthenticationFilter;
import io.jofka.node.rest.BrowserGuard;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.ConditionFilter;
import io.jofka.node.rest.FaultHandlers;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.NodeIdentityFilter;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestFilter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.RestConfig;
import io.jofka.node.rest.SessionCookies;
import io.jofka.node.rest.TrustedProxies;
import io.jofka.node.rest.data.DataService;
import io.jofka.node.rest.pages.ApiPageService;
import io.jofka.node.rest.pages.ConsoleService;
import io.jofka.node.rest.pages.DocumentService;
import io.jofka.node.rest.pages.LandingService;
import io.jofka.node.rest.pages.ManualService;
import io.jofka.node.rest.pages.MetricsService;
import io.jofka.node.rest.pages.ProblemsService;
import io.jofka.node.rest.resource.BackgroundApplication;
import io.jofka.node.rest.resource.FaultMapper;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Sessions;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.json.bind.Jsonb;
import jakarta.ws.rs.Path;

/**
 * Registers the filters, fault handlers and pages of the listener, and the routes of all features, with a routing: either
 * of the MP server or of a plain web server.
 */
public final class RestRoutes {
    private final Platform platform;
    private final ProblemWriter problems;
    private final RestConfig config;
    private final RequestIds requestIds;
    private final PrometheusMeterRegistry metrics;

    public RestRoutes(
            Platform platform,
            RestConfig config,
            ProblemWriter problems,
            RequestIds requestIds,
            PrometheusMeterRegistry metrics) {
        this.platform = platform;
        this.problems = problems;
        this.config = config;
        this.requestIds = requestIds;
        this.metrics = metrics;
    }

    /**
     * Does not initialize the administrative resources; the first request for them does.
     *
     * @return initializes them, and throws the error that prevents it
     */
    public Runnable register(HttpRouting.Builder routing, Extensions features, Beans beans) {
        DataService data = new DataService(platform.data(), features.routes());
        routing.register("/api/v1", data);
        CompatibleApi.PROXY_V2.roots().forEach(root -> routing.register(root, data));
        CompatibleApi.PROXY_V3.roots().forEach(root -> routing.register(root, data));
        features.services().forEach(routing::register);
        routing.addFilter(new NodeIdentityFilter(platform.images(), platform.nodeId()))
                .addFilter(new RequestFilter(requestIds, problems))
                .addFilter(new BrowserGuard(config.allowedHosts(), config.allowedOrigins(), problems));
        if (!config.trustedProxies().isEmpty()) {
            routing.addFilter(new TrustedProxies(config.trustedProxies(), problems));
        }
        Sessions sessions = platform.security().sessions();
        AccessControl access = platform.security().control();
        SessionCookies cookies = new SessionCookies(platform.images());
        routing.addFilter(new AuthenticationFilter(access, sessions, cookies, problems))
                .addFilter(new AccessFilter(access, problems))
                .addFilter(new ConditionFilter(problems))
                .addFilter(new MetadataIndexFilter(platform.images(), problems, config.metadataWaitMs()));
        new FaultHandlers(problems, requestIds).register(routing);
        Jsonb jsonb = RestApplication.jsonb();
        features.provide(Authenticator.class, access.authenticator())
                .provide(Sessions.class, sessions)
                .provide(SessionCookies.class, cookies);
        BackgroundApplication resources = new BackgroundApplication(() ->
                RestApplication.create(beans.annotatedWith(Path.class), new FaultMapper(problems, requestIds), jsonb));
        ConsoleService console = new ConsoleService(platform.images());
        routing.register("/", new LandingService(platform.nodeId(), platform.version(), console))
                .register("/console", console)
                .register("/docs", new ManualService())
                .register("/metrics", new MetricsService(metrics))
                .register("/problems", new ProblemsService(jsonb))
                .register("/openapi/ui", new ApiPageService())
                .get("/openapi", DocumentService::requireKnownFormat)
                .register("/api/v1", resources);
        return resources::await;
    }
}
