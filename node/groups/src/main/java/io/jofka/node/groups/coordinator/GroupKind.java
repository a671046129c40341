package io.jofka.node.groups.coordinator;

import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.coordinator.PendingRequest;
import io.jofka.node.coordinator.ShardCodec;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.coordinator.ShardWire;
import io.jofka.node.groups.machine.ExpiryAction;
import io.jofka.node.groups.machine.GroupMachine;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecordCodec;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRetries;
import io.jofka.node.groups.message.RequestCodec;
import io.jofka.node.groups.message.ResponseCodec;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.shard.ShardAction;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.Topics;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Groups and their offsets. */
public record GroupKind(CoordinatorConfig config, Actions actions)
        implements ShardKind<GroupRequest<?>, GroupRecord>, ShardWire<GroupRequest<?>> {
    /** Uses the lane for long-running calls, because joins and heartbeats can wait at the coordinator. */
    public static final Network.Call CALL = new Network.Call("GROUP", Network.Lane.WAITING);

    public static final ShardCodec<GroupRecord> CODEC = new ShardCodec<>() {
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

    /** Carries out the actions of the machines; see {@link ShardKind#execute}. */
    @FunctionalInterface
    public interface Actions {
        void execute(ExpiryAction action, ShardLog<?> log, Consumer<GroupRequest<?>> result);
    }

    /** Groups whose idle offsets stay as long as their topics. */
    public GroupKind(CoordinatorConfig config) {
        this(config, (_, _, _) -> {});
    }

    @Override
    public void execute(ShardAction action, ShardLog<GroupRecord> log, Consumer<GroupRequest<?>> result) {
        actions.execute((ExpiryAction) action, log, result);
    }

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

    public @SuppressWarnings("unchecked") // it gets only what topics() returns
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
    public String shardKey(GroupRequest<?> request) {
        return request.group();
    }

    @Override
    public boolean createsEntry(GroupRequest<?> request) {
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

    /** A transactional commit for another coordinator epoch is outdated: this coordinator may have missed the transaction's end. */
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
        return ResponseCodec.bytes(outcome);
    }

    @Override
    public Outcome<?> outcome(GroupRequest<?> request, byte[] bytes) {
        return ResponseCodec.outcome(request, bytes);
    }
}
