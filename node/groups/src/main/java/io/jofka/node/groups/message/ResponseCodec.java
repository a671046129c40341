package io.jofka.node.groups.message;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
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
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse.Acknowledged;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.groups.message.GroupResponse.DeletedGroup;
import io.jofka.node.groups.message.GroupResponse.DeletedOffsets;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupResponse.JoinedMember;
import io.jofka.node.groups.message.GroupResponse.Left;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.groups.message.GroupResponse.StreamsDescription;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.message.GroupResponse.Synced;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.UnreadableData;
import java.util.List;
import java.util.Optional;

/** Encodes outcomes for transfer between nodes. The request determines the type of the answer. */
public final class ResponseCodec {
    static final int VERSION = 1;

    private ResponseCodec() {}

    public static byte[] bytes(Outcome<?> outcome) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (outcome) {
            case Outcome.Rejected<?>(Fault fault, String detail, String _) ->
                out.flag(false).text(fault.name()).text(detail);
            case Outcome.Ok<?> done -> write(out.flag(true), (GroupResponse) done.value());
        }
        return out.toArray();
    }

    private static void write(BytesOut out, GroupResponse response) {
        switch (response) {
            case ConsumerHeartbeatResult a -> {
                out.text(a.member()).number(a.epoch()).number(a.heartbeatMs());
                out.flag(a.assignment().isPresent());
                a.assignment().ifPresent(out::partitions);
            }
            case Joined a -> {
                out.text(a.member())
                        .number(a.generation())
                        .text(a.protocolType())
                        .text(a.protocol())
                        .text(a.leader())
                        .flag(a.skipAssignment())
                        .list(
                                a.members(),
                                (to, one) -> to.text(one.member())
                                        .optionalText(one.instance())
                                        .bytes(one.metadata()));
                a.formerLeader().ifPresent(out::text);
            }
            case Synced a -> out.text(a.protocolType()).text(a.protocol()).bytes(a.assignment());
            case StreamsHeartbeatResult a -> StreamsCodec.write(out, a);
            case StreamsDescription a -> StreamsCodec.write(out, a);
            case Acknowledged _, DeletedGroup _ -> {}
            case Left a -> results(out, a.results());
            case Committed a -> results(out, a.results());
            case DeletedOffsets a -> results(out, a.results());
            case Offsets a -> {
                out.list(
                        a.offsets(),
                        (to, one) -> SharedFields.offset(to, one.offset()).number(one.committedAtMs()));
                if (!a.unstable().isEmpty()) {
                    out.partitions(a.unstable());
                }
            }
            case Listing a ->
                out.list(
                        a.groups(),
                        (to, one) -> to.text(one.group())
                                .raw(one.type().code)
                                .raw(one.state().code)
                                .text(one.protocolType()));
            case Description a ->
                out.text(a.group())
                        .raw(a.type().code)
                        .raw(a.state().code)
                        .number(a.epoch())
                        .number(a.assignmentEpoch())
                        .text(a.protocolType())
                        .text(a.protocol())
                        .list(a.members(), ResponseCodec::member)
                        .number(a.emptySinceMs());
        }
    }

    /** Decodes the outcome of this request. Throws {@link UnreadableData} on invalid data. */
    @SuppressWarnings("unchecked") // each case returns the answer type of its request
    public static <A extends GroupResponse> Outcome<A> outcome(GroupRequest<A> request, byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        int version = in.raw();
        if (version != VERSION) {
            throw new UnreadableData("An answer for a group has the unknown version " + version);
        }
        if (!in.flag()) {
            return new Outcome.Rejected<>(fault(in.text()), in.text());
        }
        GroupResponse response = switch (request) {
            case ConsumerHeartbeat _ ->
                new ConsumerHeartbeatResult(
                        in.text(),
                        in.integer(),
                        in.integer(),
                        in.flag() ? Optional.of(in.partitions()) : Optional.empty());
            case JoinGroup _ -> joined(in);
            case StreamsHeartbeat _ -> StreamsCodec.beat(in);
            case DescribeStreams _ -> StreamsCodec.description(in);
            case SyncGroup _ -> new Synced(in.text(), in.text(), in.bytes());
            case ClassicHeartbeat _, EndTransaction _ -> new Acknowledged();
            case LeaveGroup _ -> new Left(results(in));
            case CommitOffsets _, CommitInTransaction _ -> new Committed(results(in));
            case FetchOffsets _ ->
                new Offsets(
                        in.list(from -> new CommittedOffset(SharedFields.offset(from), from.number())),
                        in.hasMore() ? in.partitions() : PartitionSet.NONE);
            case DeleteOffsets _ -> new DeletedOffsets(results(in));
            case DescribeGroup _ -> description(in);
            case ListGroups _ ->
                new Listing(in.list(from ->
                        new Listed(from.text(), SharedFields.type(from), SharedFields.state(from), from.text())));
            case DeleteGroup _ -> new DeletedGroup();
            case GroupRequest.ExpireOffsets _ -> new Acknowledged();
        };
        return new Outcome.Ok<>((A) response);
    }

    private static Joined joined(BytesIn in) {
        String member = in.text();
        int generation = in.integer();
        String protocolType = in.text();
        String protocol = in.text();
        String leader = in.text();
        boolean skipAssignment = in.flag();
        List<JoinedMember> members = in.list(from -> new JoinedMember(from.text(), from.optionalText(), from.bytes()));
        Optional<String> former = skipAssignment ? Optional.of(in.text()) : Optional.empty();
        return new Joined(member, generation, protocolType, protocol, leader, former, members);
    }

    private static void results(BytesOut out, List<Optional<Fault>> results) {
        out.list(results, (to, result) -> to.optionalText(result.map(Fault::name)));
    }

    private static List<Optional<Fault>> results(BytesIn in) {
        return in.list(from -> from.optionalText().map(ResponseCodec::fault));
    }

    /** A fault that only a newer version knows becomes an internal fault. */
    private static Fault fault(String name) {
        return Fault.named(name).orElse(Fault.INTERNAL);
    }

    private static void member(BytesOut out, MemberDescription member) {
        out.text(member.member()).optionalText(member.instance()).optionalText(member.rack());
        SharedFields.client(out, member.client())
                .raw(member.type().code)
                .number(member.epoch())
                .texts(member.topics())
                .text(member.pattern())
                .partitions(member.assigned())
                .partitions(member.target())
                .bytes(member.metadata())
                .bytes(member.assignment());
    }

    private static Description description(BytesIn in) {
        return new Description(
                in.text(),
                SharedFields.type(in),
                SharedFields.state(in),
                in.integer(),
                in.integer(),
                in.text(),
                in.text(),
                in.list(from -> new MemberDescription(
                        from.text(),
                        from.optionalText(),
                        from.optionalText(),
                        SharedFields.client(from),
                        SharedFields.type(from),
                        from.integer(),
                        from.texts(),
                        from.text(),
                        from.partitions(),
                        from.partitions(),
                        from.bytes(),
                        from.bytes())),
                in.hasMore() ? in.number() : 0);
    }
}
