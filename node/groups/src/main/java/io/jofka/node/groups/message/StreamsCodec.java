package io.jofka.node.groups.message;

import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskIds;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.message.GroupResponse.EndpointTasks;
import io.jofka.node.groups.message.GroupResponse.Notice;
import io.jofka.node.groups.message.GroupResponse.StreamsDescription;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.message.GroupResponse.StreamsMemberDescription;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The parts of {@link RequestCodec} and {@link ResponseCodec} for streams groups. */
final class StreamsCodec {
    private StreamsCodec() {}

    private static <T> BytesOut optional(BytesOut out, Optional<T> value, BiConsumer<BytesOut, T> write) {
        out.flag(value.isPresent());
        value.ifPresent(present -> write.accept(out, present));
        return out;
    }

    private static <T> Optional<T> optional(BytesIn in, Function<BytesIn, T> read) {
        return in.flag() ? Optional.of(read.apply(in)) : Optional.empty();
    }

    private static BytesOut tasks(BytesOut out, TaskLists tasks) {
        return out.list(tasks.active(), StreamsCodec::ids)
                .list(tasks.standby(), StreamsCodec::ids)
                .list(tasks.warmup(), StreamsCodec::ids);
    }

    private static void ids(BytesOut out, TaskIds tasks) {
        out.text(tasks.subtopology()).list(tasks.partitions(), (to, partition) -> to.number(partition));
    }

    private static TaskLists tasks(BytesIn in) {
        return new TaskLists(in.list(StreamsCodec::ids), in.list(StreamsCodec::ids), in.list(StreamsCodec::ids));
    }

    private static TaskIds ids(BytesIn in) {
        return new TaskIds(in.text(), in.list(BytesIn::integer));
    }

    private static void offsets(BytesOut out, List<TaskOffset> offsets) {
        out.list(
                offsets,
                (to, one) -> to.text(one.subtopology()).number(one.partition()).number(one.offset()));
    }

    private static List<TaskOffset> offsets(BytesIn in) {
        return in.list(from -> new TaskOffset(from.text(), from.integer(), from.number()));
    }

    static void write(BytesOut out, StreamsHeartbeat r) {
        out.text(r.group())
                .text(r.member())
                .number(r.epoch())
                .optionalText(r.instance())
                .optionalText(r.rack())
                .optionalInt(r.rebalanceTimeoutMs());
        optional(out, r.topology(), (to, topology) -> topology.write(to));
        optional(out, r.streams(), SharedFields::streams);
        optional(out, r.owned(), StreamsCodec::tasks).number(r.endpointsEpoch());
        optional(out, r.offsets(), StreamsCodec::offsets);
        optional(out, r.endOffsets(), StreamsCodec::offsets).flag(r.shutdown());
        SharedFields.client(out, r.client());
    }

    static StreamsHeartbeat heartbeat(BytesIn in) {
        return new StreamsHeartbeat(
                in.text(),
                in.text(),
                in.integer(),
                in.optionalText(),
                in.optionalText(),
                in.optionalInt(),
                optional(in, Topology::read),
                optional(in, SharedFields::streams),
                optional(in, StreamsCodec::tasks),
                in.integer(),
                optional(in, StreamsCodec::offsets),
                optional(in, StreamsCodec::offsets),
                in.flag(),
                SharedFields.client(in));
    }

    static void write(BytesOut out, StreamsHeartbeatResult a) {
        out.text(a.member()).number(a.epoch()).number(a.heartbeatMs());
        optional(out, a.tasks(), StreamsCodec::tasks)
                .list(a.notices(), (to, one) -> to.number(one.code()).text(one.detail()))
                .list(a.missing(), (to, one) -> one.write(to))
                .number(a.endpointsEpoch());
        optional(out, a.endpoints(), StreamsCodec::endpoints)
                .number(a.recoveryLag())
                .number(a.offsetsEveryMs());
    }

    private static void endpoints(BytesOut out, List<EndpointTasks> endpoints) {
        out.list(
                endpoints,
                (to, one) -> to.text(one.endpoint()).partitions(one.active()).partitions(one.standby()));
    }

    static StreamsHeartbeatResult beat(BytesIn in) {
        return new StreamsHeartbeatResult(
                in.text(),
                in.integer(),
                in.integer(),
                optional(in, StreamsCodec::tasks),
                in.list(from -> new Notice(from.integer(), from.text())),
                in.list(InternalTopic::read),
                in.integer(),
                optional(
                        in,
                        from -> from.list(one -> new EndpointTasks(one.text(), one.partitions(), one.partitions()))),
                in.number(),
                in.integer());
    }

    static void write(BytesOut out, StreamsDescription a) {
        out.text(a.group()).raw(a.state().code).number(a.epoch());
        a.topology().write(out);
        out.list(a.members(), (to, one) -> {
            to.text(one.member()).optionalText(one.instance()).optionalText(one.rack());
            SharedFields.streams(SharedFields.client(to, one.client()).number(one.epoch()), one.streams());
            tasks(tasks(to, one.assigned()), one.target());
        });
    }

    static StreamsDescription description(BytesIn in) {
        return new StreamsDescription(
                in.text(),
                SharedFields.state(in),
                in.integer(),
                Topology.read(in),
                in.list(from -> new StreamsMemberDescription(
                        from.text(),
                        from.optionalText(),
                        from.optionalText(),
                        SharedFields.client(from),
                        from.integer(),
                        SharedFields.streams(from),
                        tasks(from),
                        tasks(from))));
    }
}
