package io.jofka.node.links.sync;

import com.google.common.hash.Hashing;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.LinkRows;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The groups that were promoted before their topics. The link never changes their offsets again, unless they are promoted once more. */
record MovedGroups(LinkContext context, String link) {
    boolean contains(String group) {
        return LinkRows.movedGroup(context.image(), link, group).isPresent();
    }

    /** All at once, with what each has committed at the source. */
    void add(Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource, Announcement announcement) {
        context.table().change((image, rows) -> {
            announcement.require(image);
            atSource.forEach((group, offsets) -> rows.put(
                    LinkRows.groupKey(link, group),
                    MovedGroupRow.newBuilder()
                            .putAllChecksums(checksums(offsets))
                            .build()));
        });
    }

    /** The topics in which a moved group has committed other offsets at the source since its promotion. */
    List<String> changedTopics(String group, Map<SourcePartition, SourceAdmin.CommittedOffset> atSource) {
        Map<String, Long> before = LinkRows.movedGroup(context.image(), link, group)
                .map(MovedGroupRow::getChecksumsMap)
                .orElse(Map.of());
        return checksums(atSource).entrySet().stream()
                .filter(topic -> !topic.getValue().equals(before.get(topic.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, Long> checksums(Map<SourcePartition, SourceAdmin.CommittedOffset> offsets) {
        Map<String, Long> sums = new TreeMap<>();
        offsets.forEach((partition, committed) -> sums.merge(
                partition.topic(),
                Hashing.sha256()
                        .newHasher()
                        .putInt(partition.number())
                        .putLong(committed.offset())
                        .hash()
                        .asLong(),
                (one, other) -> one ^ other));
        return sums;
    }
}
