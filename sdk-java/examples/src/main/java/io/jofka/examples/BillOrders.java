package io.jofka.examples;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Serde;

/**
 * Reads orders as a member of the group {@code billing}. Start it several times, and the members share the partitions.
 * Press Ctrl-C to stop.
 */
public final class BillOrders {
    private BillOrders() {}

    /** Takes the address of a node; {@code http://localhost:8080} by default. */
    public static void main(String[] args) throws InterruptedException {
        String address = args.length > 0 ? args[0] : "http://localhost:8080";
        try (JofkaClient client = JofkaClient.connect(address);
                Listener listener = client.listener("billing", Serde.text(), Serde.text())
                        .topics("orders")
                        // an order is committed when this returns, and tried again if it throws
                        .start(order -> System.out.println("bill for " + order.key() + ": " + order.value()))) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(listener)));
            listener.await();
        }
    }

    private static void stop(Listener listener) {
        listener.close();
        System.out.println("left the group");
    }
}
