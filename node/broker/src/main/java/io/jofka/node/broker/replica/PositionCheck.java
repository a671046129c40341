package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.replica.proto.Diverged;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.broker.replica.proto.Restart;
import io.jofka.node.storage.Log.EpochEnd;
import org.jspecify.annotations.Nullable;

/** Compares the position of a follower with the log of its leader. */
final class PositionCheck {
    private PositionCheck() {}

    /** Why a position cannot be read; null if it can. */
    static @Nullable ReplicaFetchResult validate(ReplicaPosition position, LeaderReplica leader) {
        PartitionOffsets offsets = leader.offsets();
        if (leader.offline() != null || position.getLeaderEpoch() != offsets.leaderEpoch()) {
            return ReplicaFetchResult.newBuilder()
                    .setRefused("the partition is offline or at another leader epoch")
                    .build();
        }
        boolean loading = leader.tier().isLoading();
        Restart restart = leader.tier().restartOf(position);
        if (restart != null) {
            ReplicaFetchResult.Builder result = ReplicaFetchResult.newBuilder();
            return (loading ? result.setRefused("the leader is not ready yet") : result.setRestart(restart)).build();
        }
        if (position.getLastEpoch() >= 0) {
            EpochEnd end = leader.log().endOffsetFor(position.getLastEpoch());
            if (end.epoch() >= 0 && (end.epoch() < position.getLastEpoch() || end.endOffset() < position.getOffset())) {
                return ReplicaFetchResult.newBuilder()
                        .setDiverged(Diverged.newBuilder()
                                .setEpoch(end.epoch())
                                .setEndOffset(end.endOffset())
                                .setUnconfirmed(!leader.log().integrity().isEndConfirmed())
                                .setNothingCommitted(
                                        end.endOffset() == leader.inherited().end()
                                                && offsets.highWatermark() <= end.endOffset()))
                        .build();
            }
        }
        return position.getOffset() < offsets.logStartOffset() || position.getOffset() > offsets.logEndOffset()
                ? ReplicaFetchResult.newBuilder().setOutOfRange(true).build()
                : null;
    }
}
