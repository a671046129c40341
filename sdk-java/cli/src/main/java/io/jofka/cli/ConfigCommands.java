package io.jofka.cli;

import static io.jofka.cli.Column.text;

import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.RetentionEffect;
import io.jofka.sdk.admin.Admin;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "config", addMethodSubcommands = false, description = "Show and change topic and node configurations.")
final class ConfigCommands {
    private static final String DRY_RUN = "Only check the change, and show how many records it would delete.";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** The topic or node to configure. */
    static final class Target {
        @SuppressWarnings("NullAway.Init")
        @ArgGroup(exclusive = true, multiplicity = "1")
        private Choice choice;

        List<ConfigEntry> read(Admin admin) {
            if (choice.topic != null) {
                return admin.topics().configs(choice.topic);
            }
            return choice.node != null
                    ? admin.nodes().configs(choice.node)
                    : admin.nodes().commonConfigs();
        }

        List<ConfigEntry> change(Admin admin, Map<String, @Nullable Object> changes) {
            if (choice.topic != null) {
                return admin.topics().updateConfigs(choice.topic, changes);
            }
            return choice.node != null
                    ? admin.nodes().updateConfigs(choice.node, changes)
                    : admin.nodes().updateCommonConfigs(changes);
        }

        RetentionEffect plan(Admin admin, Map<String, @Nullable Object> changes) {
            if (choice.topic != null) {
                return admin.topics().planConfigs(choice.topic, changes);
            }
            return choice.node != null
                    ? admin.nodes().planConfigs(choice.node, changes)
                    : admin.nodes().planCommonConfigs(changes);
        }
    }

    static final class Choice {
        @Option(names = "--topic", paramLabel = "TOPIC", description = "Configurations of this topic.")
        @Nullable
        String topic;

        @Option(names = "--node", paramLabel = "NODE", description = "Configurations of this node.")
        @Nullable
        Integer node;

        @Option(names = "--all-nodes", description = "Configurations that apply to all nodes.")
        boolean allNodes;
    }

    @Command(description = "List configurations and their sources.")
    void list(
            @Mixin Target target,
            @Option(names = "--changed", description = "Only configurations that have been set.") boolean changed) {
        show(target.read(main.admin()).stream()
                .filter(entry -> !changed || !entry.isDefault())
                .toList());
    }

    private void show(List<ConfigEntry> entries) {
        main.out()
                .list(
                        entries,
                        text("NAME", ConfigEntry::name),
                        text("VALUE", entry -> entry.sensitive() ? "(secret)" : entry.value()),
                        text("SOURCE", ConfigEntry::source));
    }

    @Command(description = "Set configurations.")
    void set(
            @Mixin Target target,
            @Parameters(paramLabel = "NAME=VALUE", arity = "1..*", description = "For example, retention.ms=86400000.")
                    Map<String, String> values,
            @Option(names = "--dry-run", description = DRY_RUN) boolean dryRun) {
        change(target, new HashMap<>(values), dryRun);
    }

    @Command(description = "Reset configurations to their defaults.")
    void reset(
            @Mixin Target target,
            @Parameters(paramLabel = "NAME", arity = "1..*") List<String> names,
            @Option(names = "--dry-run", description = DRY_RUN) boolean dryRun) {
        Map<String, @Nullable Object> changes = new HashMap<>();
        names.forEach(name -> changes.put(name, null));
        change(target, changes, dryRun);
    }

    private void preview(RetentionEffect effect) {
        if (main.out().json()) {
            main.out().json(effect);
            return;
        }
        main.out()
                .printMessage(
                        effect.expiredRecords() == 0
                                ? "The change is valid, and no stored record would expire."
                                : String.format(
                                        Locale.ROOT,
                                        "Up to %,d of %s would expire.",
                                        effect.expiredRecords(),
                                        NumberFormat.of(effect.records(), "record")));
        if (effect.compactedRecords() > 0) {
            main.out()
                    .printMessage("Of " + NumberFormat.of(effect.compactedRecords(), "record")
                            + ", only the newest for each key would stay.");
        }
        if (effect.unavailablePartitions() > 0) {
            main.warn("This does not include "
                    + NumberFormat.of(effect.unavailablePartitions(), "unavailable partition") + ".");
        }
    }

    private void change(Target target, Map<String, @Nullable Object> changes, boolean dryRun) {
        if (dryRun) {
            preview(target.plan(main.admin(), changes));
            return;
        }
        show(target.change(main.admin(), changes).stream()
                .filter(entry -> changes.containsKey(entry.name()))
                .toList());
    }
}
