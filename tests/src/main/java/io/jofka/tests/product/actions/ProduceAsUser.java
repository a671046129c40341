package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.model.Model;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;

/** The ordinary user posts records, which are stored only if an ACL allows it. */
final class ProduceAsUser extends Action {
    ProduceAsUser() {
        super(Kind.OPTIONAL, 6, Batch.PARAMETERS);
    }

    @Override
    public void run(World world, Step step) {
        Batch batch = Batch.of(world, step, TransactionFacts.none());
        Response response = world.api().sendOnce(batch.request().as(Site.USER));
        boolean isAllowed = world.model().rights().contains(new Model.Right("write", batch.topicName()));
        Rule.RIGHTS.check(response.isTransient() || (response.status() != 403) == isAllowed, response::toString);
        batch.note(response, 0);
    }
}
