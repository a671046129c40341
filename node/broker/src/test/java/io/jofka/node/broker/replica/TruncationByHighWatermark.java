package io.jofka.node.broker.replica;

import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.storage.Log;

/** The planted bug that KIP-101 fixed: in a new leader epoch, followers truncate to their high watermark. */
final class TruncationByHighWatermark {
    private TruncationByHighWatermark() {}

    static void cut(FollowerReplicas followers, MetadataImage before, MetadataImage next) {
        for (FollowerReplica replica : followers.all()) {
            int p = replica.partition().partition();
            Log log = replica.log();
            boolean news = ReplicaController.partition(before, p).leaderEpoch()
                    < ReplicaController.partition(next, p).leaderEpoch();
            if (log != null && news && log.logEndOffset() > replica.highWatermark()) {
                log.truncateTo(replica.highWatermark());
            }
        }
    }
}
