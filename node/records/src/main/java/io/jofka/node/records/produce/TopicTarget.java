package io.jofka.node.records.produce;

import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import java.util.function.Predicate;

/**
 * The topic of a produce request, with settings from a single metadata image.
 *
 * @param maxMessageBytes maximum batch size, the effective {@code max.message.bytes} of the topic
 * @param retentionMs after which records are deleted; {@link Long#MAX_VALUE} if never
 * @param isHeld whether a queue keeps the records of a topic beyond that
 * @param codec compression of batches that this node builds
 */
public record TopicTarget(
        TopicImage topic,
        int partitions,
        int maxMessageBytes,
        Compression codec,
        long retentionMs,
        Predicate<String> isHeld,
        TopicRules rules) {
    /** For records that were checked when they were first given. */
    TopicTarget withoutRules() {
        return new TopicTarget(topic, partitions, maxMessageBytes, codec, retentionMs, isHeld, TopicRules.NONE);
    }

    /** Responds with 404 if the topic does not have this partition. */
    public void requirePartition(int partition) {
        if (partition < 0 || partition >= partitions) {
            throw new ProblemException(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic '" + topic.name() + "' has no partition " + partition + "; it has " + partitions + ".");
        }
    }
}
