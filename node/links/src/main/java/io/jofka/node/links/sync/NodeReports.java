package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.FindingRow;
import io.jofka.node.links.proto.LinkReport;
import io.jofka.node.links.proto.NodeReport;
import io.jofka.node.links.proto.PartitionNumbers;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.server.Platform;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What the online brokers report about their links at one moment. */
public record NodeReports(SortedMap<Integer, Optional<NodeReport>> byNode) {
    public static final Network.Call CALL = new Network.Call("LINK_STATUS", Network.Lane.CONTROL);
    private static final int TIMEOUT_MS = 3_000;

    /** Blocks. */
    public static NodeReports collect(Platform platform, Supplier<NodeReport> local) {
        Map<Integer, CompletableFuture<Optional<NodeReport>>> asked = new HashMap<>();
        for (NodeImage node : platform.images().current().nodes()) {
            if (node.id() == platform.nodeId()) {
                asked.put(node.id(), CompletableFuture.completedFuture(Optional.of(local.get())));
            } else if (node.broker() && !node.fenced()) {
                asked.put(
                        node.id(),
                        platform.net()
                                .call(node.id(), CALL, new byte[0], TIMEOUT_MS)
                                .thenApply(bytes -> Optional.of(
                                        PeerRequests.parse(NodeReport.parser(), bytes, "unreadable report")))
                                .exceptionally(_ -> Optional.empty()));
            }
        }
        SortedMap<Integer, Optional<NodeReport>> reports = new TreeMap<>();
        asked.forEach((node, report) -> reports.put(node, report.join()));
        return new NodeReports(reports);
    }

    /** What the nodes have found when they last copied. */
    Report of(String link) {
        Report all = new Report();
        byNode.forEach((node, answer) -> {
            LinkReport report = of(answer.orElse(NodeReport.getDefaultInstance()), link);
            String prefix = "Node " + node + ": ";
            all.add("node-unavailable", answer.isEmpty() ? List.of(node) : List.of());
            report.getErrorsList().forEach(error -> all.add("copy-failed", "", prefix + error));
            for (FindingRow row : report.getFindingsList()) {
                String message = (row.getSeverity().equals("error") ? prefix : "") + row.getMessage();
                all.findings()
                        .add(new Finding(row.getSeverity(), row.getCode(), row.getSubject(), message, row.getRemedy()));
            }
        });
        return all;
    }

    public static FindingRow row(Finding finding) {
        return FindingRow.newBuilder()
                .setSeverity(finding.severity())
                .setCode(finding.code())
                .setSubject(finding.subject())
                .setMessage(finding.message())
                .setRemedy(finding.remedy())
                .build();
    }

    /** Whether a node is committing offsets of groups for the link, or does not say. */
    boolean mayBeCommitting(String link) {
        return byNode.values().stream()
                .anyMatch(report ->
                        report.map(known -> of(known, link).getIsCommitting()).orElse(true));
    }

    /** The partitions of a copy whose leaders do not know that the source's log continues theirs. */
    List<SourcePartition> uncompared(TopicCopy copy) {
        Map<Integer, Set<Integer>> compared = new HashMap<>();
        byNode.forEach((node, report) -> report.ifPresent(known -> compared.put(
                node,
                Set.copyOf(of(known, copy.row().getLink())
                        .getComparedOrDefault(copy.row().getTopicId(), PartitionNumbers.getDefaultInstance())
                        .getNumbersList()))));
        return copy.topic().partitions().stream()
                .filter(one -> !compared.getOrDefault(one.leader(), Set.of()).contains(one.partition()))
                .map(one -> new SourcePartition(copy.name(), one.partition()))
                .toList();
    }

    private static LinkReport of(NodeReport report, String link) {
        return report.getLinksOrDefault(link, LinkReport.getDefaultInstance());
    }
}
