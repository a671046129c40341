package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says what a promotion without the source loses, from what the last rounds have stored. Pure. */
final class FailoverLosses {
    private FailoverLosses() {}

    static Report of(List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local, ProgressRow progress) {
        Report report = new Report();
        if (progress.getErrorsCount() > 0) {
            report.note(
                    "link-had-errors",
                    "The link has had errors since " + Instant.ofEpochMilli(progress.getErrorsSinceMs())
                            + ", so what they name may be older, or missing. "
                            + String.join(" ", progress.getErrorsList()),
                    "");
        }
        progress.getNotesList().forEach(note -> report.note("sites-differ", note, ""));
        Map<Long, List<String>> byTime = new TreeMap<>();
        for (TopicCopy copy : copies) {
            byTime.computeIfAbsent(LinkRows.completeUntilMs(progress, copy.name()), _ -> new ArrayList<>())
                    .add(copy.name());
            if (!copy.isFollowing()) {
                report.findings()
                        .add(Finding.note(
                                "copy-stopped",
                                copy.name(),
                                copy.stopReason(),
                                "Check its records before clients read them."));
            }
        }
        byTime.forEach((ms, names) -> report.note(
                "records-missing",
                ms == 0
                        ? "These copies are not known to have ever had all records of the source: %s."
                        : "Records that the source got after " + Instant.ofEpochMilli(ms) + " may be missing in %s.",
                "",
                names));
        report.note(
                "open-transaction",
                "Open transactions are aborted in %s. Other partitions may have committed them.",
                "",
                local.entrySet().stream()
                        .filter(one -> one.getValue().lastStableOffset()
                                < one.getValue().highWatermark())
                        .map(one -> one.getKey() + " (offset " + one.getValue().lastStableOffset() + ")")
                        .sorted()
                        .toList());
        String copied = progress.getOffsetsMs() == 0
                ? "were copied last"
                : "they had at " + Instant.ofEpochMilli(progress.getOffsetsMs()) + " or a little later";
        return report.note(
                "offsets-older",
                "Groups continue at the offsets that " + copied
                        + ", so they may read records again. Where a group has none, its auto.offset.reset decides.",
                "");
    }
}
