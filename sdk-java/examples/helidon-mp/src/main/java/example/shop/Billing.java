package example.shop;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Serde;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.jspecify.annotations.Nullable;

/** Runs the listener for as long as the application, and reports its health. */
@ApplicationScoped
@Readiness
class Billing implements HealthCheck {
    private volatile @Nullable Listener listener;

    /** Does not wait for a node. */
    void start(
            @Observes Startup event,
            JofkaClient jofka,
            Payments payments,
            @ConfigProperty(name = "shop.topic") String topic,
            @ConfigProperty(name = "shop.dead-letter-topic") String deadLetterTopic) {
        listener = jofka.listener("billing", Serde.text(), Serde.json(Order.class))
                .topics(topic)
                .concurrency(4)
                .maxAttempts(10)
                .deadLetterTopic(deadLetterTopic)
                .start(record -> payments.charge(Objects.requireNonNull(record.value())));
    }

    /** Waits for the running handlers and commits what they have finished, before any bean is destroyed. */
    void stop(@Observes Shutdown event) {
        Listener started = listener;
        if (started != null) {
            started.close();
        }
    }

    @Override
    public HealthCheckResponse call() {
        Listener started = listener;
        Optional<String> problem = started == null ? Optional.of("It has not started.") : started.problem();
        HealthCheckResponseBuilder response = HealthCheckResponse.named("listener");
        problem.ifPresent(reason -> response.withData("reason", reason));
        return response.status(problem.isEmpty()).build();
    }
}
