package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.List;

/** Repeats a request of {@link ProduceWithKey} whose key is still remembered. It must store nothing, also if a second user has replaced the first. */
final class RepeatRequest extends Action {
    private static final Duration REMEMBERED = Duration.ofHours(23);

    RepeatRequest() {
        super(
                Kind.BASIC,
                8,
                Parameter.optional("back", "1", "1", "2", "3").or(Parameter.NUMBER),
                Parameter.optional("user", "same", "same", "successor"));
    }

    @Override
    public void run(World world, Step step) {
        List<ProduceWithKey.Sent> all = ProduceWithKey.Outbox.of(world).sent;
        if (all.isEmpty()) {
            return;
        }
        ProduceWithKey.Sent sent = all.get(Math.max(0, all.size() - step.number("back")));
        Batch batch = sent.batch();
        if (world.calendar().millis() - sent.timeMs() < REMEMBERED.toMillis()
                && world.model().topic(batch.topicName()).equals(batch.topic())) {
            Request request = sent.request();
            // the ordinary user gets no rights for transactions
            if (step.is("user", "successor") && request.path().startsWith("/topics/")) {
                Actions.run(world, "set-right operation=write allowed=yes topic=" + batch.topicName());
                request = request.as(Site.USER);
            }
            Response response = world.api().send(request);
            if (response.isOk() || world.model().changes() == sent.changes()) {
                response.orFail();
                batch.note(response, 0);
            }
        }
    }
}
