package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.CallFailure;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.UnreadableData;
import io.jofka.node.transactions.machine.Participant;
import io.jofka.node.transactions.machine.TransactionCodec;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import io.jofka.node.transactions.machine.TransactionResponse.Completed;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Calls between the coordinators of transactions and the leaders of partitions on different nodes: a version, a kind, the
 * fields. Newer versions of Jofka may append fields, which older ones ignore. Thread-safe.
 */
record TransactionCalls(Network net) {
    /** Asks a transaction's coordinator about a partition, or writes a marker to the leader of a partition. */
    private static final Network.Call CALL = new Network.Call("TRANSACTION", Network.Lane.CONTROL);

    private static final int VERSION = 1;
    private static final int ADMIT = 1;
    private static final int MARK = 2;
    private static final int ADMIT_GROUP = 3;
    private static final int ASK = 4;
    private static final int LIST = 5;
    private static final int FIND_OPEN = 6;
    private static final int ADMIT_MS = 2_000;
    private static final int MAX_TIMEOUT_MS = 60_000;
    private static final int GRACE_MS = 500;
    private static final int FIND_MS = 10_000;

    /** Asks the coordinator of a transaction whether it includes a group. */
    @FunctionalInterface
    interface GroupAdmission {
        CompletableFuture<Response> admit(String group, Producer producer);
    }

    /** Asks the coordinators of some shards which transactions they know. */
    @FunctionalInterface
    interface Search {
        CompletableFuture<Outcome<Found>> find(List<TopicPartition> shards, FindOpen request, int timeoutMs);
    }

    /** Answers calls of other nodes from this one. */
    void serve(
            TransactionAdmission partitions,
            GroupAdmission groups,
            TransactionMarkers leaders,
            TransactionalProducers producers,
            Search search) {
        net.serve(CALL, (from, bytes) -> {
            try {
                BytesIn in = new BytesIn(bytes);
                int version = in.raw();
                int kind = version == VERSION ? in.raw() : 0;
                return switch (kind) {
                    case ADMIT -> partitions.admit(in.partition(), producer(in)).thenApply(TransactionCalls::bytes);
                    case ADMIT_GROUP -> groups.admit(in.text(), producer(in)).thenApply(TransactionCalls::bytes);
                    case MARK ->
                        leaders.write(
                                        in.partition(),
                                        in.integer(),
                                        new Marker(
                                                in.number(),
                                                (short) in.integer(),
                                                in.number(),
                                                in.flag(),
                                                in.integer()),
                                        Math.clamp(in.integer(), 1, MAX_TIMEOUT_MS))
                                .thenApply(TransactionCalls::bytes);
                    case ASK ->
                        producers
                                .ask(TransactionCodec.request(in), Math.clamp(in.integer(), 1, MAX_TIMEOUT_MS))
                                .thenApply(TransactionCodec::bytes);
                    case LIST ->
                        producers
                                .listHere(TransactionCodec.filter(in), Math.clamp(in.integer(), 1, MAX_TIMEOUT_MS))
                                .thenApply(TransactionCodec::bytes);
                    case FIND_OPEN ->
                        search.find(
                                        in.list(BytesIn::partition),
                                        new FindOpen(in.list(TransactionCalls::participant)),
                                        FIND_MS)
                                .thenApply(TransactionCalls::bytes);
                    default -> throw new Network.Rejected("a newer version of Jofka sent the request");
                };
            } catch (UnreadableData e) {
                throw new Network.Rejected(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Sends a request to the coordinator of its transactional id. */
    CompletableFuture<Outcome<?>> ask(int coordinator, TransactionRequest<?> request, int timeoutMs) {
        byte[] bytes = TransactionCodec.write(new BytesOut().raw(VERSION).raw(ASK), request)
                .number(timeoutMs)
                .toArray();
        return outcome(coordinator, bytes, timeoutMs, response -> TransactionCodec.outcome(request, response));
    }

    /** Lists the transactional ids that a node coordinates. */
    CompletableFuture<Outcome<Listing>> list(int coordinator, TransactionFilter filter, int timeoutMs) {
        byte[] bytes = TransactionCodec.write(new BytesOut().raw(VERSION).raw(LIST), filter)
                .number(timeoutMs)
                .toArray();
        return outcome(coordinator, bytes, timeoutMs, TransactionCodec::listing);
    }

    private <O> CompletableFuture<O> outcome(int node, byte[] request, int timeoutMs, Function<byte[], O> reader) {
        return net.call(node, CALL, request, timeoutMs + GRACE_MS).handle((bytes, failure) -> {
            if (failure == null) {
                return read(
                        coordinator(node),
                        bytes,
                        reader,
                        detail -> reader.apply(rejected(Fault.OUTCOME_UNKNOWN, detail)));
            }
            CallFailure why = CallFailure.of(coordinator(node), failure);
            return reader.apply(rejected(
                    why.notExecuted() ? Fault.COORDINATOR_NOT_AVAILABLE : Fault.OUTCOME_UNKNOWN, why.detail()));
        });
    }

    private static String coordinator(int node) {
        return "The coordinator of the transaction, node " + node + ",";
    }

    /** Newer versions of Jofka may answer with something that this one does not know. */
    private static <O> O read(
            String node, byte[] response, Function<byte[], O> reader, Function<String, O> unreadable) {
        try {
            return reader.apply(response);
        } catch (UnreadableData newer) {
            return unreadable.apply(CallFailure.unreadable(node, newer));
        }
    }

    private static Producer producer(BytesIn in) {
        return new Producer(in.text(), in.number(), (short) in.integer(), in.flag());
    }

    private static byte[] bytes(BytesOut out, Producer producer) {
        return out.text(producer.transactionalId())
                .number(producer.producerId())
                .number(producer.epoch())
                .flag(producer.adds())
                .toArray();
    }

    CompletableFuture<Response> admit(int coordinator, TopicPartition partition, Producer producer) {
        return admit(coordinator, bytes(new BytesOut().raw(VERSION).raw(ADMIT).partition(partition), producer));
    }

    CompletableFuture<Response> admitGroup(int coordinator, String group, Producer producer) {
        return admit(
                coordinator, bytes(new BytesOut().raw(VERSION).raw(ADMIT_GROUP).text(group), producer));
    }

    private CompletableFuture<Response> admit(int coordinator, byte[] request) {
        return call(
                coordinator,
                coordinator(coordinator),
                request,
                ADMIT_MS,
                TransactionCalls::decodeAdmission,
                detail -> new Response.Rejected(Fault.COORDINATOR_NOT_AVAILABLE, detail));
    }

    /** @param failed makes the result if no readable answer arrives, from a text that begins with {@code name} */
    private <O> CompletableFuture<O> call(
            int node,
            String name,
            byte[] request,
            int timeoutMs,
            Function<byte[], O> reader,
            Function<String, O> failed) {
        return net.call(node, CALL, request, timeoutMs)
                .handle((bytes, failure) -> failure == null
                        ? read(name, bytes, reader, failed)
                        : failed.apply(CallFailure.of(name, failure).detail()));
    }

    private static Response decodeAdmission(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return in.flag()
                ? new Response.Admitted(in.number())
                : new Response.Rejected(fault(in, Fault.COORDINATOR_NOT_AVAILABLE), in.text());
    }

    private static byte[] bytes(Response response) {
        return switch (response) {
            case Response.Admitted(long number) ->
                new BytesOut().flag(true).number(number).toArray();
            case Response.Rejected(Fault fault, String detail) -> rejected(fault, detail);
        };
    }

    private static byte[] rejected(Fault fault, String detail) {
        return new BytesOut().flag(false).text(fault.name()).text(detail).toArray();
    }

    private static Fault fault(BytesIn in, Fault unknown) {
        return Fault.named(in.text()).orElse(unknown);
    }

    CompletableFuture<ProduceOutcome> writeMarker(
            int leader, TopicPartition partition, int leaderEpoch, Marker marker, int timeoutMs) {
        byte[] request = new BytesOut()
                .raw(VERSION)
                .raw(MARK)
                .partition(partition)
                .number(leaderEpoch)
                .number(marker.producerId())
                .number(marker.producerEpoch())
                .number(marker.number())
                .flag(marker.commit())
                .number(marker.coordinatorEpoch())
                .number(timeoutMs)
                .toArray();
        Function<String, ProduceOutcome> unknown = detail -> new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, detail);
        return call(
                leader,
                "The leader, node " + leader + ",",
                request,
                timeoutMs,
                TransactionCalls::decodeMarkerOutcome,
                unknown);
    }

    private static ProduceOutcome decodeMarkerOutcome(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return in.flag()
                ? new ProduceOutcome.Appended(in.number(), in.number(), -1, 0, false)
                : new ProduceOutcome.Unknown(fault(in, Fault.OUTCOME_UNKNOWN), in.text());
    }

    private static byte[] bytes(ProduceOutcome outcome) {
        return switch (outcome) {
            case ProduceOutcome.Appended done ->
                new BytesOut()
                        .flag(true)
                        .number(done.baseOffset())
                        .number(done.lastOffset())
                        .toArray();
            case ProduceOutcome.Rejected rejection -> rejected(rejection.fault(), rejection.detail());
            case ProduceOutcome.Unknown(Fault fault, String detail) -> rejected(fault, detail);
        };
    }

    private static Participant participant(BytesIn in) {
        return new Participant(in.number(), in.partition());
    }

    private static void write(BytesOut out, Participant one) {
        out.number(one.producerId()).partition(one.partition());
    }

    private static Completed completed(BytesIn in) {
        return new Completed(participant(in), (short) in.integer(), (short) in.integer(), in.flag());
    }

    private static void writeCompleted(BytesOut out, Completed one) {
        write(out, one.participant());
        out.number(one.epoch()).number(one.markerEpoch()).flag(one.commit());
    }

    CompletableFuture<Outcome<Found>> findOpen(
            int coordinator, List<TopicPartition> shards, FindOpen request, int timeoutMs) {
        byte[] bytes = new BytesOut()
                .raw(VERSION)
                .raw(FIND_OPEN)
                .list(shards, BytesOut::partition)
                .list(request.participants(), TransactionCalls::write)
                .toArray();
        Function<String, Outcome<Found>> unavailable =
                detail -> new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, detail);
        return call(coordinator, "Node " + coordinator, bytes, timeoutMs, TransactionCalls::found, unavailable);
    }

    private static Outcome<Found> found(byte[] response) {
        BytesIn in = new BytesIn(response);
        return in.flag()
                ? new Outcome.Ok<>(new Found(
                        in.list(TransactionCalls::participant),
                        in.hasMore() ? in.list(TransactionCalls::completed) : List.of()))
                : new Outcome.Rejected<>(fault(in, Fault.COORDINATOR_NOT_AVAILABLE), in.text());
    }

    private static byte[] bytes(Outcome<Found> outcome) {
        return switch (outcome) {
            case Outcome.Ok<Found>(Found found) ->
                new BytesOut()
                        .flag(true)
                        .list(found.known(), TransactionCalls::write)
                        .list(found.completed(), TransactionCalls::writeCompleted)
                        .toArray();
            case Outcome.Rejected<Found>(Fault fault, String detail, String _) -> rejected(fault, detail);
        };
    }
}
