package example.shop;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The client of a payment service. */
@Component
class Payments {
    private static final Logger LOG = System.getLogger(Payments.class.getName());

    private final HttpClient http = HttpClient.newHttpClient();
    private final Optional<URI> service;

    Payments(ShopProperties shop) {
        this.service = Optional.ofNullable(shop.paymentUrl());
    }

    /** An order can arrive again after a crash, so the service gets its id as a key against duplicates. */
    void charge(Order order) throws IOException, InterruptedException {
        if (service.isPresent()) {
            HttpRequest request = HttpRequest.newBuilder(service.get())
                    .header("Idempotency-Key", Long.toString(order.id()))
                    .timeout(Duration.ofMinutes(1))
                    .POST(BodyPublishers.ofString(order.customer() + ": " + order.item()))
                    .build();
            int status = http.send(request, BodyHandlers.discarding()).statusCode();
            if (status / 100 != 2) {
                throw new IOException("The payment service has responded with " + status + ".");
            }
        }
        LOG.log(Level.INFO, "Billed {0}", order);
    }
}
