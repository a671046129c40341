package example.shop;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Offers the client and the producer for injection. It owns both, because CDI destroys beans in no defined order. */
@ApplicationScoped
class JofkaBeans {
    private final JofkaClient client;
    private final Producer<String, Order> orders;

    @Inject
    JofkaBeans(@ConfigProperty(name = "shop.jofka-server") String server) {
        this.client = JofkaClient.connect(server);
        this.orders = client.producer(Serde.text(), Serde.json(Order.class));
    }

    @Produces
    JofkaClient client() {
        return client;
    }

    @Produces
    Producer<String, Order> orders() {
        return orders;
    }

    @PreDestroy
    void close() {
        orders.close();
        client.close();
    }
}
