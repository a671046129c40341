package io.jofka.api.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Idempotency keys of another cluster. Send the next producer id first, then the batches, and then the topics.
 *
 * @param restore the number that the first request has returned
 * @param topicIds from the cut
 * @param nextProducerId from the cut; the cluster then assigns none that the other may have used
 * @param batches of one partition of {@link #TOPIC}, in Base64
 * @param stableOffset of that partition in the cut
 */
public record BackupKeys(
        @Nullable Long restore,
        @Nullable Map<String, String> topicIds,
        @Nullable Long nextProducerId,
        @Nullable String batches,
        @Nullable Long stableOffset) {
    /** The only internal topic that a cut can have. */
    public static final String TOPIC = "__idempotency";

    /** Whether a topic has the mark of an unfinished restore from a folder: a value of this configuration just below its maximum. */
    public static boolean isBeingRestored(Map<String, String> topicConfigs) {
        String limit = topicConfigs.get("message.timestamp.after.max.ms");
        return limit != null && limit.matches("\\d{19}") && (Long.MAX_VALUE - 1 - Long.parseLong(limit)) >>> 7 == 0;
    }
}
