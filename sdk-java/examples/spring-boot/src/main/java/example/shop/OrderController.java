package example.shop;

import io.jofka.sdk.Producer;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
    private final Producer<String, Order> orders;
    private final ShopProperties shop;

    OrderController(Producer<String, Order> orders, ShopProperties shop) {
        this.orders = orders;
        this.shop = shop;
    }

    /** Responds with 202 once the order is stored, and with an error if it may not be. */
    @PostMapping("/orders")
    CompletableFuture<ResponseEntity<Void>> order(@RequestBody Order order) {
        return orders.send(shop.topic(), order.customer(), order)
                .thenApply(stored -> ResponseEntity.accepted().build());
    }
}
