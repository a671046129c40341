package io.jofka.node.tier.upload;

/**
 * @param intervalMs the longest time that a record waits for its upload
 * @param deleteDelayMs how long readers may still use an object that was removed; all other periods derive from it
 * @param bytesPerSecond of all uploads of the node; 0 is unlimited
 * @param maxObjects per partition
 */
public record UploadSettings(
        long intervalMs,
        long deleteDelayMs,
        long bytesPerSecond,
        int maxProducers,
        long producerExpiryMs,
        int objectBytes,
        int blockBytes,
        int maxObjects) {
    public static UploadSettings of(
            long intervalMs, long deleteDelayMs, long bytesPerSecond, int maxProducers, long producerExpiryMs) {
        return new UploadSettings(
                intervalMs,
                deleteDelayMs,
                bytesPerSecond,
                maxProducers,
                producerExpiryMs,
                128 << 20,
                256 << 10,
                100_000);
    }

    public UploadSettings withSizes(int object, int block, int objects) {
        return new UploadSettings(
                intervalMs, deleteDelayMs, bytesPerSecond, maxProducers, producerExpiryMs, object, block, objects);
    }

    /** From 0.5 to 16 seconds by default. */
    long retryMs(int failures) {
        return Math.clamp(deleteDelayMs / 600, 1L, 500L) << Math.min(failures, 5);
    }

    /** After this time, an hour by default, a failed put is no longer expected to take effect. */
    long latePutMs() {
        return 12 * deleteDelayMs;
    }

    /** A day by default. */
    long sweepMs() {
        return Math.max(1, 288 * deleteDelayMs);
    }

    long scrubMs() {
        return 7 * sweepMs();
    }
}
