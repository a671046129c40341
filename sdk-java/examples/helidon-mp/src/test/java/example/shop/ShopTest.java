package example.shop;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.helidon.config.mp.MpConfigSources;
import io.helidon.microprofile.testing.AddBean;
import io.helidon.microprofile.testing.AddConfigSource;
import io.helidon.microprofile.testing.junit5.HelidonTest;
import io.jofka.testing.JofkaExtension;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.WebTarget;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@HelidonTest
@AddBean(ShopTest.RecordedPayments.class)
class ShopTest {
    @RegisterExtension
    static final JofkaExtension jofka = JofkaExtension.create();

    private static final CompletableFuture<Order> charged = new CompletableFuture<>();

    @Alternative
    @Priority(1)
    static class RecordedPayments extends Payments {
        RecordedPayments() {
            super(Optional.empty());
        }

        @Override
        void charge(Order order) {
            charged.complete(order);
        }
    }

    @AddConfigSource
    static ConfigSource connect() {
        jofka.client().admin().topics().create("orders", 3);
        jofka.client().admin().topics().create("orders-dead", 1);
        return MpConfigSources.create(
                Map.of("shop.jofka-server", jofka.restUri().toString(), "config_ordinal", "1000"));
    }

    @Test
    void anOrderIsStoredAndBilled(WebTarget shop) throws Exception {
        Order order = new Order(17, "ada", "tea");
        try (Response response = shop.path("orders").request().post(Entity.json(order))) {
            assertThat(response.getStatus(), is(202));
        }

        assertThat(jofka.client().latest("orders", "ada").orElseThrow().value(), containsString("\"item\":\"tea\""));
        assertThat(charged.get(60, TimeUnit.SECONDS), is(order));
    }

    @Test
    void theListenerIsPartOfTheHealthCheck(WebTarget shop) {
        String health = shop.path("health/ready").request().get(String.class);

        assertThat(health, containsString("{\"name\":\"listener\",\"status\":\"UP\""));
    }
}
