package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.BackupFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Posts to a typed topic, changes its schemas, compacts it, checks it, or checks a restored copy. The first line sets the language. */
final class Typed extends Action {
    Typed() {
        super(
                Kind.OPTIONAL,
                40,
                Parameter.optional(
                        "do", "post", "post", "post", "post", "post", "change", "change", "change", "check", "compact",
                        "restore"),
                Parameter.optional("language", "avro", "protobuf", "json"),
                Parameter.optional("change", "add", "widen", "replace", "rename", "default", "key", "key"),
                Parameter.optional("key", "k1", "k2", "k3"),
                Parameter.optional("as", "json", "row", "class"),
                Parameter.optional("version", "first", "newest"));
    }

    @Override
    public void run(World world, Step step) {
        TypedProducers typed =
                world.client(TypedProducers.class, "", () -> new TypedProducers(world, step.text("language")));
        typed.create();
        switch (step.text("do")) {
            case "post" -> typed.produce(step.text("key"), step.text("as"), step.is("version", "newest"));
            case "change" -> typed.changeSchema(step.text("change"));
            case "compact" -> {
                world.site().settle();
                Actions.run(world, "pass time=2h");
                typed.awaitCompaction();
                typed.check();
            }
            case "restore" -> restore(world, typed);
            default -> typed.check();
        }
    }

    /** Makes a backup first unless the last one has the topic. */
    private static void restore(World world, TypedProducers typed) {
        List<BackupFacts> backups = world.model().backups();
        if (backups.size() == typed.firstBackup() || !Restore.isKept(world, backups.getLast())) {
            Actions.run(world, "backup by=request");
        }
        world.site().settle();
        String copy = "copy-" + world.nextId();
        Restore.restore(world, backups.getLast(), TypedProducers.TOPIC, copy);
        typed.checkCopy(copy, backups.size() - 1);
        world.api().change(Request.delete("/topics/" + copy)).expectOnce(true, "unknown-topic-or-partition");
    }
}
