package io.jofka.node.server;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.annotation.security.DenyAll;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Test;

class BeansTest {
    @Singleton
    static final class Guarded {
        @DenyAll
        void get() {}
    }

    @Singleton
    static final class Configured {
        void set(@ConfigProperty String value) {}
    }

    @Singleton
    static final class Unqualified implements HealthCheck {
        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.up("check");
        }
    }

    @Test
    void whatWouldBeIgnoredStopsTheStart() {
        Map.of(
                        Guarded.class,
                        "x-right",
                        Configured.class,
                        "inject Settings",
                        Unqualified.class,
                        "@Readiness",
                        String.class,
                        "Singleton")
                .forEach((type, advice) -> assertThat(
                        assertThrows(IllegalArgumentException.class, () -> new Beans(List.of(type), Class::getName))
                                .getMessage(),
                        containsString(advice)));
    }
}
