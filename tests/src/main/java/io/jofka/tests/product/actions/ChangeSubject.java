package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;
import java.util.Map;

/** Registers or deletes versions of a subject that no topic uses, or changes its compatibility level. Only the sites are compared. */
final class ChangeSubject extends Action {
    ChangeSubject() {
        super(
                Kind.SITES,
                14,
                Parameter.required("subject", "s1", "s1", "s2"),
                Parameter.required(
                        "do",
                        "register",
                        "register",
                        "register",
                        "delete-version",
                        "purge-version",
                        "delete",
                        "purge",
                        "set-level",
                        "remove-level"));
    }

    @Override
    public void run(World world, Step step) {
        String subject = "//subjects/" + step.text("subject");
        String level = "//config/" + step.text("subject");
        switch (step.text("do")) {
            case "register" -> {
                String schema = "{'type':'record','name':'R','fields':[{'name':'f%d','type':'int','default':0}]}"
                        .formatted(world.nextId());
                world.api()
                        .change(Request.post(subject + "/versions", Map.of("schema", schema.replace('\'', '"'))))
                        .orFail();
            }
            case "set-level" ->
                world.api()
                        .change(Request.put(level, Map.of("compatibility", "NONE")))
                        .orFail();
            case "remove-level" -> delete(world, level);
            default -> {
                String path = subject;
                if (step.text("do").endsWith("-version")) {
                    path += "/versions/"
                            + world.api()
                                    .send(Request.get(subject + "/versions/latest"))
                                    .json()
                                    .path("version")
                                    .asInt(1);
                }
                delete(world, path);
                if (step.text("do").startsWith("purge")) {
                    delete(world, path + "?permanent=true");
                }
            }
        }
        SiteLink.passSchemaScan(world);
    }

    private static void delete(World world, String path) {
        Response response = world.api().change(Request.delete(path));
        Rule.ANSWER.check(response.isOk() || response.status() == 404, response::toString);
    }
}
