package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.MovingApplication;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the {@link MovingApplication} on a new record of its first partition, moves it to the other site by a promotion of its results or
 * also of its group, or deletes the group that it has left behind.
 */
final class Application extends Action {
    Application() {
        super(Kind.SITES, 12, Parameter.required("do", "run", "run", "move", "move-group", "delete-old-group"));
    }

    @Override
    public void run(World world, Step step) {
        MovingApplication application = MovingApplication.of(world);
        Optional<SiteLink> link = SiteLink.of(world);
        if (step.text("do").startsWith("move") && link.isPresent() && !application.isAhead()) {
            application.feed(0);
            application.feed(1);
            application.run();
            link.get().catchUp();
            var _ = link.get().promote(Map.of("topics", List.of(MovingApplication.RESULTS)));
            if (step.is("do", "move-group")) {
                var _ = link.get().promote(Map.of("groups", List.of(MovingApplication.GROUP)));
            }
            application.moveTo(world.other());
        } else if (step.is("do", "delete-old-group") && application.isAhead()) {
            DeleteGroup.delete(world, MovingApplication.GROUP);
        }
        application.feed(0);
        if (application.isAhead()) {
            link.orElseThrow().catchUp();
        }
        application.run();
    }
}
