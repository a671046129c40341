package io.jofka.node.coordinator;

import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.group.AnswerCodec;
import io.jofka.node.group.GroupMachine;
import io.jofka.node.group.GroupRecord;
import io.jofka.node.group.GroupRecordCodec;
import io.jofka.node.group.GroupRequest;
import io.jofka.node.group.GroupRequest.CommitInTransaction;
import io.jofka.node.group.GroupRequest.DeleteGroup;
import io.jofka.node.group.GroupRequest.DeleteOffsets;
import io.jofka.node.group.GroupRequest.DescribeGroup;
import io.jofka.node.group.GroupRequest.DescribeStreams;
import io.jofka.node.group.GroupRequest.FetchOffsets;
import io.jofka.node.group.GroupRequest.ListGroups;
import io.jofka.node.group.GroupRetries;
import io.jofka.node.group.RequestCodec;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.Topics;
import org.jspecify.annotations.Nullable;

/** Groups and their offsets. */
record GroupKind(CoordinatorConfig config)
        implements ShardKind<GroupRequest<?>, GroupRecord>, ShardWire<GroupRequest<?>> {
    /** Members wait for a long time. */
    static final Network.Call CALL = new Network.Call("GROUP", Network.Lane.WAITING);

    static final ShardCodec<GroupRecord> CODEC = new ShardCodec<>() {
        @Override
        public byte[] key(GroupRecord stored) {
            return GroupRecordCodec.key(stored);
        }

        @Override
        public byte @Nullable [] value(GroupRecord stored) {
            return GroupRecordCodec.value(stored);
        }

        @Override
        public GroupRecord record(byte[] key, byte @Nullable [] value) {
            return GroupRecordCodec.record(key, value);
        }
    };

    @Override
    public String topic() {
        return CoordinatorConfig.TOPIC;
    }

    @Override
    public String subject() {
        return "group";
    }

    @Override
    public int maxWaiting() {
        return config.maxWaiting();
    }

    @Override
    public ShardCodec<GroupRecord> codec() {
        return CODEC;
    }

    @Override
    public ShardMachine<PendingRequest<GroupRequest<?>>, GroupRequest<?>, GroupRecord, Topics> machine() {
        return hosted(new GroupMachine<>(config.groups()));
    }

    @SuppressWarnings("unchecked") // it gets only what topics() returns
    static <T> ShardMachine<T, GroupRequest<?>, GroupRecord, Topics> hosted(
            ShardMachine<T, GroupRequest<?>, GroupRecord, ?> machine) {
        return (ShardMachine<T, GroupRequest<?>, GroupRecord, Topics>) machine;
    }

    @Override
    public ClusterTopics topics(ClusterImage image, EffectiveConfigs configs) {
        return new ClusterGroupTopics(image, configs);
    }

    @Override
    public String metrics() {
        return "jofka.groups";
    }

    @Override
    public String key(GroupRequest<?> request) {
        return request.group();
    }

    @Override
    public boolean creates(GroupRequest<?> request) {
        return switch (request) {
            case DescribeGroup _, FetchOffsets _, DeleteOffsets _, DeleteGroup _, ListGroups _ -> false;
            case GroupRequest<?> _ -> true;
        };
    }

    @Override
    public RetryRule<Outcome<?>> retries(GroupRequest<?> request) {
        return new GroupRetries(request);
    }

    @Override
    public boolean isRead(GroupRequest<?> request) {
        return request instanceof FetchOffsets
                || request instanceof DescribeGroup
                || request instanceof DescribeStreams
                || request instanceof ListGroups;
    }

    @Override
    public boolean mustBeCurrent(GroupRequest<?> request) {
        return request instanceof FetchOffsets;
    }

    /** This coordinator may not know that the transaction has ended. */
    @Override
    public boolean isOutdated(GroupRequest<?> request, int coordinatorEpoch) {
        return request instanceof CommitInTransaction commit
                && commit.coordinatorEpoch().isPresent()
                && commit.coordinatorEpoch().getAsInt() != coordinatorEpoch;
    }

    @Override
    public Network.Call call() {
        return CALL;
    }

    @Override
    public byte[] bytes(GroupRequest<?> request) {
        return RequestCodec.bytes(request);
    }

    @Override
    public GroupRequest<?> request(byte[] bytes) {
        return RequestCodec.request(bytes);
    }

    @Override
    public byte[] bytes(Outcome<?> outcome) {
        return AnswerCodec.bytes(outcome);
    }

    @Override
    public Outcome<?> outcome(GroupRequest<?> request, byte[] bytes) {
        return AnswerCodec.outcome(request, bytes);
    }
}
