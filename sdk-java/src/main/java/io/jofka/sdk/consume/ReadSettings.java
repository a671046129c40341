package io.jofka.sdk.consume;

import java.time.Duration;

/**
 * Settings for fetching records.
 *
 * @param maxBytes maximum size of a response; a single batch may be larger
 * @param aheadBytes a partition with fewer buffered bytes than this is fetched
 * @param bufferBytes fetching pauses while more bytes than this are buffered in total
 * @param maxWait how long a node may delay an empty response
 * @param reset where to continue if the log does not have the offset
 * @param committedOnly whether to skip records of open and aborted transactions
 */
public record ReadSettings(
        int maxBytes,
        int aheadBytes,
        long bufferBytes,
        Duration maxWait,
        Reset reset,
        boolean committedOnly,
        boolean failsOnMissingTopic) {
    /** Where to start reading if there is no valid offset. */
    public enum Reset {
        EARLIEST,
        LATEST,
        NONE;

        /** The name in the REST contract. */
        public String wireName() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }
}
