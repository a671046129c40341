package io.jofka.node.metadata;

/**
 * The leader epoch of a partition says whether it is a read-only copy of another cluster's partition, and the epoch of a batch says whether
 * the batch was copied. So every replica, upload and backup can tell without any further state.
 *
 * <p>A partition that a link has followed, or may have followed before a recovery, has epochs above 2^30. There, odd epochs are those of a copy, and a new leader adds two.
 */
public final class CopyEpochs {
    public static final int LINKED = 1 << 30;

    private CopyEpochs() {}

    public static boolean isCopy(int epoch) {
        return epoch > LINKED && (epoch & 1) == 1;
    }

    /** Whether the topic is a copy. All its partitions change together. */
    public static boolean isCopy(TopicImage topic) {
        return !topic.partitions().isEmpty()
                && isCopy(topic.partitions().getFirst().leaderEpoch());
    }

    /** The epoch of the next leader. */
    public static int next(int epoch) {
        return epoch + (epoch > LINKED ? 2 : 1);
    }

    /** The partition in its next epoch, in which a copy is writable and a writable partition is a copy. */
    public static PartitionImage switched(PartitionImage old) {
        int epoch = old.leaderEpoch();
        return old.inEpoch(isCopy(epoch) ? asWritable(epoch) : asCopy(epoch));
    }

    /** The first epoch from this one on in which the partition is a copy. */
    public static int asCopy(int epoch) {
        return isCopy(epoch) ? epoch : Math.max(epoch, LINKED) + 1;
    }

    /** The first epoch from this one on in which the partition accepts producers. */
    public static int asWritable(int epoch) {
        return isCopy(epoch) ? epoch + 1 : epoch;
    }
}
