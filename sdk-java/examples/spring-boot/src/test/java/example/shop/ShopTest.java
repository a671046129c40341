package example.shop;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import io.jofka.spring.test.EmbeddedJofka;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpStatus;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@EmbeddedJofka(topics = {"${shop.topic}", "${shop.dead-letter-topic}"})
class ShopTest {
    @MockitoSpyBean
    Payments payments;

    @Test
    void anOrderIsStoredAndBilled(@LocalServerPort int port) throws Exception {
        Order order = new Order(17, "ada", "tea");
        var response = shop(port).post().uri("/orders").body(order).retrieve().toBodilessEntity();

        assertThat(response.getStatusCode(), is(HttpStatus.ACCEPTED));
        verify(payments, timeout(60_000)).charge(order);
    }

    @Test
    void theListenerHasHealthAndMetrics(@LocalServerPort int port) {
        String health = shop(port).get().uri("/actuator/health").retrieve().body(String.class);
        String metrics = shop(port).get().uri("/actuator/metrics").retrieve().body(String.class);

        assertThat(health, containsString("\"jofka\":{\"status\":\"UP\"}"));
        assertThat(metrics, containsString("\"jofka."));
    }

    private static RestClient shop(int port) {
        return RestClient.create("http://127.0.0.1:" + port);
    }
}
