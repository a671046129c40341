package io.jofka.tests.product.actions;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets one backup interval pass and waits for the scheduled backup, or asks for one. A restore can then go back to this time. */
final class Backup extends Action {
    Backup() {
        super(Kind.OPTIONAL, 10, Parameter.optional("by", "schedule", "schedule", "schedule", "request", "folder"));
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (step.is("by", "folder")) {
            Path folder = site.folder("backup-" + world.nextId());
            site.command("backup " + folder);
            world.model().backUp(world.calendar().instant(), Optional.of(folder));
            return;
        }
        List<JsonNode> answers = new ArrayList<>();
        site.repeatUntil(() -> "no complete backup is made: " + answers.getLast(), () -> {
            JsonNode answer = step.is("by", "request")
                    ? world.api().send(Request.post("/backups")).json()
                    : scheduled(world);
            answers.add(answer);
            return answer.path("state").asText().equals("complete");
        });
        world.model().backUp(Instant.parse(answers.getLast().path("createdAt").asText()), Optional.empty());
    }

    /** The first backup that begins from now on. A running one may end first, after which another interval must pass. */
    private static JsonNode scheduled(World world) {
        Instant now = world.calendar().instant().plusMillis(1);
        Set<String> seen = new HashSet<>();
        world.site().repeatUntil(() -> "no backup is made: " + world.api().get("/backups/status"), () -> {
            JsonNode status = world.api().get("/backups/status");
            String last = status.path("lastBackupAt").asText("1970-01-01T00:00:00Z");
            // time passes only once for each backup, since that ends the lease of a running one
            if (seen.add(last)) {
                if (Instant.parse(last).isAfter(now)) {
                    return true;
                }
                Actions.run(world, "pass time=6m");
            }
            return false;
        });
        return world.api().get("/backups").at("/items/0");
    }
}
