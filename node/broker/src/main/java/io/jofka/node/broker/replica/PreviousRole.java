package io.jofka.node.broker.replica;

import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.UndecidedIsr;
import java.util.List;
import java.util.Optional;

/**
 * What this node knows about a partition from the role that it had before.
 *
 * @param ended transactions whose markers are not below the high watermark
 */
record PreviousRole(
        long highWatermark, UndecidedIsr undecidedIsr, List<EndedTransaction> ended, Optional<ShorterLog> shorter) {
    static final PreviousRole NONE = new PreviousRole(0, UndecidedIsr.NONE, List.of(), Optional.empty());

    /** A leader that lacked records of this replica, and was therefore about to resign. */
    record ShorterLog(int node, long endOffset) {}

    /** If another election came first, that node is still electable, and the high watermark must wait for it. */
    long maxHighWatermark(PartitionImage image) {
        return shorter.filter(log -> image.isElectable(log.node()))
                .map(ShorterLog::endOffset)
                .orElse(Long.MAX_VALUE);
    }
}
