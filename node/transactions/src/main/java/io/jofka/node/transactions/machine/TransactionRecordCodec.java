package io.jofka.node.transactions.machine;

import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.UnreadableData;
import io.jofka.node.transactions.machine.TransactionKey.OfGroup;
import io.jofka.node.transactions.machine.TransactionKey.OfId;
import io.jofka.node.transactions.machine.TransactionKey.OfPartitions;
import io.jofka.node.transactions.machine.TransactionRecord.Group;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRecord.Partitions;
import io.jofka.node.transactions.machine.TransactionRecord.Tombstone;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes transaction records as keys and values of log records; docs/internals/transactions.md shows the format. Keys and values
 * begin with a version. Newer versions of Jofka may append fields, and raise the version if older ones cannot ignore
 * them.
 */
public final class TransactionRecordCodec {
    static final int VERSION = 1;

    private static final int ID = 1;
    private static final int PARTITIONS = 2;
    private static final int GROUP = 3;

    private TransactionRecordCodec() {}

    public static byte[] key(TransactionRecord stored) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (stored.key()) {
            case OfId(String id) -> out.raw(ID).text(id);
            case OfPartitions key ->
                out.raw(PARTITIONS)
                        .text(key.transactionalId())
                        .uuid(key.topicId())
                        .number(key.block());
            case OfGroup(String id, String group) -> out.raw(GROUP).text(id).text(group);
        }
        return out.toArray();
    }

    /** Returns null for a tombstone. */
    public static byte @Nullable [] value(TransactionRecord stored) {
        BytesOut out = new BytesOut().raw(VERSION);
        switch (stored) {
            case Tombstone _ -> {
                return null;
            }
            case Head head -> {
                producer(out.number(head.number()), head.owner())
                        .flag(head.last().isPresent());
                head.last().ifPresent(last -> producer(out, last));
                producer(out, head.marker())
                        .number(head.timeoutMs())
                        .raw(head.state().code)
                        .number(head.startedMs())
                        .number(head.changedMs());
            }
            case Partitions partitions -> out.number(partitions.number()).fixed(partitions.mask());
            case Group group -> out.number(group.number());
        }
        return out.toArray();
    }

    static BytesOut producer(BytesOut out, ProducerEpoch producer) {
        return out.number(producer.id()).number(producer.epoch());
    }

    static ProducerEpoch producer(BytesIn in) {
        return new ProducerEpoch(in.number(), (short) in.integer());
    }

    /** Throws {@link UnreadableData} on anything that this version does not fully understand. */
    public static TransactionRecord record(byte[] key, byte @Nullable [] value) {
        TransactionKey parsed = key(versioned(key));
        if (value == null) {
            return new Tombstone(parsed);
        }
        BytesIn in = versioned(value);
        return switch (parsed) {
            case OfId(String id) ->
                new Head(
                        id,
                        in.number(),
                        producer(in),
                        in.flag() ? Optional.of(producer(in)) : Optional.empty(),
                        producer(in),
                        in.integer(),
                        in.oneOf(TransactionState.values(), state -> state.code),
                        in.number(),
                        in.number());
            case OfPartitions of ->
                new Partitions(of.transactionalId(), of.topicId(), of.block(), in.number(), in.fixed());
            case OfGroup(String id, String group) -> new Group(id, group, in.number());
        };
    }

    private static BytesIn versioned(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        int version = in.raw();
        if (version != VERSION) {
            throw new UnreadableData("A transaction record has version " + version
                    + ", but this node supports only version " + VERSION
                    + ". A newer version of Jofka wrote it: upgrade this node.");
        }
        return in;
    }

    private static TransactionKey key(BytesIn in) {
        int kind = in.raw();
        return switch (kind) {
            case ID -> new OfId(in.text());
            case PARTITIONS -> new OfPartitions(in.text(), in.uuid(), in.integer());
            case GROUP -> new OfGroup(in.text(), in.text());
            default ->
                throw new UnreadableData("A transaction record has the unknown kind " + kind
                        + ". A newer version of Jofka wrote it: upgrade this node.");
        };
    }
}
