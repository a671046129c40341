package io.jofka.node.server;

import com.google.common.base.Suppliers;
import io.helidon.health.HealthCheckType;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.observe.ObserveFeature;
import io.helidon.webserver.observe.health.HealthObserver;
import io.helidon.webserver.observe.health.HealthObserverConfig;
import io.jofka.node.rest.pages.DocumentService;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;
import org.glassfish.hk2.api.ServiceLocator;
import org.glassfish.hk2.api.ServiceLocatorFactory;
import org.glassfish.hk2.utilities.ServiceLocatorUtilities;

/**
 * Does the work of the MicroProfile container for an embedded node. Helidon allows one container in a class loader, but a test
 * may start many nodes. HK2, which Jersey brings, injects the same beans. Thread-safe.
 */
public final class EmbeddedContainer {
    private final Beans beans;

    public EmbeddedContainer(List<Class<?>> classes, Extensions extensions) {
        // services are still being provided until the first bean is needed
        Supplier<ServiceLocator> locator = Suppliers.memoize(() -> locator(classes, extensions));
        this.beans = new Beans(classes, type -> locator.get().getService(type));
    }

    private static ServiceLocator locator(List<Class<?>> classes, Extensions extensions) {
        ServiceLocator locator = ServiceLocatorFactory.getInstance().create(null);
        extensions
                .injectable()
                .forEach((type, service) -> ServiceLocatorUtilities.addOneConstant(locator, service, null, type));
        ServiceLocatorUtilities.addClasses(locator, classes.toArray(Class<?>[]::new));
        return locator;
    }

    public Beans beans() {
        return beans;
    }

    /** Serves {@code /health} and {@code /openapi}. Call it after {@link RestRoutes#register}. */
    public void addEndpoints(WebServerConfig.Builder server, HttpRouting.Builder routing) {
        HealthObserverConfig.Builder health =
                HealthObserver.builder().endpoint("/health").details(true).useSystemServices(false);
        beans.annotatedWith(Liveness.class).forEach(bean -> add(health, (HealthCheck) bean, HealthCheckType.LIVENESS));
        beans.annotatedWith(Readiness.class)
                .forEach(bean -> add(health, (HealthCheck) bean, HealthCheckType.READINESS));
        beans.annotatedWith(Startup.class).forEach(bean -> add(health, (HealthCheck) bean, HealthCheckType.STARTUP));
        server.featuresDiscoverServices(false).addFeature(ObserveFeature.just(health.build()));
        routing.register("/openapi", new DocumentService());
    }

    private static void add(HealthObserverConfig.Builder health, HealthCheck check, HealthCheckType type) {
        health.addCheck(() -> convert(check.call()), type, check.call().getName());
    }

    private static io.helidon.health.HealthCheckResponse convert(HealthCheckResponse response) {
        var converted = io.helidon.health.HealthCheckResponse.builder()
                .status(response.getStatus() == HealthCheckResponse.Status.UP);
        response.getData().ifPresent(data -> data.forEach(converted::detail));
        return converted.build();
    }
}
