package io.jofka.node.groups.message;

import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.Pending;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupRecord.Tombstone;
import io.jofka.node.groups.message.GroupRecord.TopologyOf;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.UnreadableData;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes group records as keys and values of log records; docs/internals/groups.md shows the format. Equal records have equal
 * bytes. Keys and values begin with a version. Newer versions of Jofka may append fields, and raise the version if
 * older ones cannot ignore them.
 */
public final class GroupRecordCodec {
    static final int VERSION = 1;

    private static final int GROUP = 1;
    private static final int MEMBER = 2;
    private static final int CURRENT = 3;
    private static final int TARGET = 4;
    private static final int OFFSET = 5;
    private static final int PENDING = 6;
    private static final int TOPOLOGY = 7;

    private GroupRecordCodec() {}

    public static byte[] key(GroupRecord stored) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (stored.key()) {
            case GroupKey.OfGroup key -> out.raw(GROUP).text(key.group());
            case GroupKey.OfMember key -> out.raw(MEMBER).text(key.group()).text(key.member());
            case GroupKey.OfCurrent key -> out.raw(CURRENT).text(key.group()).text(key.member());
            case GroupKey.OfTarget key -> out.raw(TARGET).text(key.group()).text(key.member());
            case GroupKey.OfOffset key -> out.raw(OFFSET).text(key.group()).partition(key.partition());
            case GroupKey.OfTopology key -> out.raw(TOPOLOGY).text(key.group());
            case GroupKey.OfPending key ->
                out.raw(PENDING).text(key.group()).number(key.producerId()).partition(key.partition());
        }
        return out.toArray();
    }

    /** Returns null for a tombstone. */
    public static byte @Nullable [] value(GroupRecord stored) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (stored) {
            case Tombstone _ -> {
                return null;
            }
            case ClassicGroup group ->
                out.raw(GroupType.CLASSIC.code)
                        .raw(group.state().code)
                        .number(group.epoch())
                        .text(group.protocolType())
                        .text(group.protocol())
                        .text(group.leader())
                        .number(group.emptySinceMs());
            case ConsumerGroup group ->
                out.raw(GroupType.CONSUMER.code)
                        .number(group.epoch())
                        .number(group.assignmentEpoch())
                        .fixed(group.topicsHash())
                        .number(group.emptySinceMs());
            case StreamsGroup group ->
                out.raw(GroupType.STREAMS.code)
                        .number(group.epoch())
                        .flag(group.ready())
                        .fixed(group.topicsHash())
                        .number(group.emptySinceMs());
            case TopologyOf topology -> topology.topology().write(out);
            case Member member -> member(out, member);
            case CurrentAssignment current ->
                out.number(current.epoch())
                        .number(current.previousEpoch())
                        .partitions(current.assigned())
                        .partitions(current.revoking())
                        .bytes(current.assignment());
            case Target target -> out.partitions(target.partitions());
            case Offset offset ->
                SharedFields.offsetValue(out, offset.offset())
                        .number(offset.committedAtMs())
                        .appended(offset.expiresAtMs());
            case Pending pending -> SharedFields.offsetValue(out.number(pending.transaction()), pending.offset());
        }
        return out.toArray();
    }

    private static void member(BytesOut out, Member member) {
        SharedFields.client(out.optionalText(member.instance()).optionalText(member.rack()), member.client())
                .number(member.sessionTimeoutMs())
                .number(member.rebalanceTimeoutMs())
                .text(member.assignor())
                .texts(member.topics())
                .text(member.pattern())
                .list(member.protocols(), SharedFields::protocol);
        // other members end here, as earlier versions wrote them
        member.streams().ifPresent(streams -> SharedFields.streams(out, streams));
    }

    /** Throws {@link UnreadableData} on anything that this version does not fully understand. */
    public static GroupRecord record(byte[] key, byte @Nullable [] value) {
        GroupKey parsed = key(versioned(key));
        if (value == null) {
            return new Tombstone(parsed);
        }
        BytesIn in = versioned(value);
        return switch (parsed) {
            case GroupKey.OfGroup of -> head(of.group(), in);
            case GroupKey.OfTopology of -> new TopologyOf(of.group(), Topology.read(in));
            case GroupKey.OfMember of -> member(of, in);
            case GroupKey.OfCurrent of ->
                new CurrentAssignment(
                        of.group(),
                        of.member(),
                        in.integer(),
                        in.integer(),
                        in.partitions(),
                        in.partitions(),
                        in.bytes());
            case GroupKey.OfTarget of -> new Target(of.group(), of.member(), in.partitions());
            case GroupKey.OfOffset of ->
                new Offset(of.group(), SharedFields.offsetValue(in, of.partition()), in.number(), in.appended());
            case GroupKey.OfPending of ->
                new Pending(of.group(), of.producerId(), in.number(), SharedFields.offsetValue(in, of.partition()));
        };
    }

    private static Member member(GroupKey.OfMember of, BytesIn in) {
        return new Member(
                of.group(),
                of.member(),
                in.optionalText(),
                in.optionalText(),
                SharedFields.client(in),
                in.integer(),
                in.integer(),
                in.text(),
                in.texts(),
                in.text(),
                in.list(SharedFields::protocol),
                in.hasMore() ? Optional.of(SharedFields.streams(in)) : Optional.empty());
    }

    private static BytesIn versioned(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        int version = in.raw();
        if (version != VERSION) {
            throw new UnreadableData("A group record has version " + version
                    + ", but this node supports only version " + VERSION
                    + ". A newer version of Jofka wrote it: upgrade this node.");
        }
        return in;
    }

    private static GroupKey key(BytesIn in) {
        int kind = in.raw();
        return switch (kind) {
            case GROUP -> new GroupKey.OfGroup(in.text());
            case MEMBER -> new GroupKey.OfMember(in.text(), in.text());
            case CURRENT -> new GroupKey.OfCurrent(in.text(), in.text());
            case TARGET -> new GroupKey.OfTarget(in.text(), in.text());
            case OFFSET -> new GroupKey.OfOffset(in.text(), in.partition());
            case TOPOLOGY -> new GroupKey.OfTopology(in.text());
            case PENDING -> new GroupKey.OfPending(in.text(), in.number(), in.partition());
            default ->
                throw new UnreadableData("A group record has the unknown kind " + kind
                        + ". A newer version of Jofka wrote it: upgrade this node.");
        };
    }

    private static GroupRecord head(String group, BytesIn in) {
        return switch (SharedFields.type(in)) {
            case CLASSIC ->
                new ClassicGroup(
                        group, SharedFields.state(in), in.integer(), in.text(), in.text(), in.text(), in.number());
            case CONSUMER -> new ConsumerGroup(group, in.integer(), in.integer(), in.fixed(), in.number());
            case STREAMS -> new StreamsGroup(group, in.integer(), in.flag(), in.fixed(), in.number());
        };
    }
}
