package io.jofka.node.boot;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/** Reports the {@link NodeHealth} to MicroProfile Health. */
final class HealthChecks {
    static final List<Class<?>> BEANS =
            List.of(Started.class, Listeners.class, Replicas.class, Quorum.class, Live.class);

    private HealthChecks() {}

    @Startup
    @Singleton
    static final class Started implements HealthCheck {
        private final NodeHealth health;

        @Inject
        Started(NodeHealth health) {
            this.health = health;
        }

        @Override
        public HealthCheckResponse call() {
            var response = HealthCheckResponse.named("started").status(health.isStarted());
            String missing = health.missingControllers();
            return (missing.isEmpty() ? response : response.withData("missingControllers", missing)).build();
        }
    }

    @Readiness
    @Singleton
    static final class Listeners implements HealthCheck {
        private final NodeHealth health;

        @Inject
        Listeners(NodeHealth health) {
            this.health = health;
        }

        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.named("listeners")
                    .status(health.isServing())
                    .build();
        }
    }

    @Readiness
    @Singleton
    static final class Replicas implements HealthCheck {
        private final NodeHealth health;

        @Inject
        Replicas(NodeHealth health) {
            this.health = health;
        }

        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.named("replicas")
                    .status(health.isInSync())
                    .build();
        }
    }

    @Readiness
    @Singleton
    static final class Quorum implements HealthCheck {
        private final NodeHealth health;

        @Inject
        Quorum(NodeHealth health) {
            this.health = health;
        }

        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.named("quorum")
                    .status(health.hasQuorum())
                    .build();
        }
    }

    @Liveness
    @Singleton
    static final class Live implements HealthCheck {
        private final NodeHealth health;

        @Inject
        Live(NodeHealth health) {
            this.health = health;
        }

        @Override
        public HealthCheckResponse call() {
            return HealthCheckResponse.named("node").status(health.isLive()).build();
        }
    }
}
