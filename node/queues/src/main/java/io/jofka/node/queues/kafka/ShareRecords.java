package io.jofka.node.queues.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.Undelivered;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.server.Platform;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** ShareFetch and ShareAcknowledge. They wait for the coordinator on the thread of their connection. Thread-safe. */
record ShareRecords(Platform platform, QueueCoordination queues, ShareSessions sessions) {
    private static final byte RECORD_LIMIT = 1;

    /** A coordinator cannot tell that this node has died, so it must not keep a request for long. */
    private static final int MAX_WAIT_MS = 5_000;

    /** One of the few errors after which consumers go on. */
    private static final Errors UNAVAILABLE = Errors.UNKNOWN_SERVER_ERROR;

    HandlerReply fetch(ShareFetchRequestData request, RequestContext call) {
        ShareSessions.Key key = key(request.groupId(), request.memberId(), call);
        int epoch = request.shareSessionEpoch();
        ShareAcks acks = acks(key, request.isRenewAck());
        Set<TopicPartition> named = new LinkedHashSet<>();
        Set<TopicPartition> forgotten = new HashSet<>();
        request.topics()
                .forEach(topic -> topic.partitions().forEach(one -> {
                    TopicPartition partition = partition(topic.topicId(), one.partitionIndex());
                    named.add(partition);
                    acks.add(
                            partition,
                            access(partition, call),
                            one.acknowledgementBatches().stream()
                                    .map(batch -> new ShareAcks.Batch(
                                            batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                                    .toList());
                }));
        request.forgottenTopicsData()
                .forEach(topic ->
                        topic.partitions().forEach(number -> forgotten.add(partition(topic.topicId(), number))));
        boolean invalid = key.member().isEmpty()
                || (epoch == ShareSessions.OPEN && !acks.outcomes.isEmpty())
                || (request.isRenewAck()
                        && (request.maxRecords() | request.maxBytes() | request.minBytes() | request.maxWaitMs()) != 0);
        ShareSessions.Step step = invalid
                ? ShareSessions.Step.rejected(Errors.INVALID_REQUEST)
                : sessions.next(key, epoch, named, forgotten, call.client());
        if (step.error() != Errors.NONE) {
            return new HandlerReply.Now(
                    new ShareFetchResponseData().setErrorCode(step.error().code()));
        }
        ShareFetchResult result = new ShareFetchResult(platform, call, lockMs(key));
        try {
            fetch(request, key, step, acks, result, call);
            acks.outcomes.forEach((partition, error) -> result.of(partition)
                    .setAcknowledgeErrorCode(error.code())
                    .setAcknowledgeErrorMessage(message(error)));
            return result.reply();
        } catch (RuntimeException bug) {
            result.discard();
            throw bug;
        }
    }

    private void fetch(
            ShareFetchRequestData request,
            ShareSessions.Key key,
            ShareSessions.Step step,
            ShareAcks acks,
            ShareFetchResult result,
            RequestContext call) {
        Exchange.Builder exchange = sessions.exchange(key)
                .setCloses(request.shareSessionEpoch() == ShareSessions.CLOSE)
                .setNewSession(step.isNew());
        boolean waits = true;
        for (TopicPartition partition : request.isRenewAck() ? Set.<TopicPartition>of() : step.partitions()) {
            Errors error = access(partition, call);
            if (error != Errors.NONE || platform.leader(partition) != platform.nodeId()) {
                result.fail(partition, error == Errors.NONE ? Errors.NOT_LEADER_OR_FOLLOWER : error);
                waits = false;
                continue;
            }
            exchange.addPartitions(Ids.toProto(partition));
            if (step.added().contains(partition)) {
                // the client has dropped the acknowledgements that it had for the former leader
                exchange.addTakenOver(Ids.toProto(partition));
                var _ = result.of(partition);
            }
        }
        KafkaLimits limits = platform.kafka().limits();
        exchange.setLockId(queues.newLockId())
                .setMaxRecords(exchange.getPartitionsCount() == 0 ? 0 : Math.max(0, request.maxRecords()))
                .setMaxBytes(Math.clamp(
                        request.maxBytes(),
                        1,
                        Math.max(1, call.client().throttle().maxFetchBytes(limits.maxFetchBytes()))))
                .setWholeBatches(request.shareAcquireMode() != RECORD_LIMIT)
                .setWaitMs(
                        waits ? Math.clamp(request.maxWaitMs(), 0, Math.min(MAX_WAIT_MS, limits.maxFetchWaitMs())) : 0);
        Optional<QueueRef> queue = queues.catalog().find(key.group());
        Optional<Reply> reply = ask(queue, exchange, acks, call);
        if (reply.isEmpty()) {
            exchange.getPartitionsList().forEach(partition -> result.fail(Ids.of(partition), UNAVAILABLE));
            return;
        }
        Undelivered undelivered = new Undelivered(exchange.getLockId());
        // a right may have ended during the wait
        Map<Boolean, List<Range>> permitted = reply.get().getRangesList().stream()
                .collect(Collectors.partitioningBy(range -> call.permits(ResourceType.GROUP, key.group())
                        && access(Ids.of(range.getPartition()), call) == Errors.NONE));
        permitted.getOrDefault(false, List.of()).forEach(range -> undelivered.giveBack(range, range.getFirst()));
        result.addRecords(key.group(), permitted.getOrDefault(true, List.of()), exchange.getMaxBytes(), undelivered);
        var _ = undelivered.send(queues, queue.orElseThrow()).join();
    }

    HandlerReply acknowledge(ShareAcknowledgeRequestData request, RequestContext call) {
        ShareSessions.Key key = key(request.groupId(), request.memberId(), call);
        int epoch = request.shareSessionEpoch();
        ShareAcks acks = acks(key, request.isRenewAck());
        request.topics()
                .forEach(topic -> topic.partitions().forEach(one -> {
                    TopicPartition partition = partition(topic.topicId(), one.partitionIndex());
                    acks.outcomes.put(partition, access(partition, call));
                    acks.add(
                            partition,
                            access(partition, call),
                            one.acknowledgementBatches().stream()
                                    .map(batch -> new ShareAcks.Batch(
                                            batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                                    .toList());
                }));
        Errors error = key.member().isEmpty()
                ? Errors.INVALID_REQUEST
                : epoch == ShareSessions.OPEN
                        ? Errors.INVALID_SHARE_SESSION_EPOCH
                        : sessions.next(key, epoch, Set.of(), Set.of(), call.client())
                                .error();
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData().setErrorCode(error.code());
        if (error != Errors.NONE) {
            return new HandlerReply.Now(response);
        }
        var _ = ask(
                queues.catalog().find(key.group()),
                sessions.exchange(key).setCloses(epoch == ShareSessions.CLOSE),
                acks,
                call);
        acks.outcomes.forEach((partition, outcome) -> {
            Uuid topic = TopicIds.of(partition.topicId());
            if (response.responses().find(topic) == null) {
                response.responses().add(new ShareAcknowledgeTopicResponse().setTopicId(topic));
            }
            response.responses()
                    .find(topic)
                    .partitions()
                    .add(new ShareAcknowledgeResponseData.PartitionData()
                            .setPartitionIndex(partition.partition())
                            .setErrorCode(outcome.code())
                            .setErrorMessage(message(outcome)));
        });
        return new HandlerReply.Now(call.version() >= 2 ? response.setAcquisitionLockTimeoutMs(lockMs(key)) : response);
    }

    /** Empty if the queue does not exist or has no coordinator. */
    private Optional<Reply> ask(
            Optional<QueueRef> queue, Exchange.Builder exchange, ShareAcks acks, RequestContext call) {
        Optional<Reply> reply = queue.map(known -> call.client()
                        .interruptibly(() -> QueueCoordination.attempt(
                                () -> queues.ask(known.request().setExchange(exchange.addAllAcks(acks.acks))))))
                .flatMap(outcome -> outcome.fold(Optional::of, _ -> Optional.empty()));
        acks.applyResults(reply.map(Reply::getResultsList).orElse(List.of()), UNAVAILABLE);
        return reply;
    }

    /** The member is empty if one of the ids is invalid. */
    private static ShareSessions.Key key(@Nullable String group, @Nullable String member, RequestContext call) {
        if (group == null || group.isEmpty() || group.length() > QueueAdmin.MAX_NAME) {
            return new ShareSessions.Key("", "");
        }
        call.require(ResourceType.GROUP, group);
        return new ShareSessions.Key(
                group, member == null || member.length() > ShareMembers.MAX_MEMBER_ID ? "" : member);
    }

    private ShareAcks acks(ShareSessions.Key key, boolean renews) {
        return new ShareAcks(renews, Boolean.parseBoolean(queues.catalog().value(key.group(), QueueConfigs.RENEW)));
    }

    private int lockMs(ShareSessions.Key key) {
        return Integer.parseInt(queues.catalog().value(key.group(), QueueConfigs.LOCK_DURATION));
    }

    private static @Nullable String message(Errors error) {
        return error == Errors.NONE ? null : error.message();
    }

    /** Maps a negative partition number to the highest int, which no topic has either. */
    private static TopicPartition partition(Uuid topic, int number) {
        return new TopicPartition(TopicIds.of(topic), number < 0 ? Integer.MAX_VALUE : number);
    }

    private Errors access(TopicPartition partition, RequestContext call) {
        Optional<TopicImage> topic = platform.images().current().topic(partition.topicId());
        if (topic.isEmpty()) {
            return Errors.UNKNOWN_TOPIC_ID;
        } else if (!call.permits(ResourceType.TOPIC, topic.get().name())) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return topic.get().partition(partition.partition()).isPresent()
                ? Errors.NONE
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
