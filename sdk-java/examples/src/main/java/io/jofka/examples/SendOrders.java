package io.jofka.examples;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends 100 orders. Orders of the same customer have the same key, so they stay in order. */
public final class SendOrders {
    private SendOrders() {}

    /** Takes the address of a node; {@code http://localhost:8080} by default. */
    public static void main(String[] args) {
        String address = args.length > 0 ? args[0] : "http://localhost:8080";
        try (JofkaClient client = JofkaClient.connect(address)) {
            client.admin().topics().createIfAbsent("orders", 6);
            try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
                List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
                for (int order = 1; order <= 100; order++) {
                    String json = "{\"order\":" + order + ",\"total\":" + order * 5 + "}";
                    // returns immediately, so that the orders are sent in batches
                    sent.add(producer.send("orders", "customer-" + order % 10, json));
                }
                // throws if an order was not stored
                sent.forEach(CompletableFuture::join);
            }
            System.out.println("100 orders are stored");
        }
    }
}
