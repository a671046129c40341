package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.TierGeneration;
import io.jofka.api.model.TierNode;
import io.jofka.api.model.TierStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(name = "tier", addMethodSubcommands = false, description = "Show and manage tiered storage.")
final class TierCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Command(description = "Show the object store, each node's access to it, and the generations that it holds.")
    void status() {
        TierStatus status = main.admin().tier().get();
        // the state of the nodes matters most while the store is down
        List<TierGeneration> generations = status.unknownPrefixes() == null
                ? List.of()
                : main.admin().tier().generations();
        Output out = main.out();
        if (out.json()) {
            out.json(new TreeMap<>(Map.of("store", status, "generations", generations)));
            return;
        }
        out.details(status);
        out.line("");
        out.list(
                status.nodes(),
                number("NODE", TierNode::node),
                text("STATE", TierNode::state),
                number("PENDING BYTES", TierNode::pendingBytes),
                text("PROBLEM", TierNode::problem));
        if (!generations.isEmpty()) {
            out.line("");
            out.list(
                    generations,
                    text("GENERATION", TierGeneration::id),
                    text("ROLE", TierGeneration::role),
                    text("CLUSTER", TierGeneration::cluster),
                    number("TOPICS", TierGeneration::topics),
                    text("SAVED", TierGeneration::savedAt),
                    text("RESTORED FROM", TierGeneration::ancestors));
        }
    }

    @Command(
            description =
                    "Check that a restored cluster has copied all tiered records from the source of its restore. Changes nothing.")
    void adopt() {
        main.admin().tier().adopt();
        main.out().printMessage("This cluster no longer needs the source of its restore.");
    }
}
