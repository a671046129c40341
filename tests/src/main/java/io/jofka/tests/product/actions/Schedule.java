package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.DailySchedule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Sets, pauses, rewinds or restores a daily schedule, or checks its records. */
final class Schedule extends Action {
    Schedule() {
        super(Kind.OPTIONAL, 8, Parameter.optional("do", "set", "set", "pause", "rewind", "restore", "check", "check"));
    }

    @Override
    public void run(World world, Step step) {
        DailySchedule schedule = world.client(DailySchedule.class, "", () -> new DailySchedule(world));
        switch (step.text("do")) {
            case "set", "pause" -> schedule.set(step.is("do", "set"));
            case "rewind" -> schedule.rewind();
            case "restore" ->
                schedule.restore(
                        () -> List.of("backup by=request", "pass time=2d").forEach(line -> Actions.run(world, line)));
            default -> schedule.check();
        }
    }
}
