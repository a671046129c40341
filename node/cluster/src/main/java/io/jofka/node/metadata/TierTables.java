package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads the state of tiered storage from the tables of an image. */
public final class TierTables {
    /** The table with the generation, the tiered topics and the retired folders. */
    public static final String STATE = "tier";

    /** The table with a {@link RemoteLog} for each partition that has committed one. */
    public static final String POINTERS = "tier.pointers";

    /** The table with the progress of a restore from the store. */
    public static final String RESTORE = "tier.restore";

    /** Prefix of its rows, by the id of a topic that came back with its whole cluster: the id that the topic had first. */
    public static final String FIRST_ID = "first-id/";

    /** By the id of a topic whose restore is unfinished: the id of the only producer that may write to it. */
    public static final String RESTORING = "tier.restoring";
    /** Row with the name of the cluster's folder in the store. It exists once a node has started with a store. */
    public static final String GENERATION = "generation";

    /** Prefix of the rows of tiered topics, by id. The value is the activation: a number that is used once. */
    public static final String TOPIC = "topic/";

    /** Prefix of the rows of folders whose topic was deleted or is no longer tiered, until they are emptied. */
    public static final String RETIRED = "retired/";

    private TierTables() {}

    public static Optional<String> generation(ClusterImage image) {
        return text(image, GENERATION);
    }

    /** Empty if the topic is not tiered. Its config is not enough: it may have been set before a store existed. */
    public static Optional<String> activation(ClusterImage image, UUID topic) {
        return image.table(STATE).rows().isEmpty() ? Optional.empty() : text(image, TOPIC + topic);
    }

    /** The folder of a tiered topic, ending with a slash. */
    public static Optional<String> directory(ClusterImage image, UUID topic) {
        return activation(image, topic)
                .map(activation -> generation(image).orElseThrow() + "/" + topic + "." + activation + "/");
    }

    /** Empty if the topic is not tiered. */
    public static Optional<RemoteLog> log(ClusterImage image, TopicPartition partition) {
        return directory(image, partition.topicId()).map(topicDirectory -> {
            String directory = topicDirectory + partition.partition() + "/";
            ByteString row = image.table(POINTERS).rows().get(pointerKey(image, partition));
            return row == null
                    ? new RemoteLog(directory, 0, 0, RemoteLog.ManifestRef.NONE)
                    : RemoteLog.decode(directory, row);
        });
    }

    /** For a partition of a tiered topic. */
    public static String pointerKey(ClusterImage image, TopicPartition partition) {
        return activation(image, partition.topicId()).orElseThrow() + "/" + partition.partition();
    }

    /** The id that a topic had before any restore of its whole cluster. */
    public static String firstId(ClusterImage image, UUID topic) {
        return lineage(image, topic).split(" ", 2)[0];
    }

    /** The first id of a topic and, after a space each, the numbers of the restores that led to it. */
    public static String lineage(ClusterImage image, UUID topic) {
        ByteString known = image.table(RESTORE).rows().get(FIRST_ID + topic);
        return known == null ? topic.toString() : known.toStringUtf8();
    }

    /**
     * The row of {@link #RESTORE} by which a restored topic continues the idempotency keys of its backup.
     *
     * @param restore a revision of that table, so later restores have higher numbers
     */
    public static Map<String, Optional<ByteString>> lineageRow(UUID topic, String savedLineage, long restore) {
        return Map.of(FIRST_ID + topic, Optional.of(ByteString.copyFromUtf8(savedLineage + " " + restore)));
    }

    /** By the first id of topics that were restored here and deleted again: the end of the last gap in their first partition. */
    public static Map<String, Long> endsOfDeletedGaps(ClusterImage image) {
        Map<String, Long> ends = new HashMap<>();
        image.table(RESTORE).rows().keySet().stream()
                .filter(key -> key.startsWith(FIRST_ID))
                .map(key -> UUID.fromString(key.substring(FIRST_ID.length())))
                .filter(id -> image.topic(id).isEmpty())
                .forEach(id -> OffsetGaps.of(image, new TopicPartition(id, 0))
                        .forEach(gap -> ends.merge(firstId(image, id), gap.end(), Math::max)));
        return ends;
    }

    /** The keys of {@link #STATE} that have this prefix, without it. */
    public static List<String> keys(ClusterImage image, String prefix) {
        return image.table(STATE).rows().subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    private static Optional<String> text(ClusterImage image, String key) {
        return Optional.ofNullable(image.table(STATE).rows().get(key)).map(ByteString::toStringUtf8);
    }
}
