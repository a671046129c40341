package example.shop;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import io.jofka.sdk.Producer;
import io.jofka.spring.test.EmbeddedJofka;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** Shares the node with {@link ShopTest}. Spring pauses the context that is not in use, so its listener takes no orders. */
@SpringBootTest
@EmbeddedJofka(topics = {"${shop.topic}", "${shop.dead-letter-topic}"})
class BillingTest {
    @MockitoBean
    Payments payments;

    @Test
    void theOrdersOfAllCustomersAreBilled(@Autowired Producer<String, Order> orders) throws Exception {
        for (int id = 0; id < 20; id++) {
            Order order = new Order(id, "customer-" + id, "milk");
            orders.send("orders", order.customer(), order).join();
        }

        verify(payments, timeout(60_000).times(20)).charge(any());
    }
}
