package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.model.Certainty;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Posts records with a new {@code Idempotency-Key}, to a topic or as a transaction in one request. */
final class ProduceWithKey extends Action {
    /** A request that was acknowledged. */
    record Sent(Request request, Batch batch, long timeMs, int changes) {}

    /** The requests that a client may repeat. */
    static final class Outbox {
        final List<Sent> sent = new ArrayList<>();

        static Outbox of(World world) {
            return world.client(Outbox.class, "", Outbox::new);
        }
    }

    ProduceWithKey() {
        super(Kind.OPTIONAL, 16, Batch.PARAMETERS, Parameter.optional("atomic", "no", "yes"));
    }

    @Override
    public void run(World world, Step step) {
        boolean isAtomic = step.is("atomic", "yes");
        TransactionFacts transaction = isAtomic ? new TransactionFacts() : TransactionFacts.none();
        Batch batch = Batch.of(world, step, transaction);
        Request request = (isAtomic ? Request.post("/transactions", Map.of("records", batch.json())) : batch.request())
                .withHeader("Idempotency-Key", "key-" + world.nextId());
        long sentMs = world.calendar().millis();
        Response response = world.api().send(request);
        batch.expect(response);
        if (isAtomic) {
            transaction.end(
                    response.isOk() ? Certainty.CERTAIN : Certainty.IMPOSSIBLE,
                    world.calendar().millis());
        }
        if (response.isOk()) {
            Outbox.of(world)
                    .sent
                    .add(new Sent(request, batch, sentMs, world.model().changes()));
        }
    }
}
