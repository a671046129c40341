package io.jofka.node.links.machine;

/**
 * How far a copy may be compacted. Its batches arrive before its settings, and the source may have stopped compacting in between. So only
 * the records count that were here before a round read the settings. Pure.
 *
 * @param offset up to which the copy may be compacted
 * @param nextOffset the end that it had at {@code nextMs}
 */
public record CompactionLimit(long offset, long nextOffset, long nextMs) {
    /** @param settingsMs when the source had the settings that the copy has */
    public CompactionLimit after(long settingsMs, long end, long nowMs) {
        return settingsMs > nextMs ? new CompactionLimit(nextOffset, end, nowMs) : this;
    }
}
