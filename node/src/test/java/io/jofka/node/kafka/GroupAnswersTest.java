package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Outcome;
import io.jofka.node.groups.machine.GroupHistories;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.TopicImage;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/**
 * Every answer of the group machine can be sent in every announced version: a field that a version lacks would close
 * the connection. {@code -Dseeds=} and {@code -Dfirst=} select the simulated histories.
 */
final class GroupAnswersTest {
    private static final Map<Class<?>, List<ApiKeys>> APIS = Map.ofEntries(
            Map.entry(GroupResponse.Joined.class, List.of(ApiKeys.JOIN_GROUP)),
            Map.entry(GroupResponse.Synced.class, List.of(ApiKeys.SYNC_GROUP)),
            Map.entry(GroupResponse.Acknowledged.class, List.of(ApiKeys.HEARTBEAT)),
            Map.entry(GroupResponse.Left.class, List.of(ApiKeys.LEAVE_GROUP)),
            Map.entry(GroupResponse.ConsumerHeartbeatResult.class, List.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT)),
            Map.entry(GroupResponse.StreamsHeartbeatResult.class, List.of(ApiKeys.STREAMS_GROUP_HEARTBEAT)),
            Map.entry(GroupResponse.Committed.class, List.of(ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT)),
            Map.entry(GroupResponse.Offsets.class, List.of(ApiKeys.OFFSET_FETCH)),
            Map.entry(GroupResponse.DeletedOffsets.class, List.of(ApiKeys.OFFSET_DELETE)),
            Map.entry(GroupResponse.DeletedGroup.class, List.of(ApiKeys.DELETE_GROUPS)),
            Map.entry(GroupResponse.Listing.class, List.of(ApiKeys.LIST_GROUPS)),
            Map.entry(
                    GroupResponse.Description.class, List.of(ApiKeys.DESCRIBE_GROUPS, ApiKeys.CONSUMER_GROUP_DESCRIBE)),
            Map.entry(GroupResponse.StreamsDescription.class, List.of(ApiKeys.STREAMS_GROUP_DESCRIBE)));

    private Uuid topicId = Uuid.ZERO_UUID;
    private InitProducerIdResponseData producer = new InitProducerIdResponseData();

    @Test
    void everyAnswerIsEncodedInEveryVersion() throws Throwable {
        GroupHistories histories = new GroupHistories(Long.getLong("first", 1), Integer.getInteger("seeds", 8));
        Set<Class<?>> seen = new HashSet<>();
        try (WholeKafkaNode node = new WholeKafkaNode();
                Wire wire = node.connect()) {
            TopicImage topic = node.cluster.add("t", 1, Map.of());
            topicId = new Uuid(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
            histories.topics.forEach((id, one) -> node.cluster.add(id.toString(), id, one.partitions(), Map.of()));
            producer = wire.call(
                    InitProducerIdResponseData.class,
                    ApiKeys.INIT_PRODUCER_ID,
                    4,
                    new InitProducerIdRequestData().setTransactionalId("t").setTransactionTimeoutMs(60_000));
            for (Outcome<?> outcome : histories.outcomes) {
                Object response = outcome instanceof Outcome.Ok<?> done ? done.value() : outcome;
                seen.add(response.getClass());
                for (ApiKeys key : APIS.getOrDefault(
                        response.getClass(),
                        APIS.values().stream().flatMap(List::stream).toList())) {
                    for (int version = key.oldestVersion(); version <= key.latestVersion(false); version++) {
                        send(node, wire, outcome, version, request(key, version, results(response)));
                    }
                }
            }
            assertThat("no handler failed", node.counter("jofka.kafka.faults"), is(0.0));
        }
        assertThat("some requests were refused", seen.remove(Outcome.Rejected.class), is(true));
        assertThat(seen, containsInAnyOrder(GroupResponse.class.getPermittedSubclasses()));
    }

    private static void send(WholeKafkaNode node, Wire wire, Outcome<?> outcome, int version, ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        node.groups.next.set(outcome);
        try {
            wire.call(key, version, request);
        } catch (IOException | RuntimeException e) {
            throw new AssertionError(key + " " + version + " cannot send " + outcome, e);
        }
        assertThat(key + " " + version + " asked the coordinator", node.groups.next.get() == null);
    }

    private static int results(Object response) {
        return switch (response) {
            case GroupResponse.Committed committed -> committed.results().size();
            case GroupResponse.Left left -> left.results().size();
            default -> 1;
        };
    }

    /** A valid request that makes one call to the coordinator, for this many partitions or members. */
    private ApiMessage request(ApiKeys key, int version, int count) {
        ApiMessage sample = GroupSamples.of(key, version, "t", topicId);
        switch (sample) {
            case OffsetCommitRequestData commit ->
                commit.topics()
                        .getFirst()
                        .setPartitions(Collections.nCopies(count, new OffsetCommitRequestPartition()));
            case TxnOffsetCommitRequestData commit ->
                commit.setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch())
                        .topics()
                        .getFirst()
                        .setPartitions(Collections.nCopies(count, new TxnOffsetCommitRequestPartition()));
            case LeaveGroupRequestData leave
            when version >= 3 -> leave.setMembers(Collections.nCopies(count, new MemberIdentity()));
            case SyncGroupRequestData sync
            when version >= 5 -> sync.setProtocolType("consumer").setProtocolName("range");
            case OffsetFetchRequestData fetch
            when version >= 8 -> fetch.setGroups(fetch.groups().subList(0, 1));
            case StreamsGroupHeartbeatRequestData beat -> beat.setMemberEpoch(1);
            case DescribeGroupsRequestData describe -> describe.setGroups(List.of("g"));
            case ConsumerGroupDescribeRequestData describe -> describe.setGroupIds(List.of("g"));
            case StreamsGroupDescribeRequestData describe -> describe.setGroupIds(List.of("g"));
            case DeleteGroupsRequestData delete -> delete.setGroupsNames(List.of("g"));
            case ListGroupsRequestData list -> list.setStatesFilter(List.of());
            default -> {}
        }
        return sample;
    }
}
