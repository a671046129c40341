package io.jofka.node.links.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.TopicImage;
import java.util.Optional;
import java.util.Set;

/** Reads from an image which topics are copies that links keep. */
public final class LinkedTopics {
    /** Prefix of the rows of topics, by name. */
    public static final String TOPIC = "topic/";

    /** The settings that a copy takes from its source. The others, such as those of replication and tiering, are local. */
    public static final Set<String> COPIED_KEYS = Set.of(
            "cleanup.policy",
            "compression.type",
            "compression.gzip.level",
            "compression.lz4.level",
            "compression.zstd.level",
            "delete.retention.ms",
            "errors.deadletterqueue.group.enable",
            "max.compaction.lag.ms",
            "max.message.bytes",
            "message.timestamp.after.max.ms",
            "message.timestamp.before.max.ms",
            "message.timestamp.type",
            "min.cleanable.dirty.ratio",
            "min.compaction.lag.ms",
            "retention.bytes",
            "retention.ms",
            "schema.key",
            "schema.key.version",
            "schema.subjects",
            "schema.value",
            "schema.value.version",
            "segment.bytes",
            "segment.ms");

    private LinkedTopics() {}

    /** The row with this name, which may be that of a topic that was deleted. */
    public static Optional<LinkedTopicRow> row(ClusterImage image, String topic) {
        return Optional.ofNullable(image.table(FeatureTable.LINKS).rows().get(TOPIC + topic))
                .map(LinkedTopics::decode);
    }

    /** The row of a topic that is a copy; empty for all other topics. */
    public static Optional<LinkedTopicRow> copy(ClusterImage image, TopicImage topic) {
        return CopyEpochs.isCopy(topic) ? row(image, topic.name()) : Optional.empty();
    }

    public static LinkedTopicRow decode(ByteString row) {
        try {
            return LinkedTopicRow.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the row of a linked topic is unreadable", e);
        }
    }

    /** The sentence with which a change of a copy is rejected. */
    public static String readOnly(String topic, LinkedTopicRow row) {
        return "Topic '" + topic + "' is a read-only copy that link '" + row.getLink() + "' keeps. Promote it first";
    }
}
