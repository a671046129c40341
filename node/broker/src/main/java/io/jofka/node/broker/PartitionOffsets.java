package io.jofka.node.broker;

/** The offsets of a partition at one moment: the log start is inclusive, the others are exclusive. */
public record PartitionOffsets(
        long logStartOffset, long lastStableOffset, long highWatermark, long logEndOffset, int leaderEpoch) {
    public static final PartitionOffsets UNKNOWN = new PartitionOffsets(-1, -1, -1, -1, -1);
}
