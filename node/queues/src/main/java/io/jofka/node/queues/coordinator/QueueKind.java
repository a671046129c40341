package io.jofka.node.queues.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.common.ShardRetries;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.coordinator.PendingRequest;
import io.jofka.node.coordinator.ShardCodec;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.coordinator.ShardWire;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueAction;
import io.jofka.node.queues.machine.QueueLimits;
import io.jofka.node.queues.machine.QueueMachine;
import io.jofka.node.queues.machine.QueueRecord;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.ShardAction;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.Topics;
import io.jofka.node.shard.UnreadableData;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How queues are sharded, stored and sent between nodes.
 *
 * @param actions carries out an action, and passes on its results
 */
record QueueKind(QueueCatalog catalog, QueueLimits limits, BiConsumer<QueueAction, Consumer<Request>> actions)
        implements ShardKind<Request, QueueRecord>, ShardCodec<QueueRecord>, ShardWire<Request> {
    private static final Network.Call CALL = new Network.Call("QUEUE", Network.Lane.BULK);
    private static final int MAX_WAITING = 50_000;

    @Override
    public String topic() {
        return TopicNames.INTERNAL_PREFIX + "queues";
    }

    @Override
    public String metrics() {
        return "jofka.queues";
    }

    @Override
    public String subject() {
        return "queue";
    }

    @Override
    public int maxWaiting() {
        return MAX_WAITING;
    }

    @Override
    public String shardKey(Request request) {
        return request.getName();
    }

    @Override
    public boolean createsEntry(Request request) {
        return true;
    }

    @Override
    public boolean isRead(Request request) {
        return false;
    }

    @Override
    public boolean mustBeCurrent(Request request) {
        return false;
    }

    /** A second redrive, reset or rewind could repeat what workers did after the first one. */
    @Override
    public RetryRule<Outcome<?>> retries(Request request) {
        boolean isUnsafe = request.getCommand().getJobs().getStatesCount() > 0
                || request.hasSeek()
                || request.hasRestorePositions()
                || request.getUpdateSchedule().hasRewindToMs()
                || request.hasRestoreSchedule();
        return new ShardRetries(isUnsafe ? Set.of() : Set.of(Fault.OUTCOME_UNKNOWN));
    }

    @Override
    @SuppressWarnings("unchecked") // it gets only what topics() returns
    public ShardMachine<PendingRequest<Request>, Request, QueueRecord, Topics> machine() {
        ShardMachine<PendingRequest<Request>, Request, QueueRecord, ?> machine = new QueueMachine<>(limits);
        return (ShardMachine<PendingRequest<Request>, Request, QueueRecord, Topics>) machine;
    }

    @Override
    public ClusterTopics topics(ClusterImage image, EffectiveConfigs configs) {
        return new ClusterQueueTopics(image, catalog);
    }

    @Override
    public void execute(ShardAction action, ShardLog<QueueRecord> log, Consumer<Request> result) {
        actions.accept((QueueAction) action, result);
    }

    @Override
    public ShardCodec<QueueRecord> codec() {
        return this;
    }

    @Override
    public byte[] key(QueueRecord stored) {
        return stored.key().toByteArray();
    }

    @Override
    public byte @Nullable [] value(QueueRecord stored) {
        StoredValue value = stored.value();
        return value == null ? null : value.toByteArray();
    }

    @Override
    public QueueRecord record(byte[] key, byte @Nullable [] value) {
        StoredKey parsedKey = Ids.parse(StoredKey.parser(), key);
        StoredValue parsed = value == null ? null : Ids.parse(StoredValue.parser(), value);
        if (parsedKey.getKindCase() == StoredKey.KindCase.KIND_NOT_SET
                || (parsed != null
                        && parsed.getKindCase().getNumber()
                                != parsedKey.getKindCase().getNumber())
                || (parsed != null && parsed.getRun().getRange().getState() == State.UNRECOGNIZED)) {
            throw new UnreadableData("a record of a newer version");
        }
        return new QueueRecord(parsedKey, parsed);
    }

    @Override
    public Network.Call call() {
        return CALL;
    }

    @Override
    public byte[] bytes(Request request) {
        return request.toByteArray();
    }

    @Override
    public byte[] bytes(Outcome<?> outcome) {
        Reply reply = outcome.fold(
                Reply.class::cast,
                no -> Reply.newBuilder()
                        .setFault(no.fault().name())
                        .setDetail(no.detail())
                        .build());
        return reply.toByteArray();
    }

    @Override
    public Request request(byte[] bytes) {
        return Ids.parse(Request.parser(), bytes);
    }

    @Override
    public Outcome<?> outcome(Request request, byte[] bytes) {
        Reply reply = Ids.parse(Reply.parser(), bytes);
        return reply.getFault().isEmpty()
                ? new Outcome.Ok<>(reply)
                : Outcome.rejected(Fault.named(reply.getFault()).orElse(Fault.INTERNAL), reply.getDetail());
    }
}
