package example.shop;

import io.jofka.sdk.Producer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

@Path("/orders")
@ApplicationScoped
public class OrderResource {
    private final Producer<String, Order> orders;
    private final String topic;

    @Inject
    OrderResource(Producer<String, Order> orders, @ConfigProperty(name = "shop.topic") String topic) {
        this.orders = orders;
        this.topic = topic;
    }

    /** Responds with 202 once the order is stored, and with an error if it may not be. Blocks only a virtual thread. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response order(@Nullable Order order) {
        if (order == null) {
            throw new BadRequestException("The request has no order.");
        }
        orders.send(topic, order.customer(), order).join();
        return Response.accepted().build();
    }
}
