package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.storage.Log;

/** A bug that {@link TierSim} plants between the production classes, and must find. */
enum TierBug {
    NONE(""),
    /** The controller accepts the commits of former leaders. */
    NO_EPOCH_CHECK("I2"),
    /** The previous manifest is deleted when the commit of its successor is sent. */
    DELETION_BEFORE_COMMIT("I2"),
    /** Leaders commit their local start as the start of the log. */
    LOCAL_START_AS_LOG_START("I3"),
    UPLOAD_TO_HIGH_WATERMARK("I3");

    /** The invariant that it breaks. */
    final String invariant;

    TierBug(String invariant) {
        this.invariant = invariant;
    }

    /** A leader as the uploader sees it. */
    TieredLeader plant(TieredLeader leader) {
        return this == UPLOAD_TO_HIGH_WATERMARK ? new AllStable(leader) : leader;
    }

    private record AllStable(TieredLeader leader) implements TieredLeader {
        @Override
        public PartitionOffsets offsets() {
            PartitionOffsets real = leader.offsets();
            return new PartitionOffsets(
                    real.logStartOffset(),
                    real.highWatermark(),
                    real.highWatermark(),
                    real.logEndOffset(),
                    real.leaderEpoch());
        }

        @Override
        public TopicPartition partition() {
            return leader.partition();
        }

        @Override
        public Log log() {
            return leader.log();
        }

        @Override
        public TopicSettings topic() {
            return leader.topic();
        }

        @Override
        public boolean isLeading() {
            return leader.isLeading();
        }
    }
}
