package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.ReverseLink;
import io.jofka.tests.product.standby.SiteLink;

/**
 * For a while, the active site also follows a topic of the other one. It cannot copy the ACLs and schemas that it gives to that site,
 * so a revoked right and a purged subject stay away.
 */
final class LinkBack extends LinkAction {
    LinkBack() {
        super(4, Parameter.TOPIC, Parameter.optional("purpose", "standby", "migration"));
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        String right = "set-right operation=read topic=" + step.text("topic");
        Actions.run(world, right + " allowed=yes");
        Actions.run(world, "change-subject subject=s2 do=register");
        link.catchUp();
        ReverseLink reverse = ReverseLink.create(world, step.text("purpose"));
        reverse.copyRecord();
        Actions.run(world, right + " allowed=no");
        Actions.run(world, "change-subject subject=s2 do=purge");
        reverse.copyRecord();
        link.catchUp();
        reverse.checkRights();
        Rule.INVISIBLE.check(
                world.api()
                                .send(Request.get("//subjects/s2/versions?deleted=true"))
                                .status()
                        == 404,
                () -> "the purged subject s2 is back");
        reverse.delete();
    }
}
