package example.shop;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.metrics.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Objects;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.json.JsonMapper;

/** The beans of the SDK. Spring closes each before those that it depends on, so the client is the last. */
@SpringBootApplication
@EnableConfigurationProperties(ShopProperties.class)
public class ShopApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }

    @Bean
    JofkaClient jofka(ShopProperties shop, MeterRegistry meters) {
        return new JofkaClient(ClientConfig.of(shop.jofkaServer()).metrics(new MicrometerMetrics(meters)));
    }

    @Bean
    Producer<String, Order> orders(JofkaClient jofka, JsonMapper mapper) {
        return jofka.producer(Serde.text(), Serde.json(mapper, Order.class));
    }

    /** Starts without waiting for a node. Closing it waits for the running handlers, and commits what they have finished. */
    @Bean
    Listener billing(JofkaClient jofka, JsonMapper mapper, ShopProperties shop, Payments payments) {
        return jofka.listener("billing", Serde.text(), Serde.json(mapper, Order.class))
                .topics(shop.topic())
                .concurrency(4)
                .maxAttempts(10)
                .backoff(Duration.ofSeconds(1), Duration.ofMinutes(1))
                .deadLetterTopic(shop.deadLetterTopic())
                .start(record -> payments.charge(Objects.requireNonNull(record.value())));
    }

    @Bean
    HealthIndicator listenerHealthIndicator(Listener billing) {
        return () -> (billing.isRunning() ? Health.up() : Health.down()).build();
    }
}
