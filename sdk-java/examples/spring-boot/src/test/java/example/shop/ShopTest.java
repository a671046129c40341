package example.shop;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.testing.JofkaExtension;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpStatus;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.web.client.RestClient;

/** The application stops after the class, while the node still runs. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
class ShopTest {
    @RegisterExtension
    static final JofkaExtension jofka = JofkaExtension.create();

    private static final CompletableFuture<Order> charged = new CompletableFuture<>();

    @TestBean
    @Nullable
    Payments payments;

    static Payments payments() {
        return new Payments(new ShopProperties("", "", "", null)) {
            @Override
            void charge(Order order) {
                charged.complete(order);
            }
        };
    }

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        jofka.client().admin().topics().create("orders", 3);
        jofka.client().admin().topics().create("orders-dead", 1);
        properties.add("shop.jofka-server", () -> jofka.restUri().toString());
    }

    @Test
    void anOrderIsStoredAndBilled(@LocalServerPort int port) throws Exception {
        Order order = new Order(17, "ada", "tea");
        var response = shop(port).post().uri("/orders").body(order).retrieve().toBodilessEntity();

        assertThat(response.getStatusCode(), is(HttpStatus.ACCEPTED));
        assertThat(jofka.client().latest("orders", "ada").orElseThrow().value(), containsString("\"item\":\"tea\""));
        assertThat(charged.get(60, TimeUnit.SECONDS), is(order));
    }

    @Test
    void theListenerIsPartOfTheHealthCheck(@LocalServerPort int port) {
        String health = shop(port).get().uri("/actuator/health").retrieve().body(String.class);

        assertThat(health, containsString("\"listener\":{\"status\":\"UP\"}"));
    }

    private static RestClient shop(int port) {
        return RestClient.create("http://127.0.0.1:" + port);
    }
}
