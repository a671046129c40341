package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import io.jofka.api.model.Finding;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.FindingRow;
import io.jofka.node.links.proto.LinkReport;
import io.jofka.node.links.proto.NodeReport;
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

/** What the online brokers report about their links at one moment. */
public record NodeReports(SortedMap<Integer, Optional<NodeReport>> byNode) {
    public static final Network.Call CALL = new Network.Call("LINK_STATUS", Network.Lane.CONTROL);
    private static final int TIMEOUT_MS = 3_000;

    /** Blocks. */
    static NodeReports collect(LinkContext context) {
        Platform platform = context.platform();
        SortedMap<Integer, CompletableFuture<Optional<NodeReport>>> asked = new TreeMap<>();
        for (NodeImage node : context.image().nodes()) {
            if (node.id() == platform.nodeId()) {
                NodeReport own = context.ownReport().get();
                asked.put(node.id(), CompletableFuture.completedFuture(Optional.of(own)));
            } else if (node.broker() && !node.fenced()) {
                var answer = platform.net().call(node.id(), CALL, new byte[0], TIMEOUT_MS);
                var report =
                        answer.thenApply(bytes -> PeerRequests.parse(NodeReport.parser(), bytes, "unreadable report"));
                asked.put(node.id(), report.thenApply(Optional::of).exceptionally(_ -> Optional.empty()));
            }
        }
        return new NodeReports(new TreeMap<>(Maps.transformValues(asked, CompletableFuture::join)));
    }

    /** What the nodes have found when they last copied. */
    Report of(String link) {
        Report all = new Report();
        byNode.forEach((node, answer) -> {
            LinkReport report = of(answer, link);
            String prefix = "Node " + node + ": ";
            all.add("node-unavailable", answer.isEmpty() ? List.of(node) : List.of());
            report.getErrorsList().forEach(error -> all.add("copy-failed", "", prefix + error));
            for (FindingRow row : report.getFindingsList()) {
                String message = (row.getSeverity().equals("error") ? prefix : "") + row.getMessage();
                var finding = new Finding(
                        row.getSeverity(), row.getCode(), row.getSubject(), message, row.getRemedy(), List.of());
                all.findings().add(finding);
            }
        });
        return all;
    }

    static FindingRow row(Finding finding) {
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
                .anyMatch(answer -> answer.isEmpty() || of(answer, link).getIsCommitting());
    }

    /** The partitions of a copy whose leaders do not know that the source's log continues theirs. */
    List<SourcePartition> uncompared(TopicCopy copy) {
        Map<Integer, Set<Integer>> compared = new HashMap<>();
        byNode.forEach((node, answer) -> {
            var numbers = of(answer, copy.row().getLink())
                    .getComparedMap()
                    .get(copy.row().getTopicId());
            compared.put(node, numbers == null ? Set.of() : Set.copyOf(numbers.getNumbersList()));
        });
        return copy.topic().partitions().stream()
                .filter(one -> !compared.getOrDefault(one.leader(), Set.of()).contains(one.partition()))
                .map(one -> new SourcePartition(copy.name(), one.partition()))
                .toList();
    }

    private static LinkReport of(Optional<NodeReport> answer, String link) {
        return answer.map(report -> report.getLinksMap().get(link)).orElse(LinkReport.getDefaultInstance());
    }
}
