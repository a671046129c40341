package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.BackupFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.FormerSite;
import java.util.List;

/** Posts to a typed topic, changes its schemas, compacts it, checks it, or checks a restored copy. The first line sets the language. */
final class Typed extends Action {
    /** For written plans in which a standby has taken over: its link compares the schemas before the restored copy is read. */
    private static final String BESIDE_LINK = "restore-beside-link";

    Typed() {
        super(
                Kind.OPTIONAL,
                40,
                Parameter.optional(
                                "do", "post", "post", "post", "post", "post", "change", "change", "change", "check",
                                "compact", "restore")
                        .or(new Parameter.Form(BESIDE_LINK, BESIDE_LINK)),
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
            case "restore", BESIDE_LINK -> restore(world, typed, step.is("do", BESIDE_LINK));
            default -> typed.check();
        }
    }

    /** Makes a backup first unless the last one has the topic. */
    private static void restore(World world, TypedProducers typed, boolean awaitsLink) {
        List<BackupFacts> backups = world.model().backups();
        if (backups.size() == typed.firstBackup() || !Restore.isKept(world, backups.getLast())) {
            Actions.run(world, "backup by=request");
        }
        world.site().settle();
        String copy = "copy-" + world.nextId();
        Restore.restore(world, backups.getLast(), TypedProducers.TOPIC, copy);
        if (awaitsLink) {
            FormerSite.of(world).ifPresent(FormerSite::awaitSchemaScan);
        }
        typed.checkCopy(copy, backups.size() - 1);
        world.api().change(Request.delete("/topics/" + copy)).expectOnce(true, "unknown-topic-or-partition");
    }
}
