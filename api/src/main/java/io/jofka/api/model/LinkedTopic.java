package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A topic that a link selects.
 *
 * @param state planned, skipped, following, promoted, rehearsal, diverged, source-gone, stale or unsupported
 * @param lag offsets that the source has and the copy lacks; after a promotion, those that the source has got since. Null if the source was not asked, or did not respond
 * @param completeUntil the copy has all that the source had at this time
 * @param detail why the topic is skipped or stopped, or from where a promoted topic lacks records of the source
 * @param sourceOnly after a promotion, the offsets that only the source has, such as 0:17-29,1:20-25
 */
public record LinkedTopic(
        String name,
        String state,
        int partitions,
        @Nullable Long lag,
        @Nullable Instant completeUntil,
        @Nullable String detail,
        @Nullable String sourceOnly) {}
