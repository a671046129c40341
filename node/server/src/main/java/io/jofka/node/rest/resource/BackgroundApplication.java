package io.jofka.node.rest.resource;

import io.helidon.config.Config;
import io.helidon.jersey.webserver.JaxRsService;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.HttpRoute;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.glassfish.jersey.server.ResourceConfig;

/**
 * A JAX-RS application that is initialized after the node has started, or at the first request, since that takes as long
 * as a tenth of the start. Requests wait for it; those of the data path and of Kafka clients do not need it. Thread-safe.
 */
public final class BackgroundApplication implements HttpService {
    private final CompletableFuture<Initialized> application = new CompletableFuture<>();

    private record Initialized(JaxRsService service, Handler handler) {}

    private final AtomicBoolean started = new AtomicBoolean();
    private final Supplier<ResourceConfig> resources;

    public BackgroundApplication(Supplier<ResourceConfig> resources) {
        this.resources = resources;
    }

    @Override
    public void routing(HttpRules rules) {
        rules.any((request, response) -> initialized().handler().handle(request, response));
    }

    @Override
    public void afterStop() {
        if (started.get()) {
            application.join().service().afterStop();
        }
    }

    /** Waits until requests can be served, or throws the error that prevents it. */
    public void await() {
        initialized();
    }

    private Initialized initialized() {
        if (started.compareAndSet(false, true)) {
            Thread.ofPlatform().name("jofka-rest-init").daemon().start(this::initialize);
        }
        return application.join();
    }

    private void initialize() {
        try {
            JaxRsService service = JaxRsService.create(Config.empty(), resources.get());
            service.beforeStart();
            application.complete(new Initialized(service, handler(service)));
        } catch (Throwable failure) {
            application.completeExceptionally(failure);
        }
    }

    private static Handler handler(JaxRsService service) {
        Routes routes = new Routes();
        service.routing(routes);
        return routes.all.getFirst().handler();
    }

    /** Takes the only route of the service. */
    private static final class Routes implements HttpRules {
        final List<HttpRoute> all = new ArrayList<>();

        @Override
        public HttpRules register(HttpService... services) {
            throw new UnsupportedOperationException();
        }

        @Override
        public HttpRules register(String pathPattern, HttpService... services) {
            throw new UnsupportedOperationException();
        }

        @Override
        public HttpRules route(HttpRoute route) {
            all.add(route);
            return this;
        }
    }
}
