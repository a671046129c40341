package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;

/** The member of the group {@code early} leaves, and an administrator deletes the group or its offsets. */
final class DeleteGroup extends Action {
    DeleteGroup() {
        super(Kind.SITES, 3, Parameter.optional("only", "no", "offsets"));
    }

    @Override
    public void run(World world, Step step) {
        RestMember.of(world, "early").leave();
        delete(world, step.is("only", "offsets") ? "early/offsets" : "early");
        world.model().topics().forEach(topic -> world.model().group("early").reset(topic, false));
    }

    /** The group may have expired. A transaction that has just committed offsets may still keep it from being deleted. */
    static void delete(World world, String path) {
        world.site().repeatUntil(() -> "the group " + path + " cannot be deleted", () -> {
            boolean isPending = world.api()
                    .send(Request.get("/groups/" + path.replace("/offsets", "") + "/offsets"))
                    .json()
                    .has("pending");
            if (isPending) {
                return false;
            }
            Response response = world.api().change(Request.delete("/groups/" + path));
            return response.isOk() || response.status() == 404;
        });
    }
}
