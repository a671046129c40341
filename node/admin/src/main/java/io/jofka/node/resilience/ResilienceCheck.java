package io.jofka.node.resilience;

import io.jofka.api.model.FailureDomain;
import io.jofka.api.model.Resilience;
import io.jofka.api.model.ResilienceRisk;
import io.jofka.node.controller.QuorumAdmin.Controllers;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes whether the quorum and all partitions survive the loss of each node and rack. Pure; used once. */
final class ResilienceCheck {
    private static final int MAX_RISKS = 100;
    private static final int SAFE_COPIES = 3;

    /** @param rack null for a single node */
    private record Domain(@Nullable String rack, List<Integer> nodes) {
        int survivors(Collection<Integer> among) {
            return (int) among.stream().filter(node -> !nodes.contains(node)).count();
        }
    }

    /** @param isTemporary whether it ends when the nodes that are down have started and caught up */
    private record Finding(
            String cause, String detail, @Nullable String command, boolean isTemporary) {
        Finding(String cause, String detail, @Nullable String command) {
            this(cause, detail, command, false);
        }
    }

    /** The replicas and online ISR of a partition. Partitions of a topic with equal layouts are checked only once. */
    private record Layout(List<Integer> replicas, List<Integer> inSync) {}

    private final ClusterImage image;
    private final Controllers controllers;
    private final Set<Integer> running;
    private final long brokers;
    private final List<Domain> domains = new ArrayList<>();
    private final Set<Domain> critical = new HashSet<>();
    private final Set<Domain> awaitingOthers = new HashSet<>();
    private final List<ResilienceRisk> risks = new ArrayList<>();
    private int totalRisks;

    /** @param running the voters that follow the active controller, including it */
    ResilienceCheck(ClusterImage image, Controllers controllers, Set<Integer> running) {
        this.image = image;
        this.controllers = controllers;
        this.running = running;
        this.brokers = image.nodes().stream().filter(NodeImage::takesReplicas).count();
        Set<Integer> nodes = new TreeSet<>(controllers.voters());
        Map<String, List<Integer>> racks = new TreeMap<>();
        for (NodeImage node : image.nodes()) {
            nodes.add(node.id());
            racks.computeIfAbsent(node.rack(), _ -> new ArrayList<>()).add(node.id());
        }
        racks.remove("");
        nodes.forEach(node -> domains.add(new Domain(null, List.of(node))));
        racks.forEach((rack, members) -> domains.add(new Domain(rack, members)));
    }

    Resilience run(ToIntFunction<TopicImage> minInSync) {
        int majority = controllers.voters().size() / 2 + 1;
        Map<Finding, Set<Domain>> found = new LinkedHashMap<>();
        for (Domain lost : domains) {
            if (lost.survivors(running) < majority) {
                found.computeIfAbsent(diagnoseVoters(lost, majority), _ -> new HashSet<>())
                        .add(lost);
            }
        }
        diagnoseSettings().forEach(finding -> found.put(finding, Set.of()));
        report(null, found);
        image.topics().forEach(topic -> check(topic, minInSync.applyAsInt(topic)));
        boolean hasQuorum = running.size() >= majority;
        return new Resilience(
                hasQuorum,
                nodes(critical).isEmpty(),
                hasQuorum
                        ? summary()
                        : "This node reaches no majority of the voters: topics cannot be changed, and leaders are not replaced.",
                domains.stream()
                        .map(each -> new FailureDomain(each.rack(), each.nodes(), !critical.contains(each)))
                        .toList(),
                risks,
                totalRisks);
    }

    /** After {@link #run}: whether the cluster needs this node until others have started or caught up. */
    boolean isNeededForNow(int node) {
        return nodes(awaitingOthers).contains(node);
    }

    private Finding diagnoseVoters(Domain lost, int majority) {
        List<Integer> voters = controllers.voters();
        String detail;
        if (running.size() < majority) {
            detail = "No active controller answers. Start those of the voters " + voters
                    + " that are down. If half of them have lost their disks, see 'jofka raft recover --help'.";
        } else if (lost.survivors(voters) >= majority) {
            detail = "The voters "
                    + voters.stream().filter(node -> !running.contains(node)).toList()
                    + " are down or catching up. Start them, with an empty data directory if theirs is lost.";
        } else if (voters.size() < SAFE_COPIES) {
            detail = "The only voters are " + voters
                    + ". List three controllers in server.cluster.peers of all nodes, and start them.";
        } else {
            detail = "One rack has at least half of the voters. Put the controllers into three racks.";
        }
        return new Finding("voters", detail, null, running.size() >= majority && lost.survivors(voters) >= majority);
    }

    private List<Finding> diagnoseSettings() {
        List<Finding> findings = new ArrayList<>();
        if (Boolean.parseBoolean(image.nodeConfigs("").get(NodeConfigKeys.RECOVERY_MODE))) {
            findings.add(new Finding(
                    "settings",
                    "The cluster is in recovery mode, in which no record expires, so its disks fill up. Elect the leaders, and check the retention and cleanup policy of all topics, which may be outdated. Then end the mode.",
                    RecoveryMargins.awaitsElections(image)
                            ? "jofka node elect"
                            : "jofka config reset --all-nodes " + NodeConfigKeys.RECOVERY_MODE));
        }
        for (int node : controllers.listed()) {
            if (controllers.voters().contains(node)) {
                continue;
            }
            findings.add(
                    controllers.removed().contains(node)
                            ? new Finding(
                                    "settings",
                                    "Node " + node
                                            + " was removed from the voters. Delete it from server.cluster.peers, or add it again.",
                                    "jofka raft add " + node)
                            : new Finding(
                                    "settings",
                                    "Node " + node
                                            + " is listed but does not vote. It will when three or more controllers are listed, and all of them run with the same server.cluster.peers.",
                                    null));
        }
        controllers.voters().stream()
                .filter(node -> !controllers.listed().contains(node))
                .forEach(node -> findings.add(new Finding(
                        "settings",
                        "Node " + node + " votes but is not listed. Add it to server.cluster.peers, or remove it.",
                        "jofka raft remove " + node)));
        return findings;
    }

    private void check(TopicImage topic, int minInSync) {
        Map<Finding, Set<Domain>> found = new LinkedHashMap<>();
        topic.partitions().stream()
                .map(partition -> new Layout(
                        partition.target(),
                        partition.isr().stream().filter(this::isOnline).toList()))
                .distinct()
                .forEach(layout -> {
                    int needed = Math.min(minInSync, layout.replicas().size());
                    for (Domain lost : domains) {
                        if (lost.survivors(layout.inSync()) < needed) {
                            found.computeIfAbsent(diagnosePartition(topic, layout, needed, lost), _ -> new HashSet<>())
                                    .add(lost);
                        }
                    }
                });
        report(topic.name(), found);
    }

    private boolean isOnline(int node) {
        return image.node(node).filter(known -> !known.fenced()).isPresent();
    }

    private Finding diagnosePartition(TopicImage topic, Layout layout, int needed, Domain lost) {
        List<Integer> replicas = layout.replicas();
        String name = (topic.internal() ? "Internal topic " : "Topic ") + topic.name();
        String setMinimum = "jofka config set --topic " + topic.name() + " min.insync.replicas=";
        String replicate = "jofka topic replicate " + topic.name() + " " + SAFE_COPIES;
        String first = brokers < SAFE_COPIES ? " The cluster needs three brokers first." : "";
        if (layout.inSync().isEmpty()) {
            return new Finding(
                    "offline",
                    name
                            + " has partitions without a leader. Start the brokers that are down. If that does not help, elect leaders.",
                    "jofka node elect");
        }
        if (lost.survivors(replicas) >= needed) {
            return new Finding(
                    "out-of-sync",
                    name
                            + " has replicas that are not in sync. Start the brokers that are down, and wait. If all run, look for damage with 'jofka topic describe' and 'jofka topic repair'.",
                    "jofka node await-sync",
                    true);
        }
        if (replicas.size() == 1) {
            return new Finding(
                    "replicas", name + " has only one replica." + first, replicate + " && jofka node await-sync");
        }
        if (replicas.size() == needed) {
            return new Finding(
                    "min-insync",
                    name + " takes writes only while all its " + needed + " replicas are in sync." + first,
                    needed < SAFE_COPIES ? replicate : setMinimum + (needed - 1));
        }
        return racks(domains).size() < SAFE_COPIES
                ? new Finding(
                        "racks", name + " has too many replicas in one rack. Put the brokers into three racks.", null)
                : new Finding("racks", name + " has too many replicas in one rack.", "jofka node balance");
    }

    private void report(@Nullable String topic, Map<Finding, Set<Domain>> found) {
        found.forEach((finding, lost) -> {
            critical.addAll(lost);
            if (finding.isTemporary()) {
                awaitingOthers.addAll(lost);
            }
            if (++totalRisks <= MAX_RISKS) {
                risks.add(new ResilienceRisk(
                        finding.cause(), topic, nodes(lost), racks(lost), finding.detail(), finding.command()));
            }
        });
    }

    private String summary() {
        if (!nodes(critical).isEmpty()) {
            return "The cluster does not survive the loss of node " + joinWithOr(nodes(critical)) + ".";
        }
        if (!critical.isEmpty()) {
            return "The cluster survives the loss of any one node, but not of rack " + joinWithOr(racks(critical))
                    + ".";
        }
        return "The cluster survives the loss of any one node" + (racks(domains).isEmpty() ? "." : " or rack.");
    }

    private static String joinWithOr(List<?> names) {
        String others =
                names.stream().limit(names.size() - 1L).map(String::valueOf).collect(Collectors.joining(", "));
        return (others.isEmpty() ? "" : others + " or ") + names.getLast();
    }

    private static List<Integer> nodes(Collection<Domain> among) {
        return among.stream()
                .filter(each -> each.rack() == null)
                .map(each -> each.nodes().getFirst())
                .sorted()
                .toList();
    }

    private static List<String> racks(Collection<Domain> among) {
        return among.stream()
                .flatMap(each -> Stream.ofNullable(each.rack()))
                .sorted()
                .toList();
    }
}
