package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.Pending;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupRecord.Tombstone;
import io.jofka.node.groups.message.GroupRecord.TopologyOf;
import io.jofka.node.groups.message.GroupRecordCodec;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.message.RequestCodec;
import io.jofka.node.groups.message.ResponseCodec;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.UnreadableData;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Stored records, requests and answers as bytes. */
final class GroupBytesTest {
    private static final TopicPartition ONE = new TopicPartition(new UUID(1, 2), 3);
    private static final PartitionSet SOME = PartitionSet.of(ONE, new TopicPartition(new UUID(1, 2), 300));

    /** What is stored must be readable for ever: these bytes may only be added to. */
    private static Map<GroupRecord, String> stored() {
        Map<GroupRecord, String> stored = new LinkedHashMap<>();
        stored.put(
                new ClassicGroup("g", GroupState.STABLE, 7, "consumer", "range", "m", 1_000),
                "01010267:0101050e10636f6e73756d65720a72616e6765026dd00f");
        stored.put(new ConsumerGroup("g", 7, 7, 5, 0), "01010267:01020e0e000000000000000500");
        stored.put(new StreamsGroup("g", 7, true, 5, 0), "01010267:01030e01000000000000000500");
        stored.put(
                new TopologyOf(
                        "g",
                        new Topology(
                                1,
                                List.of(new Subtopology(
                                        "0",
                                        List.of("t"),
                                        List.of(),
                                        List.of(),
                                        List.of(new InternalTopic("c", 0, 0, Map.of("k", "v"))),
                                        List.of())))),
                "01070267:01020202300202740000020263000002026b027600");
        stored.put(
                new Member(
                        "g",
                        "m",
                        Optional.of("i"),
                        Optional.empty(),
                        new Client("c", "h"),
                        10,
                        20,
                        "",
                        List.of("t"),
                        "",
                        List.of(new Protocol("p", ImmutableBytes.copyOf(new byte[] {9}))),
                        Optional.empty()),
                "01020267026d:010102690002630268142800020274000202700209");
        stored.put(
                new CurrentAssignment("g", "m", 7, 6, SOME, PartitionSet.NONE, ImmutableBytes.EMPTY),
                "01030267026d:010e0c02000000000000000100000000000000020406d8040000");
        stored.put(new Target("g", "m", SOME), "01040267026d:0102000000000000000100000000000000020406d804");
        stored.put(
                new Offset("g", new NewOffset(ONE, 42, OptionalInt.of(1), "x"), 1_000, OptionalLong.empty()),
                "010502670000000000000001000000000000000206:015401020278d00f");
        stored.put(
                new Pending("g", 7, 3, new NewOffset(ONE, 42, OptionalInt.of(1), "x")),
                "010602670e0000000000000001000000000000000206:01065401020278");
        return stored;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void storedRecordsKeepTheirBytes() {
        stored().forEach((record, bytes) -> {
            byte[] key = GroupRecordCodec.key(record);
            byte[] value = Objects.requireNonNull(GroupRecordCodec.value(record));
            assertThat(hex(key) + ":" + hex(value), is(bytes));
            assertThat(GroupRecordCodec.record(key, value), is(record));
            Tombstone gone = new Tombstone(record.key());
            assertThat(GroupRecordCodec.value(gone), is(nullValue()));
            assertThat(GroupRecordCodec.record(GroupRecordCodec.key(gone), null), is(gone));
        });
    }

    @Test
    void whatOnlyStreamsGroupsKnowIsAppendedToTheMember() {
        Member member = new Member(
                "g",
                "s",
                Optional.empty(),
                Optional.empty(),
                new Client("c", "h"),
                10,
                20,
                "",
                List.of(),
                "",
                List.of(),
                Optional.of(new StreamsClient("p", 1, Optional.of("h:1"), List.of("k", "v"))));
        byte[] value = Objects.requireNonNull(GroupRecordCodec.value(member));
        assertThat(hex(value), is("010000026302681428000000000270020106683a3104026b0276"));
        assertThat(GroupRecordCodec.record(GroupRecordCodec.key(member), value), is(member));
    }

    @Test
    void anExpiryTimeIsAppendedToTheOffset() {
        Offset offset = new Offset("g", new NewOffset(ONE, 42, OptionalInt.of(1), "x"), 1_000, OptionalLong.of(2_000));
        byte[] value = Objects.requireNonNull(GroupRecordCodec.value(offset));
        assertThat(hex(value), is("015401020278d00fa01f"));
        assertThat(GroupRecordCodec.record(GroupRecordCodec.key(offset), value), is(offset));
    }

    @Test
    void aRetentionTimeIsAppendedToTheRequest() {
        GroupRequest.CommitOffsets request = new GroupRequest.CommitOffsets(
                "g", "m", 3, Optional.empty(), List.of(offset("t", 1, 2)), false, OptionalLong.of(5_000));
        assertThat(RequestCodec.request(RequestCodec.bytes(request)).equals(request), is(true));
    }

    @Test
    void damagedRecordsAreRefusedAndNothingElse() {
        Random random = new Random(3);
        int rejected = 0;
        for (GroupRecord record : stored().keySet()) {
            byte[] key = GroupRecordCodec.key(record);
            byte[] value = Objects.requireNonNull(GroupRecordCodec.value(record));
            for (int length = 0; length < value.length; length++) {
                byte[] cut = Arrays.copyOf(value, length);
                assertThrows(UnreadableData.class, () -> GroupRecordCodec.record(key, cut));
            }
            for (int i = 0; i < 2_000; i++) {
                byte[] damaged = value.clone();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                try {
                    GroupRecordCodec.record(key, damaged);
                } catch (UnreadableData expected) {
                    rejected++;
                }
            }
        }
        assertThat(rejected, is(greaterThan(1_000)));
        assertThrows(UnreadableData.class, () -> GroupRecordCodec.record(new byte[] {2, 1, 0}, null));
        assertThrows(UnreadableData.class, () -> GroupRecordCodec.record(new byte[] {1, 99, 0}, null));
    }

    @Test
    void answersAndRequestsOutliveTheirBytes() {
        check(new GroupRequest.DescribeGroup("g"), description());
        check(
                new GroupRequest.ListGroups(Set.of(GroupState.EMPTY), Set.of(GroupType.CLASSIC)),
                new GroupResponse.Listing(List.of(
                        new GroupResponse.Listed("g", GroupType.CONSUMER, GroupState.RECONCILING, "consumer"))));
        check(
                new GroupRequest.CommitOffsets("g", "m", 3, Optional.of("i"), List.of(offset("t", 1, 2)), true),
                new GroupResponse.Committed(List.of(Optional.empty(), Optional.of(Fault.STALE_MEMBER_EPOCH))));
        GroupRequest.CommitOffsets commit =
                new GroupRequest.CommitOffsets("g", "", -1, Optional.empty(), List.of(), false);
        check(new GroupRequest.CommitInTransaction(commit, 7, 2), new GroupResponse.Committed(List.of()));
        GroupRequest<?> checked = new GroupRequest.CommitInTransaction(commit, 7, 2, OptionalInt.of(5));
        assertThat(RequestCodec.request(RequestCodec.bytes(checked)), is(checked));
        check(
                new GroupRequest.FetchOffsets("g", Optional.of("m"), 3, Optional.of(List.of(partition("t", 1)))),
                new GroupResponse.Offsets(List.of(new GroupResponse.CommittedOffset(offset("t", 1, 2), 77))));
        check(new GroupRequest.DeleteGroup("g"), new GroupResponse.DeletedGroup());
        check(
                new GroupRequest.DeleteOffsets("g", List.of(partition("t", 1))),
                new GroupResponse.DeletedOffsets(List.of(Optional.empty())));
    }

    private static GroupResponse.Description description() {
        return new GroupResponse.Description(
                "g",
                GroupType.CONSUMER,
                GroupState.STABLE,
                4,
                4,
                "consumer",
                "uniform",
                List.of(new GroupResponse.MemberDescription(
                        "m",
                        Optional.empty(),
                        Optional.of("rack"),
                        new Client("c", "h"),
                        GroupType.CLASSIC,
                        4,
                        List.of("t"),
                        "p",
                        SOME,
                        PartitionSet.of(ONE),
                        ImmutableBytes.EMPTY,
                        ImmutableBytes.copyOf(new byte[] {1}))),
                7);
    }

    private static <A extends GroupResponse> void check(GroupRequest<A> request, A response) {
        assertThat(RequestCodec.request(RequestCodec.bytes(request)).equals(request), is(true));
        Outcome<A> done = new Outcome.Ok<>(response);
        assertThat(ResponseCodec.outcome(request, ResponseCodec.bytes(done)), is(done));
        Outcome<A> rejected = new Outcome.Rejected<>(Fault.REBALANCE_IN_PROGRESS, "why");
        assertThat(ResponseCodec.outcome(request, ResponseCodec.bytes(rejected)), is(rejected));
        byte[] bytes = RequestCodec.bytes(request);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThrows(UnreadableData.class, () -> RequestCodec.request(cut));
        }
    }

    @Test
    void kafkasOwnSubscriptionsAndAssignmentsAreUnderstood() {
        FakeTopics topics = FakeTopics.NONE.with("a", 3).with("b", 3);
        PartitionSet owned = PartitionSet.of(partition("a", 0), partition("a", 2), partition("b", 1));
        ConsumerProtocol.Subscription read = ConsumerProtocol.subscription(
                        KafkaBytes.subscription(List.of("a", "b"), owned, 4, topics), topics)
                .orElseThrow();
        assertThat(read.topics(), is(List.of("a", "b")));
        assertThat(read.owned(), is(owned));
        assertThat(KafkaBytes.partitions(ConsumerProtocol.write(read.version(), owned, topics), topics), is(owned));
        assertThat(
                ConsumerProtocol.assignment(KafkaBytes.assignment(owned, topics), topics),
                is(Optional.of(new ConsumerProtocol.Assignment(owned, false))));
        ImmutableBytes withoutOwned =
                ImmutableBytes.copyOf(HexFormat.of().parseHex("0001" + "00000001" + "000161" + "ffffffff"));
        assertThat(
                ConsumerProtocol.subscription(withoutOwned, topics),
                is(Optional.of(new ConsumerProtocol.Subscription((short) 1, List.of("a"), PartitionSet.NONE))));
        Random random = new Random(5);
        for (int i = 0; i < 5_000; i++) {
            byte[] noise = new byte[random.nextInt(40)];
            random.nextBytes(noise);
            ConsumerProtocol.subscription(ImmutableBytes.copyOf(noise), topics);
            ConsumerProtocol.assignment(ImmutableBytes.copyOf(noise), topics);
        }
    }
}
