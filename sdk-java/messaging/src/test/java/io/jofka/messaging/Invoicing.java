package io.jofka.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The program of docs/use/frameworks.md. */
@ApplicationScoped
public class Invoicing {
    @Incoming("orders")
    @Outgoing("invoices")
    public Message<String> invoice(Message<Order> message) {
        Order order = message.getPayload();
        return message.withPayload(order.customer() + " owes for " + order.item());
    }
}
