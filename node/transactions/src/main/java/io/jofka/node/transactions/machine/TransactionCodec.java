package io.jofka.node.transactions.machine;

import static io.jofka.node.transactions.machine.TransactionRecordCodec.producer;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.UnreadableData;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Description;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Requests to the coordinators of transactions, and their answers, between nodes. Newer versions of Jofka may append
 * fields, which older ones ignore.
 */
public final class TransactionCodec {
    private static final int INIT = 1;
    private static final int END = 2;
    private static final int ABORT = 3;
    private static final int DESCRIBE = 4;

    private TransactionCodec() {}

    public static BytesOut write(BytesOut out, TransactionRequest<?> request) {
        return switch (request) {
            case Init init -> {
                out.raw(INIT)
                        .text(init.transactionalId())
                        .number(init.timeoutMs())
                        .flag(init.producer().isPresent());
                init.producer().ifPresent(producer -> producer(out, producer));
                yield out;
            }
            case End end ->
                producer(out.raw(END).text(end.transactionalId()), end.producer())
                        .flag(end.commit())
                        .flag(end.raisesEpoch())
                        .flag(end.mayBeEmpty());
            case Abort abort -> out.raw(ABORT).text(abort.transactionalId()).flag(abort.dryRun());
            case Describe describe ->
                out.raw(DESCRIBE).text(describe.transactionalId()).flag(describe.awaitsMarkers());
            case TransactionRequest<?> other ->
                throw new IllegalArgumentException("only for the node itself: " + other);
        };
    }

    public static TransactionRequest<?> request(BytesIn in) {
        int kind = in.raw();
        return switch (kind) {
            case INIT -> new Init(in.text(), in.integer(), in.flag() ? Optional.of(producer(in)) : Optional.empty());
            case END ->
                new End(in.text(), producer(in), in.flag(), in.flag(), OptionalLong.empty(), in.hasMore() && in.flag());
            case ABORT -> new Abort(in.text(), in.flag());
            case DESCRIBE -> new Describe(in.text(), in.hasMore() && in.flag());
            default -> throw new UnreadableData("the transaction request has the unknown kind " + kind);
        };
    }

    public static BytesOut write(BytesOut out, TransactionFilter filter) {
        return out.list(filter.states(), (to, state) -> to.raw(state.code))
                .text(filter.prefix())
                .number(filter.startedBeforeMs());
    }

    public static TransactionFilter filter(BytesIn in) {
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        states.addAll(in.list(from -> from.oneOf(TransactionState.values(), state -> state.code)));
        return new TransactionFilter(states, in.text(), in.number());
    }

    public static byte[] bytes(Outcome<?> outcome) {
        BytesOut out = new BytesOut().flag(outcome instanceof Outcome.Ok<?>);
        switch (outcome) {
            case Outcome.Rejected<?>(Fault fault, String detail, String _) ->
                out.text(fault.name()).text(detail);
            case Outcome.Ok<?>(Owner(ProducerEpoch producer)) -> producer(out, producer);
            case Outcome.Ok<?>(Description found) ->
                write(out, found.head()).partitions(found.partitions()).texts(List.copyOf(found.groups()));
            case Outcome.Ok<?>(Listing(List<Head> heads)) -> out.list(heads, TransactionCodec::write);
            case Outcome.Ok<?>(Object other) ->
                throw new IllegalArgumentException("only for the node itself: " + other);
        }
        return out.toArray();
    }

    private static BytesOut write(BytesOut out, Head head) {
        byte[] value = TransactionRecordCodec.value(head);
        return out.bytes(ImmutableBytes.wrap(TransactionRecordCodec.key(head)))
                .bytes(value == null ? ImmutableBytes.EMPTY : ImmutableBytes.wrap(value));
    }

    private static Head head(BytesIn in) {
        if (TransactionRecordCodec.record(in.bytes().content(), in.bytes().content()) instanceof Head head) {
            return head;
        }
        throw new UnreadableData("the answer describes no transactional id");
    }

    /** The outcome of a request. */
    public static Outcome<?> outcome(TransactionRequest<?> request, byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return in.flag()
                ? new Outcome.Ok<>(
                        switch (request) {
                            case Init _, End _ -> new Owner(producer(in));
                            case Abort _, Describe _ ->
                                new Description(head(in), in.partitions(), Set.copyOf(in.texts()));
                            case TransactionRequest<?> other ->
                                throw new IllegalArgumentException("only for the node itself: " + other);
                        })
                : rejected(in);
    }

    /** The outcome of a request for the transactional ids that a node coordinates. */
    public static Outcome<Listing> listing(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return in.flag() ? new Outcome.Ok<>(new Listing(in.list(TransactionCodec::head))) : rejected(in);
    }

    private static <A> Outcome<A> rejected(BytesIn in) {
        return new Outcome.Rejected<>(Fault.named(in.text()).orElse(Fault.OUTCOME_UNKNOWN), in.text());
    }
}
