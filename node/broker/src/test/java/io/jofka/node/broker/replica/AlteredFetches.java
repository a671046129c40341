package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import java.util.Objects;

/** Changes the requests of followers on their way. */
record AlteredFetches(ReplicaWorld world) {
    /** Lowers the size limits, so that batches exceed them. */
    byte[] withSmallLimits(byte[] request) {
        try {
            return ReplicaFetchRequest.parseFrom(request).toBuilder()
                    .setMaxPartitionBytes(world.fetchBytes)
                    .setMaxBytes(world.fetchBytes)
                    .build()
                    .toByteArray();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Claims to have caught up with the leader. */
    byte[] claimCaughtUp(byte[] request, int leader) {
        try {
            ReplicaFetchRequest.Builder builder = ReplicaFetchRequest.parseFrom(request).toBuilder();
            builder.getPositionsBuilderList()
                    .forEach(position -> position.setOffset(Math.max(
                            position.getOffset(),
                            Objects.requireNonNull(world.nodes.get(leader)).logEnd(position.getPartition()))));
            return builder.build().toByteArray();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
