package io.jofka.node.links.state;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.jofka.node.access.AclRule;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.CompactedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.proto.QueuesRow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Reads the rows of links from an image, and names their keys. */
public final class LinkRows {
    private static final String LINK = "link/";
    private static final String PROGRESS = "progress/";
    private static final String ACL = "acl/";
    private static final String GROUP = "group/";
    private static final String QUEUES = "queues/";

    private LinkRows() {}

    /** Sorted by name. */
    public static List<LinkRow> links(ClusterImage image) {
        return below(image, LINK).values().stream()
                .map(row -> parse(LinkRow.parser(), row))
                .toList();
    }

    public static Optional<LinkRow> link(ClusterImage image, String name) {
        return row(image, linkKey(name), LinkRow.parser());
    }

    /** The rows of a link's topics by name, including those of topics that were deleted here. */
    public static SortedMap<String, LinkedTopicRow> topics(ClusterImage image, String link) {
        SortedMap<String, LinkedTopicRow> topics = new TreeMap<>();
        below(image, LinkedTopics.TOPIC)
                .forEach(
                        (key, row) -> topics.put(key.substring(LinkedTopics.TOPIC.length()), LinkedTopics.decode(row)));
        topics.values().removeIf(row -> !row.getLink().equals(link));
        return topics;
    }

    /** The copies of a link: following, stopped or in a rehearsal. Sorted by name. */
    public static List<TopicCopy> copies(ClusterImage image, String link) {
        List<TopicCopy> copies = withPromoted(image, link);
        copies.removeIf(copy -> TopicCopy.isPromoted(copy.row()));
        return copies;
    }

    /** All topics of a link that exist here. */
    public static List<TopicCopy> withPromoted(ClusterImage image, String link) {
        List<TopicCopy> all = new ArrayList<>();
        for (LinkedTopicRow row : topics(image, link).values()) {
            image.topic(UUID.fromString(row.getTopicId())).ifPresent(topic -> all.add(new TopicCopy(topic, row)));
        }
        return all;
    }

    /** Whether a planned promotion is waiting for the source. */
    public static boolean isPromoting(ClusterImage image, String link, long nowMs) {
        return link(image, link).map(LinkRow::getPromotingUntilMs).orElse(0L) > nowMs;
    }

    /** The topics whose clients have moved to this cluster. Rehearsals and deleted topics do not count. */
    public static List<String> promoted(ClusterImage image, String link) {
        var all = withPromoted(image, link).stream();
        return TopicCopy.names(
                all.filter(copy -> TopicCopy.isPromoted(copy.row())).toList());
    }

    /** The row of a topic that a standby link has not promoted, or only for a rehearsal. It is also there while the link creates the copy anew. */
    public static Optional<LinkedTopicRow> standbyRow(ClusterImage image, String topic) {
        return LinkedTopics.row(image, topic)
                .filter(row -> !TopicCopy.isPromoted(row))
                .filter(row -> link(image, row.getLink())
                        .filter(LinkRow::getIsStandby)
                        .filter(link -> !link.getPaused()
                                || image.topic(UUID.fromString(row.getTopicId()))
                                        .isPresent())
                        .isPresent());
    }

    public static boolean hasPromoted(ClusterImage image, String link) {
        return !promoted(image, link).isEmpty();
    }

    /** Whether all changes of the source follow. Once a migration has promoted topics, clearing out the source must change nothing here. */
    public static boolean mirrors(ClusterImage image, LinkRow link) {
        return link.getIsStandby() || !hasPromoted(image, link.getName());
    }

    public static ProgressRow progress(ClusterImage image, String link) {
        return row(image, progressKey(link), ProgressRow.parser()).orElse(ProgressRow.getDefaultInstance());
    }

    /** Until when a copy has all that its source had; 0 if it never had. */
    public static long completeUntilMs(ProgressRow progress, String topic) {
        return progress.getBehindOrDefault(topic, progress.getCompleteUntilMs());
    }

    /** How far the source of a standby link has compacted a partition; 0 if that is not known. */
    public static long compactedAtSource(ProgressRow progress, TopicPartition partition) {
        CompactedOffsets ofTopic =
                progress.getCompactedOrDefault(partition.topicId().toString(), CompactedOffsets.getDefaultInstance());
        return partition.partition() < ofTopic.getOffsetsCount() ? ofTopic.getOffsets(partition.partition()) : 0;
    }

    /** The keys of the ACLs that a link has added. */
    public static Set<String> aclKeys(ClusterImage image, String link) {
        return below(image, ACL + link + "/").keySet();
    }

    public static Optional<MovedGroupRow> movedGroup(ClusterImage image, String link, String group) {
        return row(image, groupKey(link, group), MovedGroupRow.parser());
    }

    public static Set<String> groupKeys(ClusterImage image, String link) {
        return below(image, GROUP + link + "/").keySet();
    }

    public static String groupKey(String link, String group) {
        return GROUP + link + "/" + Hashing.sha256().hashString(group, StandardCharsets.UTF_8);
    }

    /** The rows with the state of queues, whose keys all begin with {@link #queuesKey}. */
    public static Map<String, ByteString> queueRows(ClusterImage image, String link) {
        return below(image, queuesKey(link));
    }

    public static Optional<QueuesRow> queues(ClusterImage image, String link) {
        return row(image, queuesKey(link), QueuesRow.parser());
    }

    public static String queuesKey(String link) {
        return QUEUES + link + "/";
    }

    public static String linkKey(String link) {
        return LINK + link;
    }

    public static String topicKey(String topic) {
        return LinkedTopics.TOPIC + topic;
    }

    public static String progressKey(String link) {
        return PROGRESS + link;
    }

    public static String aclKey(String link, AclRule acl) {
        String fields = String.join(
                "\0",
                acl.resource().type().name(),
                acl.resource().name(),
                acl.pattern().name(),
                acl.principal(),
                acl.host(),
                acl.operation().name(),
                acl.permission().name());
        return ACL + link + "/" + Hashing.sha256().hashString(fields, StandardCharsets.UTF_8);
    }

    private static <T> Optional<T> row(ClusterImage image, String key, Parser<T> parser) {
        return Optional.ofNullable(image.table(FeatureTable.LINKS).rows().get(key))
                .map(row -> parse(parser, row));
    }

    private static Map<String, ByteString> below(ClusterImage image, String prefix) {
        return image.table(FeatureTable.LINKS).rows().subMap(prefix, prefix + Character.MAX_VALUE);
    }

    private static <T> T parse(Parser<T> parser, ByteString row) {
        try {
            return parser.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the row of a link is unreadable", e);
        }
    }
}
