package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.clients.Producers;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;

/**
 * Sends records. A plain post is sent once, so its outcome can stay open; the libraries retry by themselves. After a failure
 * without a fault, it sends new records until some are acknowledged.
 */
final class Produce extends Action {
    Produce() {
        super(Kind.BASIC, 44, Batch.PARAMETERS, Parameter.optional("via", "rest", "rest", "kafka", "sdk"));
    }

    @Override
    public void run(World world, Step step) {
        world.site().repeatUntil(() -> "no records are acknowledged", () -> send(world, step));
    }

    private static boolean send(World world, Step step) {
        Batch batch = Batch.of(world, step, TransactionFacts.none());
        if (step.is("via", "kafka") && batch.isAcceptable()) {
            return Producers.of(world).sendWithKafka(batch);
        } else if (step.is("via", "sdk") && batch.isAcceptable()) {
            return Producers.of(world).sendWithSdk(batch);
        }
        boolean hadFaults = world.site().hasFaults();
        Response response = world.api().sendOnce(batch.request());
        if (response.isTransient()) {
            batch.note(response, 0);
            return hadFaults;
        }
        batch.expect(response);
        return true;
    }
}
