package io.jofka.node.broker.replica;

import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.UndecidedIsr;
import java.util.List;

/**
 * What this node knows about a partition from the role that it had before.
 *
 * @param ended transactions whose markers are not below the high watermark
 */
record PreviousRole(long highWatermark, UndecidedIsr undecidedIsr, List<EndedTransaction> ended) {
    static final PreviousRole NONE = new PreviousRole(0, UndecidedIsr.NONE, List.of());
}
