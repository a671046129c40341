package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** The REST member of a group joins if needed, and polls once or up to the end. It stays in its group. */
final class Poll extends Action {
    Poll() {
        super(
                Kind.OPTIONAL,
                28,
                Parameter.GROUP,
                Parameter.required("topics", "a", "a", "a", "a", "a,b")
                        .or(new Parameter.Form("[a-z](,[a-z])*", "a list of topics")),
                Parameter.optional("records", "all", "1", "3").or(Parameter.NUMBER),
                Parameter.optional("ack", "auto", "auto", "none"));
    }

    @Override
    public void run(World world, Step step) {
        RestMember member = RestMember.of(world, step.text("group"));
        member.subscribe(step.list("topics"));
        if (step.is("records", "all")) {
            member.catchUp();
        } else {
            member.poll(step.number("records"), step.is("ack", "auto"));
        }
    }
}
