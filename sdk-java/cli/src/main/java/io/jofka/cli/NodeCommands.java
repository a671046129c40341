package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.Units;
import io.jofka.api.VisibleText;
import io.jofka.api.model.BalanceStatus;
import io.jofka.api.model.Decommission;
import io.jofka.api.model.Endpoint;
import io.jofka.api.model.Node;
import io.jofka.api.model.NodePage;
import io.jofka.api.model.ProposedMove;
import io.jofka.api.model.Reassignment;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.ReplicaMove;
import io.jofka.api.model.Resilience;
import io.jofka.api.model.ResilienceRisk;
import io.jofka.api.model.TopicPins;
import io.jofka.sdk.admin.NodeAdmin;
import io.jofka.sdk.admin.ReassignmentAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "node",
        addMethodSubcommands = false,
        description = "Show, drain and decommission nodes, and move replicas.")
final class NodeCommands {
    private static final String NODE = "NODE";
    private static final String TOPIC = "TOPIC";
    private static final String PARTITION = "PARTITION";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private NodeAdmin nodes() {
        return main.admin().nodes();
    }

    private ReassignmentAdmin reassignments() {
        return main.admin().reassignments();
    }

    @Command(description = "List nodes.")
    void list() {
        NodePage page = nodes().list();
        main.out()
                .list(
                        page.items(),
                        number(NODE, Node::id),
                        text("STATE", node -> page.controller() == null ? "unknown" : state(node)),
                        text(
                                "ROLES",
                                node -> Objects.equals(node.id(), page.controller())
                                        ? String.join(",", node.roles()) + " (active)"
                                        : node.roles()),
                        number("LEADERS", Node::leaders),
                        number("REPLICAS", Node::replicas),
                        text("REST", node -> address(node, "rest")),
                        text("KAFKA", node -> address(node, "kafka")));
        if (page.controller() == null) {
            main.warn("no controller answers, so it is unknown which nodes run. Start the controllers that are down;"
                    + " if their disks are lost, see 'jofka raft recover --help'");
        }
    }

    @Command(
            description = {
                "Show whether the cluster survives the loss of each node and rack, and what to repair.",
                "The exit code is 1 if it would not survive the loss of some node."
            })
    int resilience(
            @Option(
                            names = "--within",
                            paramLabel = "SECONDS",
                            converter = Seconds.class,
                            description = "Wait at most this long until it survives the loss of any node.")
                    @Nullable
                    Duration within,
            @Option(
                            names = "--repair",
                            description =
                                    "Carry out the repairs of all topics, and wait until their new replicas are in sync.")
                    boolean repairs)
            throws InterruptedException {
        long beganNanos = System.nanoTime();
        ResilienceRepair repair = new ResilienceRepair(main);
        Resilience found = nodes().resilience();
        while (true) {
            boolean hasStarted = repairs && repair.start(found);
            boolean waits = within == null
                    ? repairs && !found.survivesAnyNode() && isCopying()
                    : !found.survivesAnyNode() && System.nanoTime() - beganNanos < within.toNanos();
            if (!(hasStarted || waits) || !main.interruption().pause(POLL_INTERVAL)) {
                break;
            }
            found = nodes().resilience();
        }
        // the last move may have ended since the answer
        found = repairs ? nodes().resilience() : found;
        print(found);
        if (!repairs && !main.out().json() && ResilienceRepair.applies(found)) {
            main.note("'jofka node resilience --repair' carries out the repairs of all topics");
        }
        ExitCode failure = within == null ? ExitCode.REFUSED : ExitCode.TIMED_OUT;
        return (found.survivesAnyNode() ? ExitCode.DONE : failure).number();
    }

    /** Whether replicas are being added, and no broker is down that would hold them up. */
    private boolean isCopying() {
        return !nodes().reassignments().items().isEmpty()
                && nodes().list().items().stream().noneMatch(Node::fenced);
    }

    private void print(Resilience found) {
        if (main.out().json()) {
            main.out().json(found);
            return;
        }
        main.out().line(VisibleText.of(found.summary()));
        for (ResilienceRisk risk : found.risks()) {
            main.out().line("");
            main.out().line(risk.detail());
            List<String> losses = Stream.concat(
                            risk.nodes().stream().map(node -> "node " + node),
                            risk.racks().stream().map(rack -> "rack " + VisibleText.of(rack)))
                    .toList();
            if (!losses.isEmpty()) {
                main.out().line("  fails without: " + String.join(", ", losses));
            }
            if (risk.command() != null) {
                main.out().line("  repair: " + risk.command());
            }
        }
        if (found.totalRisks() > found.risks().size()) {
            main.note("these are the first " + found.risks().size() + " of " + found.totalRisks() + " risks");
        }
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
                boolean isConfirmed = behind > 0 || TopicCommands.hasController(main);
                if (behind == 0 && isConfirmed) {
                    main.out().printMessage("All replicas are in sync.");
                    return ExitCode.DONE.number();
                }
                String state = isConfirmed
                        ? NumberFormat.of(behind, "partition") + " still under-replicated or offline"
                        : "No controller confirms the state of the replicas";
                progress.show(state);
                if (System.nanoTime() - endNanos >= 0 || !main.interruption().pause(POLL_INTERVAL)) {
                    main.out().printMessage(state + ".");
                    return ExitCode.TIMED_OUT.number();
                }
            }
        }
    }

    @Command(description = "Show which replica has the most records of each partition without a leader, and elect it.")
    int elect(
            @Option(names = "--accept-loss", description = "Elect them, and give up the records that they lack.")
                    boolean acceptsLoss) {
        return (new UncleanElections(main).run(acceptsLoss) ? ExitCode.DONE : ExitCode.UNREACHABLE).number();
    }

    @Command(
            name = "cluster-id",
            description = "Print the id of the cluster, which further nodes need as jofka.cluster.id.")
    void clusterId() {
        main.out().printMessage(nodes().list().clusterId());
    }

    @Command(description = "Show a node.")
    void describe(@Parameters(paramLabel = NODE) int node) {
        main.out().details(nodes().get(node));
    }

    @Command(description = "Move all partition leaders off a node, for example before you restart it.")
    void drain(@Parameters(paramLabel = NODE) int node) {
        Node now = nodes().drain(node);
        main.out().printMessage("Node " + node + " now leads " + NumberFormat.of(now.leaders(), "partition") + ".");
    }

    @Command(description = "Let a drained node lead again, or cancel a decommission.")
    void resume(@Parameters(paramLabel = NODE) int node) {
        nodes().resume(node);
        main.out().printMessage("Node " + node + " is back in service.");
    }

    @Command(description = "Move all replicas off a node, so that you can remove it permanently.")
    void decommission(
            @Parameters(paramLabel = NODE) int node,
            @Option(names = "--wait", description = "Wait until the node has no replicas left.") boolean wait,
            @Option(names = "--dry-run", description = "Only show what would be moved.") boolean dryRun)
            throws InterruptedException {
        Usage.rejectIf(wait && dryRun, "--dry-run moves nothing, so it excludes --wait");
        Decommission now = dryRun ? nodes().planDecommission(node) : nodes().beginDecommission(node);
        int all = now.replicas();
        try (Progress progress = main.progress()) {
            while (wait && now.replicas() > 0 && main.interruption().pause(POLL_INTERVAL)) {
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

    @Command(description = "Move a partition to the given nodes, and pin it there.")
    void move(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = PARTITION) int partition,
            @Parameters(paramLabel = NODE, arity = "1..*", split = ",", description = "Preferred leader first.")
                    List<Integer> replicas,
            @Option(names = "--dry-run", description = "Only show what would be moved.") boolean dryRun) {
        ReassignmentSpec spec =
                new ReassignmentSpec(null, null, List.of(new ReplicaMove(topic, partition, replicas)), null, null);
        show(main.out(), dryRun ? reassignments().plan(spec) : reassignments().create(spec));
    }

    @Command(name = "cancel-move", description = "Cancel the move of a partition, and pin it where it was.")
    void cancelMove(@Parameters(paramLabel = TOPIC) String topic, @Parameters(paramLabel = PARTITION) int partition) {
        reassignments().cancel(topic, partition);
        main.out().printMessage("Cancelled the move of " + partitions(topic, partition) + ".");
    }

    @Command(description = "Show the balancer's state and proposed moves, or set its mode.")
    void balancer(
            @Parameters(paramLabel = "MODE", arity = "0..1", description = "auto, propose, off or default.") @Nullable
                    String mode) {
        if (mode != null) {
            reassignments().setBalancerMode(mode);
        }
        BalanceStatus status = reassignments().balancer();
        main.out().details(status);
        if (!main.out().json() && !status.proposals().isEmpty()) {
            main.out().line("");
            main.out()
                    .list(
                            status.proposals(),
                            text(TOPIC, ProposedMove::topic),
                            number(PARTITION, ProposedMove::partition),
                            text("REPLICAS", ProposedMove::replicas),
                            text("ADDING", ProposedMove::adding),
                            text("REMOVING", ProposedMove::removing),
                            text("REASON", ProposedMove::reason));
        }
    }

    @Command(description = "List pinned partitions.")
    void pins() {
        main.out()
                .list(reassignments().pins(), text(TOPIC, TopicPins::topic), text("PARTITIONS", TopicPins::partitions));
    }

    @Command(description = "Keep the balancer from moving partitions.")
    void pin(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = PARTITION, arity = "0..1", description = "Default: all.") @Nullable
                    Integer partition) {
        reassignments().pin(topic, partition);
        main.out().printMessage("Pinned " + partitions(topic, partition) + ".");
    }

    @Command(description = "Let the balancer move pinned partitions again.")
    void release(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = PARTITION, arity = "0..1", description = "Default: all.") @Nullable
                    Integer partition) {
        reassignments().release(topic, partition);
        main.out().printMessage("Released " + partitions(topic, partition) + ".");
    }

    private static String partitions(String topic, @Nullable Integer partition) {
        return (partition == null ? "all partitions" : "partition " + partition) + " of " + topic;
    }

    static void show(Output out, ReassignmentPage moves) {
        out.list(
                moves.items(),
                text(TOPIC, Reassignment::topic),
                number(PARTITION, Reassignment::partition),
                text("REPLICAS", Reassignment::replicas),
                text("ADDING", Reassignment::adding),
                text("REMOVING", Reassignment::removing),
                number("BYTES LEFT", Reassignment::remainingBytes));
    }
}
