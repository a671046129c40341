package io.jofka.node.counters;

import io.jofka.node.settings.Settings;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** Adds the counters to {@code /health/ready}. */
@Readiness
@Singleton
final class CountersCheck implements HealthCheck {
    private final Counters counters;
    private final long max;

    @Inject
    CountersCheck(Counters counters, Settings settings) {
        this.counters = counters;
        this.max = settings.number("jofka.counters.max");
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("counters")
                .status(counters.isStarted())
                .withData("max", max)
                .build();
    }
}
