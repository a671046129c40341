package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;

/** Encodes the values that stored records share with requests and answers. */
final class SharedFields {
    private SharedFields() {}

    static BytesOut client(BytesOut out, Client client) {
        return out.text(client.id()).text(client.host());
    }

    static Client client(BytesIn in) {
        return new Client(in.text(), in.text());
    }

    static BytesOut streams(BytesOut out, StreamsClient streams) {
        return out.text(streams.process())
                .number(streams.topologyEpoch())
                .optionalText(streams.endpoint())
                .texts(streams.tags());
    }

    static StreamsClient streams(BytesIn in) {
        return new StreamsClient(in.text(), in.integer(), in.optionalText(), in.texts());
    }

    static BytesOut protocol(BytesOut out, Protocol protocol) {
        return out.text(protocol.name()).bytes(protocol.metadata());
    }

    static Protocol protocol(BytesIn in) {
        return new Protocol(in.text(), in.bytes());
    }

    static BytesOut offset(BytesOut out, NewOffset offset) {
        return offsetValue(out.partition(offset.partition()), offset);
    }

    static NewOffset offset(BytesIn in) {
        return offsetValue(in, in.partition());
    }

    /** Without the partition, which is in the key of a stored record. */
    static BytesOut offsetValue(BytesOut out, NewOffset offset) {
        return out.number(offset.offset()).optionalInt(offset.leaderEpoch()).text(offset.metadata());
    }

    static NewOffset offsetValue(BytesIn in, TopicPartition partition) {
        return new NewOffset(partition, in.number(), in.optionalInt(), in.text());
    }

    static GroupState state(BytesIn in) {
        return in.oneOf(GroupState.values(), state -> state.code);
    }

    static GroupType type(BytesIn in) {
        return in.oneOf(GroupType.values(), type -> type.code);
    }
}
