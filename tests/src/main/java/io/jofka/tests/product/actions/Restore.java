package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.BackupFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Restores a topic as of the time of an earlier {@link Backup}, which must be possible for as long as {@code jofka.backup.keep}. A
 * topic that exists gets a copy, which is read and deleted, unless the plan replaces the topic.
 */
final class Restore extends Action {
    /** An hour less than the setting, for the time that the action takes. */
    static final Duration KEEP = Duration.ofDays(7).minusHours(1);

    private static final long GAP = 1_000_000;

    Restore() {
        super(
                Kind.OPTIONAL,
                8,
                Parameter.TOPIC,
                Parameter.optional("back", "1", "1", "2", "3", "9").or(Parameter.NUMBER),
                Parameter.optional("replace", "no", "no", "yes"));
    }

    @Override
    public void run(World world, Step step) {
        String name = step.text("topic");
        List<BackupFacts> backups = world.model().backups().stream()
                .filter(one -> one.topics().containsKey(name))
                .filter(one -> isKept(world, one))
                .toList();
        if (backups.isEmpty()) {
            return;
        }
        BackupFacts backup = backups.get(Math.max(0, backups.size() - step.number("back")));
        world.site().settle();
        if (step.is("replace", "yes")) {
            Actions.run(world, "delete-topic topic=" + name);
        }
        boolean isCopy = world.model().topic(name).isPresent();
        TopicFacts topic =
                Objects.requireNonNull(backup.topics().get(name)).restoredAs(isCopy ? "copy-" + world.nextId() : name);
        restore(world, backup, name, topic.name());
        topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
        if (isCopy) {
            world.api()
                    .change(Request.delete("/topics/" + topic.name()))
                    .expectOnce(true, "unknown-topic-or-partition");
            return;
        }
        world.model().restoreTopic(topic);
        world.model().queues().values().stream()
                .filter(queue -> queue.topicName().equals(name))
                .forEach(queue -> world.api()
                        .change(Request.put(
                                "/queues/" + queue.name(), Map.of("configs", Map.of("queue.paused", false))))
                        .orFail());
    }

    static boolean isKept(World world, BackupFacts backup) {
        return backup.folder().isPresent()
                || backup.time().isAfter(world.calendar().instant().minus(KEEP));
    }

    /** With a name, even its own, a topic comes back without groups, queues and idempotency keys. */
    static void restore(World world, BackupFacts backup, String name, String newName) {
        if (backup.folder().isPresent()) {
            world.site()
                    .command("restore --source %s --topic %s --as %s --offset-gap %d"
                            .formatted(backup.folder().get(), name, newName, GAP));
            return;
        }
        Map<String, Object> spec = Map.of(
                "backup",
                Map.of("at", backup.time().toString()),
                "topics",
                List.of(name),
                "newName",
                newName,
                "offsetGap",
                GAP);
        Response response = world.api().change(Request.post("/backups/restore", spec));
        Rule.RESTORABLE.check(
                response.isOk()
                        && Instant.parse(response.json().path("metadataSavedAt").asText())
                                .equals(backup.time()),
                () -> "the state of " + backup.time() + " does not come back: " + response);
    }
}
