package io.jofka.node.groups.message;

import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.UnreadableData;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Encodes requests for transfer between nodes: a version, a kind, the fields. Newer versions of Jofka may append
 * fields, which older ones ignore.
 */
public final class RequestCodec {
    static final int VERSION = 1;

    private RequestCodec() {}

    public static byte[] bytes(GroupRequest<?> request) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (request) {
            case ConsumerHeartbeat r -> consumerHeartbeat(out.raw(1), r);
            case JoinGroup r -> join(out.raw(2), r);
            case SyncGroup r ->
                out.raw(3)
                        .text(r.group())
                        .text(r.member())
                        .number(r.generation())
                        .optionalText(r.instance())
                        .optionalText(r.protocolType())
                        .optionalText(r.protocol())
                        .list(
                                r.assignments(),
                                (to, one) -> to.text(one.member()).bytes(one.assignment()));
            case ClassicHeartbeat r ->
                out.raw(4)
                        .text(r.group())
                        .text(r.member())
                        .number(r.generation())
                        .optionalText(r.instance());
            case LeaveGroup r ->
                out.raw(5)
                        .text(r.group())
                        .list(r.members(), (to, one) -> to.text(one.member()).optionalText(one.instance()));
            case CommitOffsets r -> commit(out.raw(6), r).appended(r.retentionMs());
            case FetchOffsets r -> {
                out.raw(7).text(r.group()).optionalText(r.member()).number(r.epoch());
                out.flag(r.partitions().isPresent());
                r.partitions().ifPresent(partitions -> out.list(partitions, BytesOut::partition));
                out.appended(
                        switch (r.whilePending()) {
                            case IGNORE -> OptionalLong.empty();
                            case REFUSE -> OptionalLong.of(1);
                            case REPORT -> OptionalLong.of(2);
                        });
            }
            case DeleteOffsets r -> out.raw(8).text(r.group()).list(r.partitions(), BytesOut::partition);
            case DescribeGroup r -> out.raw(9).text(r.group());
            case ListGroups r ->
                out.raw(10)
                        .list(r.states(), (to, state) -> to.raw(state.code))
                        .list(r.types(), (to, type) -> to.raw(type.code));
            case DeleteGroup r -> out.raw(11).text(r.group());
            case GroupRequest.ExpireOffsets _ -> throw new IllegalArgumentException("only for the shards of this node");
            case CommitInTransaction r ->
                commit(out.raw(12).number(r.producerId()).number(r.transaction()), r.commit())
                        .appended(r.coordinatorEpoch().stream().asLongStream().findFirst());
            case StreamsHeartbeat r -> StreamsCodec.write(out.raw(14), r);
            case DescribeStreams r -> out.raw(15).text(r.group());
            case EndTransaction r ->
                out.raw(13)
                        .text(r.group())
                        .number(r.producerId())
                        .number(r.transaction())
                        .flag(r.commit());
        }
        return out.toArray();
    }

    /** Throws {@link UnreadableData} on invalid data. */
    public static GroupRequest<?> request(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        int version = in.raw();
        if (version != VERSION) {
            throw new UnreadableData("A request for a group has the unknown version " + version);
        }
        int kind = in.raw();
        return switch (kind) {
            case 1 -> consumerHeartbeat(in);
            case 2 -> join(in);
            case 3 ->
                new SyncGroup(
                        in.text(),
                        in.text(),
                        in.integer(),
                        in.optionalText(),
                        in.optionalText(),
                        in.optionalText(),
                        in.list(from -> new MemberAssignment(from.text(), from.bytes())));
            case 4 -> new ClassicHeartbeat(in.text(), in.text(), in.integer(), in.optionalText());
            case 5 -> new LeaveGroup(in.text(), in.list(from -> new LeavingMember(from.text(), from.optionalText())));
            case 6 -> commit(in);
            case 7 ->
                new FetchOffsets(
                        in.text(),
                        in.optionalText(),
                        in.integer(),
                        in.flag() ? Optional.of(in.list(BytesIn::partition)) : Optional.empty(),
                        whilePending(in));
            case 8 -> new DeleteOffsets(in.text(), in.list(BytesIn::partition));
            case 9 -> new DescribeGroup(in.text());
            case 10 ->
                new ListGroups(Set.copyOf(in.list(SharedFields::state)), Set.copyOf(in.list(SharedFields::type)));
            case 11 -> new DeleteGroup(in.text());
            case 12 -> {
                long producerId = in.number();
                long transaction = in.number();
                CommitOffsets commit = commit(in);
                // other commits have their retention in the last field
                yield new CommitInTransaction(
                        commit.withRetention(OptionalLong.empty()),
                        producerId,
                        transaction,
                        commit.retentionMs().stream().mapToInt(Math::toIntExact).findFirst());
            }
            case 13 -> new EndTransaction(in.text(), in.number(), in.number(), in.flag());
            case 14 -> StreamsCodec.heartbeat(in);
            case 15 -> new DescribeStreams(in.text());
            default -> throw new UnreadableData("A request for a group has the unknown kind " + kind);
        };
    }

    private static WhilePending whilePending(BytesIn in) {
        if (!in.hasMore()) {
            return WhilePending.IGNORE;
        }
        return in.number() == 2 ? WhilePending.REPORT : WhilePending.REFUSE;
    }

    private static BytesOut commit(BytesOut out, CommitOffsets r) {
        return out.text(r.group())
                .text(r.member())
                .number(r.epoch())
                .optionalText(r.instance())
                .list(r.offsets(), SharedFields::offset)
                .flag(r.forwardOnly());
    }

    private static CommitOffsets commit(BytesIn in) {
        return new CommitOffsets(
                in.text(),
                in.text(),
                in.integer(),
                in.optionalText(),
                in.list(SharedFields::offset),
                in.flag(),
                in.appended());
    }

    private static void consumerHeartbeat(BytesOut out, ConsumerHeartbeat r) {
        out.text(r.group())
                .text(r.member())
                .number(r.epoch())
                .optionalText(r.instance())
                .optionalText(r.rack())
                .optionalInt(r.rebalanceTimeoutMs())
                .optionalInt(r.sessionTimeoutMs())
                .flag(r.topics().isPresent());
        r.topics().ifPresent(out::texts);
        out.optionalText(r.pattern()).optionalText(r.assignor()).flag(r.owned().isPresent());
        r.owned().ifPresent(out::partitions);
        SharedFields.client(out.number(r.waitMs()), r.client());
    }

    private static ConsumerHeartbeat consumerHeartbeat(BytesIn in) {
        return new ConsumerHeartbeat(
                in.text(),
                in.text(),
                in.integer(),
                in.optionalText(),
                in.optionalText(),
                in.optionalInt(),
                in.optionalInt(),
                in.flag() ? Optional.of(in.texts()) : Optional.empty(),
                in.optionalText(),
                in.optionalText(),
                in.flag() ? Optional.of(in.partitions()) : Optional.empty(),
                in.integer(),
                SharedFields.client(in));
    }

    private static void join(BytesOut out, JoinGroup r) {
        out.text(r.group())
                .text(r.member())
                .text(r.freshMember())
                .flag(r.idRequired())
                .optionalText(r.instance())
                .number(r.sessionTimeoutMs())
                .number(r.rebalanceTimeoutMs())
                .text(r.protocolType())
                .list(r.protocols(), SharedFields::protocol);
        SharedFields.client(out, r.client());
    }

    private static JoinGroup join(BytesIn in) {
        return new JoinGroup(
                in.text(),
                in.text(),
                in.text(),
                in.flag(),
                in.optionalText(),
                in.integer(),
                in.integer(),
                in.text(),
                in.list(SharedFields::protocol),
                SharedFields.client(in));
    }
}
