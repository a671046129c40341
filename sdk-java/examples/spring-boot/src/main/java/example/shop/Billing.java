package example.shop;

import io.jofka.spring.JofkaListener;
import java.io.IOException;
import org.springframework.stereotype.Component;

@Component
class Billing {
    private final Payments payments;

    Billing(Payments payments) {
        this.payments = payments;
    }

    @JofkaListener(
            group = "billing",
            topics = "${shop.topic}",
            concurrency = "4",
            maxAttempts = "10",
            deadLetterTopic = "${shop.dead-letter-topic}")
    void bill(Order order) throws IOException, InterruptedException {
        payments.charge(order);
    }
}
