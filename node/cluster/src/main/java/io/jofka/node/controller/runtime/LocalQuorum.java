package io.jofka.node.controller.runtime;

import io.jofka.node.common.Clock;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.QuorumView;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import java.util.List;

/** Describes the quorum as this node's engine sees it. Thread-safe. */
record LocalQuorum(MetadataLog log, Clock clock) {
    /** Queries the engine, which may block. */
    Quorum current() {
        return of(log.status());
    }

    Quorum of(QuorumView view) {
        return new Quorum(
                view.leader(),
                view.term(),
                view.committedOffset(),
                voters(view, view.voters()),
                voters(view, view.observers()));
    }

    private List<Voter> voters(QuorumView view, List<QuorumView.Voter> which) {
        long now = clock.wallMs();
        return which.stream()
                .map(voter -> {
                    boolean self = voter.nodeId() == view.nodeId();
                    long end = self ? view.logEndOffset() : voter.logEndOffset();
                    return new Voter(
                            voter.nodeId(),
                            voter.directoryId().toString(),
                            end,
                            end < 0 ? -1 : Math.max(0, view.logEndOffset() - end),
                            self ? 0 : ago(now, voter.lastFetchMs()),
                            self && view.leader() == view.nodeId() ? 0 : ago(now, voter.lastCaughtUpMs()));
                })
                .toList();
    }

    private static long ago(long nowMs, long thenMs) {
        return thenMs < 0 ? -1 : Math.max(0, nowMs - thenMs);
    }
}
