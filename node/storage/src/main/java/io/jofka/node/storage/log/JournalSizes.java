package io.jofka.node.storage.log;

import io.jofka.node.storage.StorageConfig;

/** The sizes that follow from the size of the whole journal. */
record JournalSizes(long totalBytes) {
    boolean isEnabled() {
        return totalBytes >= StorageConfig.MIN_JOURNAL_BYTES;
    }

    /** A tiny journal, as in simulations, has small blocks. */
    int blockBytes() {
        return totalBytes < 1 << 20 ? JournalFrame.SECTOR_BYTES : JournalFrame.BLOCK_BYTES;
    }

    long fileBytes() {
        return inBlocks(totalBytes / 2);
    }

    int frameBytes() {
        return (int) inBlocks(Math.min(JournalFrame.MAX_BYTES, totalBytes / 4));
    }

    /** A log with more new bytes is flushed itself: writing them twice would cost more than its own flush. */
    int maxEntryBytes() {
        return Math.min(1 << 20, frameBytes() / 2);
    }

    /** A file grows by at least this much, so that most small frames overwrite zeros. */
    int growthBytes() {
        return (int) inBlocks(frameBytes() / 16);
    }

    private long inBlocks(long bytes) {
        return bytes - bytes % blockBytes();
    }
}
