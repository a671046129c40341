package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.Model;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/** Gives the ordinary user a right on a topic name, or takes it away. */
final class SetRight extends Action {
    SetRight() {
        super(
                Kind.OPTIONAL,
                10,
                Parameter.TOPIC,
                Parameter.required("operation", "read", "write"),
                Parameter.required("allowed", "yes", "yes", "no"));
    }

    @Override
    public void run(World world, Step step) {
        var right = new Model.Right(step.text("operation"), step.text("topic"));
        Map<String, String> acl = Map.of(
                "principal",
                "User:" + Site.USER,
                "resourceType",
                "topic",
                "resourceName",
                right.topic(),
                "operation",
                right.operation(),
                "permission",
                "allow");
        if (step.is("allowed", "yes")) {
            world.api()
                    .change(Request.post("/acls", Map.of("items", List.of(acl))))
                    .orFail();
            world.model().rights().add(right);
        } else {
            world.api().change(Request.post("/acls/delete", acl)).orFail();
            world.model().rights().remove(right);
        }
    }
}
