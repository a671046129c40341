package io.jofka.spring;

import java.util.Map;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Is down while a listener or a worker cannot work, with the reasons as details. It sends no request. */
record JofkaHealthIndicator(JofkaHandlers handlers) implements HealthIndicator {
    @Override
    public Health health() {
        Map<String, String> problems = handlers.problems();
        if (!handlers.isRunning()) {
            return Health.unknown()
                    .withDetail("reason", "The listeners and workers are not started.")
                    .build();
        }
        return (problems.isEmpty() ? Health.up() : Health.down())
                .withDetails(problems)
                .build();
    }
}
