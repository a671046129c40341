package io.jofka.spring;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThan;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Contexts with the starter, without the parts of Spring Boot that change the logging of the whole JVM. */
final class Application {
    private Application() {}

    static AnnotationConfigApplicationContext start(String server, Map<String, String> properties, Class<?>... beans) {
        Map<String, Object> all = new HashMap<>(Map.of("jofka.server", server));
        all.putAll(properties);
        var context = new AnnotationConfigApplicationContext();
        var sources = context.getEnvironment().getPropertySources();
        sources.remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        sources.addFirst(new MapPropertySource("test", all));
        for (Class<?> bean : beans) {
            context.registerBean(bean.getSimpleName(), bean);
        }
        context.register(JofkaAutoConfiguration.class);
        context.refresh();
        return context;
    }

    static Health awaitHealth(ApplicationContext context, Predicate<Health> condition) {
        long start = System.nanoTime();
        while (true) {
            Health health = Objects.requireNonNull(
                    context.getBean(HealthIndicator.class).health());
            if (condition.test(health)) {
                return health;
            }
            assertThat(health.toString(), Duration.ofNanos(System.nanoTime() - start), lessThan(Duration.ofMinutes(2)));
            LockSupport.parkNanos(10_000_000);
        }
    }
}
