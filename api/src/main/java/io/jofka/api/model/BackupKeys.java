package io.jofka.api.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Idempotency keys of another cluster. Send the topics first.
 *
 * @param topicIds from the cut
 * @param nextProducerId from the cut; the cluster then assigns none that the other may have used
 * @param batches of one partition of {@link #TOPIC}, in Base64
 * @param stableOffset of that partition in the cut
 */
public record BackupKeys(
        @Nullable Map<String, String> topicIds,
        @Nullable Long nextProducerId,
        @Nullable String batches,
        @Nullable Long stableOffset) {
    /** The only internal topic that a cut can have. */
    public static final String TOPIC = "__idempotency";
}
