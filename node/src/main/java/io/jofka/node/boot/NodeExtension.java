package io.jofka.node.boot;

import io.helidon.microprofile.openapi.LazyOpenApi;
import io.helidon.microprofile.server.JaxRsCdiExtension;
import io.helidon.microprofile.server.ServerBuilderAccess;
import io.helidon.microprofile.server.ServerCdiExtension;
import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.server.Beans;
import io.jofka.node.settings.Settings;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * Ties the node to the lifecycle of the MicroProfile container: built before the HTTP server, opened after it is bound.
 * Registers the beans of the features, and makes a bean of each service that they inject.
 */
public class NodeExtension implements Extension {
    /** Delays the initialization of JAX-RS, to leave the CPU to other starting nodes and the first clients. */
    private static final long LATE_INIT_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<Class<?>> beanClasses = Features.beans();
    private final Set<Class<?>> injectedServices = ConcurrentHashMap.newKeySet();
    private @Nullable Settings settings;
    private @Nullable NodeCore core;
    private Runnable lateInit = () -> {};
    private volatile boolean leaving;

    /** The features list their beans, because scanning their jars would slow down every start. */
    void addBeans(@Observes BeforeBeanDiscovery discovery, BeanManager beans) {
        beanClasses.forEach(type -> discovery.addAnnotatedType(beans.createAnnotatedType(type), type.getName()));
    }

    void collectServices(@Observes ProcessInjectionPoint<?, ?> event) {
        if (event.getInjectionPoint().getType() instanceof Class<?> type
                && type.getName().startsWith("io.jofka.")
                && !beanClasses.contains(type)) {
            injectedServices.add(type);
        }
    }

    void addServices(@Observes AfterBeanDiscovery discovery, BeanManager beans) {
        injectedServices.forEach(type -> discovery
                .addBean()
                .id(type.getName())
                .types(type)
                .scope(Singleton.class)
                .createWith(_ -> service(type)));
        // BackgroundApplication serves the resources, so that the start does not wait for Jersey
        beans.getExtension(JaxRsCdiExtension.class).removeResourceClasses();
    }

    private Object service(Class<?> type) {
        Object service = Objects.requireNonNull(core).extensions().injectable().get(type);
        if (service == null) {
            throw new StartFailure(
                    type.getName()
                            + " is injected, but no feature lists it as a bean or passes it to Extensions.provide.",
                    null);
        }
        return service;
    }

    void build(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) @Initialized(ApplicationScoped.class)
                    Object event,
            BeanManager beans) {
        Settings read = SettingsSources.read(ConfigProvider.getConfig());
        JsonLogFormatter.apply(read);
        ShutdownLogging.keep();
        settings = read;
        NodeCore built = NodeFactory.create(read, new ProcessHost());
        core = built;
        ServerCdiExtension server = beans.getExtension(ServerCdiExtension.class);
        server.addFeature(LazyOpenApi.feature());
        built.customise(ServerBuilderAccess.of(server));
        lateInit = built.routes(
                server.serverRoutingBuilder(),
                new Beans(
                        beanClasses, type -> beans.createInstance().select(type).get()));
        // a missing service fails the start instead of the first request
        injectedServices.forEach(this::service);
    }

    void open(
            @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER + 1000) @Initialized(ApplicationScoped.class)
                    Object event,
            BeanManager beans) {
        NodeCore built = core;
        Settings read = settings;
        if (built == null || read == null) {
            throw new IllegalStateException("the container was opened before the node was built");
        }
        int restPort = beans.getExtension(ServerCdiExtension.class).port();
        List<Advertised> listeners = built.open(restPort);
        long tookMs = System.currentTimeMillis()
                - ManagementFactory.getRuntimeMXBean().getStartTime();
        System.out.println(ReadyLine.of(built.scheme(), NodeConfigFactory.ownHost(read), listeners, tookMs / 1000.0));
        System.out.flush();
        Thread.ofPlatform().name("jofka-late-init").daemon().start(() -> initializeLate(built));
        if (read.flag("jofka.boot.train")) {
            Thread.ofPlatform()
                    .name("jofka-train")
                    .start(built.training(restPort, listeners.get(1).openPort()));
        }
    }

    private void initializeLate(NodeCore built) {
        LockSupport.parkNanos(LATE_INIT_DELAY_NANOS);
        try {
            if (!leaving) {
                lateInit.run();
            }
        } catch (CompletionException e) {
            if (!leaving) {
                built.fatal("the administrative resources cannot be initialized", e);
            }
        }
    }

    /** Runs before the web server stops, which has {@code PLATFORM_BEFORE}. */
    void leave(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) @BeforeDestroyed(ApplicationScoped.class)
                    Object event) {
        leaving = true;
        NodeCore built = core;
        if (built != null) {
            built.leave(true);
        }
    }

    void close(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
        NodeCore built = core;
        if (built != null) {
            built.close();
        }
    }
}
