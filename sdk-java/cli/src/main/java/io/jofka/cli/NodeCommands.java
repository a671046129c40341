package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.Units;
import io.jofka.api.model.Decommission;
import io.jofka.api.model.Endpoint;
import io.jofka.api.model.Node;
import io.jofka.api.model.NodePage;
import io.jofka.api.model.Reassignment;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.sdk.admin.NodeAdmin;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "node",
        addMethodSubcommands = false,
        description = "Show, drain and decommission nodes, and wait for them.")
final class NodeCommands {
    private static final String NODE = "NODE";
    private static final Duration LOOK = Duration.ofMillis(500);

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private NodeAdmin nodes() {
        return main.admin().nodes();
    }

    @Command(description = "List nodes.")
    void list() {
        NodePage page = nodes().list();
        main.out()
                .list(
                        page.items(),
                        number(NODE, Node::id),
                        text("STATE", NodeCommands::state),
                        text(
                                "ROLES",
                                node -> Objects.equals(node.id(), page.controller())
                                        ? String.join(",", node.roles()) + " (active)"
                                        : node.roles()),
                        number("LEADERS", Node::leaders),
                        number("REPLICAS", Node::replicas),
                        text("REST", node -> address(node, "rest")),
                        text("KAFKA", node -> address(node, "kafka")));
    }

    private static String state(Node node) {
        if (node.fenced()) {
            return "fenced";
        }
        return node.decommissioning() ? "decommissioning" : node.draining() ? "drained" : "online";
    }

    private static String address(Node node, String listener) {
        return node.endpoints().stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .map((Endpoint endpoint) -> endpoint.host() + ":" + endpoint.port())
                .findFirst()
                .orElse("");
    }

    @Command(
            name = "await-sync",
            description = "Wait until all replicas are in sync, for example before you restart the next node.")
    int awaitSync(
            @Option(
                            names = "--within",
                            paramLabel = "SECONDS",
                            defaultValue = "600",
                            converter = Seconds.class,
                            description = "Default: ${DEFAULT-VALUE}.")
                    Duration within)
            throws InterruptedException {
        long endNanos = System.nanoTime() + within.toNanos();
        try (Progress progress = main.progress()) {
            while (true) {
                int behind = main.admin().topics().list().stream()
                        .mapToInt(topic -> Math.max(topic.underReplicatedPartitions(), topic.offlinePartitions()))
                        .sum();
                if (behind == 0) {
                    main.out().say("All replicas are in sync.");
                    return ExitCode.DONE.number();
                }
                progress.show(NumberFormat.of(behind, "partition") + " under-replicated or offline");
                if (System.nanoTime() - endNanos >= 0 || !main.interruption().pause(LOOK)) {
                    main.out().say(NumberFormat.of(behind, "partition") + " still under-replicated or offline.");
                    return ExitCode.TIMED_OUT.number();
                }
            }
        }
    }

    @Command(description = "Show a node.")
    void describe(@Parameters(paramLabel = NODE) int node) {
        main.out().details(nodes().get(node));
    }

    @Command(description = "Move all partition leaders off a node, for example before you restart it.")
    void drain(@Parameters(paramLabel = NODE) int node) {
        Node now = nodes().drain(node);
        main.out().say("Node " + node + " now leads " + NumberFormat.of(now.leaders(), "partition") + ".");
    }

    @Command(description = "Let a drained node lead again, or cancel a decommission.")
    void resume(@Parameters(paramLabel = NODE) int node) {
        nodes().resume(node);
        main.out().say("Node " + node + " is back in service.");
    }

    @Command(description = "Move all replicas off a node, so that you can remove it permanently.")
    void decommission(
            @Parameters(paramLabel = NODE) int node,
            @Option(names = "--wait", description = "Wait until the node has no replicas left.") boolean wait,
            @Option(names = "--dry-run", description = "Only show what would be moved.") boolean dryRun)
            throws InterruptedException {
        Usage.reject(wait && dryRun, "--dry-run moves nothing, so it excludes --wait");
        Decommission now = dryRun ? nodes().planDecommission(node) : nodes().beginDecommission(node);
        int all = now.replicas();
        try (Progress progress = main.progress()) {
            while (wait && now.replicas() > 0 && main.interruption().pause(LOOK)) {
                progress.show(all - now.replicas(), all, "partitions moved, " + now.stuck() + " stuck");
                now = nodes().decommission(node);
            }
        }
        main.out().details(now);
    }

    @Command(description = "Move replicas so that all brokers have about as many, for example after you add one.")
    void balance(
            @Option(
                            names = "--throttle",
                            paramLabel = "BYTES",
                            description =
                                    "Bytes per second that each node fetches for moves, such as 50MiB; 0 removes the limit.")
                    @Nullable
                    String throttle,
            @Option(names = "--dry-run", description = "Only show what would be moved.") boolean dryRun) {
        ReassignmentSpec spec =
                new ReassignmentSpec("balance", null, null, null, throttle == null ? null : Units.sizeBytes(throttle));
        show(main.out(), dryRun ? nodes().planReassign(spec) : nodes().reassign(spec));
    }

    @Command(description = "Show the replicas that are being moved.")
    void moves() {
        show(main.out(), nodes().reassignments());
    }

    static void show(Output out, ReassignmentPage moves) {
        out.list(
                moves.items(),
                text("TOPIC", Reassignment::topic),
                number("PARTITION", Reassignment::partition),
                text("REPLICAS", Reassignment::replicas),
                text("ADDING", Reassignment::adding),
                text("REMOVING", Reassignment::removing),
                number("BYTES LEFT", Reassignment::remainingBytes));
    }
}
