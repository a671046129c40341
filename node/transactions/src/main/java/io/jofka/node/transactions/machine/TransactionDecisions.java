package io.jofka.node.transactions.machine;

import static io.jofka.node.transactions.machine.TransactionState.COMPLETE_ABORT;
import static io.jofka.node.transactions.machine.TransactionState.COMPLETE_COMMIT;
import static io.jofka.node.transactions.machine.TransactionState.EMPTY;
import static io.jofka.node.transactions.machine.TransactionState.ONGOING;
import static io.jofka.node.transactions.machine.TransactionState.PREPARE_ABORT;
import static io.jofka.node.transactions.machine.TransactionState.PREPARE_COMMIT;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.TransactionAction.Cause;
import io.jofka.node.transactions.machine.TransactionRecord.Group;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRecord.Partitions;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionRequest.MarkersWritten;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
import io.jofka.node.transactions.machine.TransactionVerdict.Answered;
import io.jofka.node.transactions.machine.TransactionVerdict.Rejected;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Decides requests by the state of their transactional id; docs/internals/transactions.md has the table. */
record TransactionDecisions(TransactionSettings settings) {
    /** The longest string of the Kafka protocol. */
    private static final int MAX_ID_BYTES = Short.MAX_VALUE;

    /** How the caller's producer id and epoch relate to those of the transactional id. */
    private enum Caller {
        OWNER,
        /** The owner before the last change of its epoch: it may repeat its last request, and recover. */
        LAST_OWNER,
        FENCED,
        STRANGER
    }

    private static Caller caller(Head head, ProducerEpoch producer) {
        if (producer.equals(head.owner())) {
            return Caller.OWNER;
        }
        if (head.last().equals(Optional.of(producer))) {
            return Caller.LAST_OWNER;
        }
        boolean known = producer.id() == head.owner().id()
                || producer.id() == head.marker().id()
                || head.last().filter(last -> last.id() == producer.id()).isPresent();
        return known ? Caller.FENCED : Caller.STRANGER;
    }

    private static TransactionVerdict invalidId() {
        return new Rejected(Fault.INVALID_PARAMETER, "A transactional id must have 1 to " + MAX_ID_BYTES + " bytes.");
    }

    private static TransactionVerdict fenced(String id) {
        return new Rejected(
                Fault.FENCED_TRANSACTIONAL_ID, "A newer producer uses the transactional id \"" + id + "\".");
    }

    private static TransactionVerdict unknownProducerId(String id) {
        return new Rejected(
                Fault.INVALID_PRODUCER_ID_MAPPING,
                "The transactional id \"" + id + "\" does not belong to this producer id.");
    }

    private static TransactionVerdict invalidState(Head head, String what) {
        return new Rejected(
                Fault.INVALID_TXN_STATE,
                "The transaction of \"" + head.transactionalId() + "\" cannot " + what + " in the state " + head.state()
                        + ".");
    }

    private static TransactionVerdict abortable(String id, String detail) {
        return new Rejected(Fault.TRANSACTION_ABORTABLE, "The transaction of \"" + id + "\" " + detail);
    }

    /** Whether the request may need a new producer id. */
    static boolean needsProducerId(TransactionalId entry, TransactionRequest<?> request) {
        return switch (request) {
            case Init _ -> entry.head().map(TransactionDecisions::isLastEpoch).orElse(true);
            case End end ->
                end.raisesEpoch()
                        && entry.head()
                                .filter(TransactionDecisions::isLastEpoch)
                                .isPresent();
            case Abort _ ->
                entry.head().filter(TransactionDecisions::isLastEpoch).isPresent();
            case TransactionRequest<?> _ -> false;
        };
    }

    static boolean isLastEpoch(Head head) {
        return head.owner().epoch() >= ProducerEpoch.LAST_EPOCH;
    }

    TransactionVerdict decide(TransactionStep step, TransactionalId entry, TransactionRequest<?> request) {
        if (entry.id.isEmpty()) {
            return invalidId();
        }
        return switch (request) {
            case Init init -> init(step, entry, init);
            case Add add -> add(step, entry, add);
            case Verify verify -> verify(entry, verify);
            case End end -> end(step, entry, end);
            case MarkersWritten written -> complete(step, entry, written.number());
            case Abort abort -> abort(step, entry, abort);
            case Describe describe ->
                describe.awaitsMarkers()
                                && entry.head()
                                        .filter(head -> head.state().isPreparing())
                                        .isPresent()
                        ? new TransactionVerdict.Postponed()
                        : describe(entry);
            case TransactionRequest.ListIds _, TransactionRequest.FindOpen _, TransactionRequest.ProducerIds _ ->
                new Answered(new TransactionResponse.Acknowledged());
        };
    }

    private static TransactionVerdict describe(TransactionalId entry) {
        return entry.head()
                .<TransactionVerdict>map(head ->
                        new Answered(new TransactionResponse.Description(head, entry.partitions(), entry.groups())))
                .orElseGet(() -> new Rejected(
                        Fault.TRANSACTIONAL_ID_NOT_FOUND, "The transactional id \"" + entry.id + "\" does not exist."));
    }

    private TransactionVerdict abort(TransactionStep step, TransactionalId entry, Abort abort) {
        Optional<Head> known = entry.head();
        if (known.isPresent()
                && known.get().state() != ONGOING
                && !known.get().state().isAbort()) {
            return invalidState(known.get(), "abort");
        }
        if (!abort.dryRun()) {
            known.filter(head -> head.state() == ONGOING)
                    .ifPresent(head -> abort(step, entry, head, Optional.of(head.owner()), Cause.FENCED));
        }
        return describe(entry);
    }

    private TransactionVerdict init(TransactionStep step, TransactionalId entry, Init init) {
        if (entry.id.getBytes(StandardCharsets.UTF_8).length > MAX_ID_BYTES) {
            return invalidId();
        }
        if (init.timeoutMs() < 1 || init.timeoutMs() > settings.maxTimeoutMs()) {
            return new Rejected(
                    Fault.INVALID_TRANSACTION_TIMEOUT,
                    "The transaction timeout is " + init.timeoutMs() + " ms; it must be 1 to " + settings.maxTimeoutMs()
                            + " (transaction.max.timeout.ms).");
        }
        if (entry.head().isEmpty()) {
            ProducerEpoch first = step.newProducer();
            step.write(
                    entry,
                    new Head(entry.id, 0, first, Optional.empty(), first, init.timeoutMs(), EMPTY, 0, step.wallMs));
            return TransactionVerdict.owner(first);
        }
        Head head = entry.head().get();
        Caller caller = init.producer().map(producer -> caller(head, producer)).orElse(Caller.OWNER);
        if (caller == Caller.FENCED || caller == Caller.STRANGER) {
            return fenced(entry.id);
        }
        boolean repeats = caller == Caller.LAST_OWNER;
        return switch (head.state()) {
            case PREPARE_COMMIT, PREPARE_ABORT -> TransactionVerdict.POSTPONED;
            case ONGOING -> {
                if (repeats) {
                    yield fenced(entry.id);
                }
                abort(step, entry, head, init.producer(), Cause.FENCED);
                yield TransactionVerdict.POSTPONED;
            }
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> {
                if (repeats && head.state() == EMPTY) {
                    yield TransactionVerdict.owner(head.owner());
                }
                entry.endConnectionNanos = OptionalLong.empty();
                ProducerEpoch next = step.successor(head.owner());
                step.write(
                        entry,
                        head.withOwner(next, init.producer())
                                .withTimeout(init.timeoutMs())
                                .withState(EMPTY, step.wallMs));
                yield TransactionVerdict.owner(next);
            }
        };
    }

    /** Aborts the open transaction and fences its producer. */
    void abort(TransactionStep step, TransactionalId entry, Head head, Optional<ProducerEpoch> last, Cause cause) {
        prepare(
                step,
                entry,
                head.withMarker(head.owner().bumpEpoch())
                        .withOwner(step.successor(head.owner()), last)
                        .withState(PREPARE_ABORT, step.wallMs),
                cause);
    }

    private static void prepare(TransactionStep step, TransactionalId entry, Head decided, Cause cause) {
        step.write(entry, decided);
        entry.timeoutAtMs = TransactionalId.NEVER;
        step.writeMarkers(entry, decided, cause);
    }

    private TransactionVerdict add(TransactionStep step, TransactionalId entry, Add add) {
        Optional<Head> known = entry.head();
        if (known.isEmpty() || caller(known.get(), add.producer()) == Caller.STRANGER) {
            return unknownProducerId(entry.id);
        }
        Head head = known.get();
        if (caller(head, add.producer()) != Caller.OWNER) {
            return fenced(entry.id);
        }
        if (head.state().isPreparing()) {
            return TransactionVerdict.POSTPONED;
        }
        int before = head.state() == ONGOING ? entry.size() : 0;
        int maxPartitions = settings.maxPartitions() / entry.weight();
        if (before + add.partitions().size() > maxPartitions) {
            return abortable(entry.id, "has too many partitions; at most " + maxPartitions + " are allowed.");
        }
        if (head.state() != ONGOING) {
            head = head.next(step.wallMs);
            step.write(entry, head);
            entry.timeoutAtMs = step.nowMs + head.timeoutMs();
        }
        entry.addConnectionNanos = add.connectedNanos();
        addPartitions(step, entry, head.number(), add.partitions());
        for (String group : add.groups()) {
            if (!entry.includesGroup(group)) {
                step.write(entry, new Group(entry.id, group, head.number()));
            }
        }
        return new Answered(new Open(head.number()));
    }

    private static void addPartitions(TransactionStep step, TransactionalId entry, long number, PartitionSet added) {
        added.byTopic().forEach((topic, partitions) -> {
            Map<Integer, Long> masks = new TreeMap<>();
            for (int partition : partitions) {
                masks.merge(
                        partition / TransactionalId.BLOCK,
                        TransactionalId.bit(new TopicPartition(topic, partition)),
                        (one, other) -> one | other);
            }
            masks.forEach((block, mask) -> {
                long present = entry.mask(topic, block);
                if ((present | mask) != present) {
                    step.write(entry, new Partitions(entry.id, topic, block, number, present | mask));
                }
            });
        });
    }

    private static TransactionVerdict verify(TransactionalId entry, Verify verify) {
        Optional<Head> known = entry.head();
        if (known.isEmpty() || caller(known.get(), verify.producer()) == Caller.STRANGER) {
            return unknownProducerId(entry.id);
        }
        Head head = known.get();
        if (caller(head, verify.producer()) != Caller.OWNER) {
            return fenced(entry.id);
        }
        if (head.state().isPreparing()) {
            return new Rejected(
                    Fault.CONCURRENT_TRANSACTIONS, "The transaction of \"" + entry.id + "\" is still ending.");
        }
        for (TopicPartition partition : verify.partitions()) {
            if (head.state() != ONGOING || !entry.includes(partition)) {
                return abortable(entry.id, "does not include partition " + partition + ".");
            }
        }
        for (String group : verify.groups()) {
            if (head.state() != ONGOING || !entry.includesGroup(group)) {
                return abortable(entry.id, "does not include group \"" + group + "\".");
            }
        }
        return new Answered(new Open(head.number()));
    }

    private static TransactionVerdict end(TransactionStep step, TransactionalId entry, End end) {
        Optional<Head> known = entry.head();
        if (known.isEmpty()) {
            return unknownProducerId(entry.id);
        }
        Head head = known.get();
        return switch (caller(head, end.producer())) {
            case STRANGER -> unknownProducerId(entry.id);
            case FENCED -> fenced(entry.id);
            case LAST_OWNER -> endByPreviousOwner(head, end);
            case OWNER ->
                end.raisesEpoch() ? endWithEpochBump(step, entry, head, end) : endWithSameEpoch(step, entry, head, end);
        };
    }

    private static TransactionState prepared(End end) {
        return end.commit() ? PREPARE_COMMIT : PREPARE_ABORT;
    }

    private static String operationName(End end) {
        return end.commit() ? "commit" : "abort";
    }

    /** A repeated request, or a producer whose transaction timed out. */
    private static TransactionVerdict endByPreviousOwner(Head head, End end) {
        if (end.commit() ? head.state().isCommit() : head.state().isAbort()) {
            return TransactionVerdict.owner(head.owner());
        }
        return !end.commit() && head.state().isCommit() ? invalidState(head, "abort") : fenced(head.transactionalId());
    }

    private static TransactionVerdict endWithSameEpoch(
            TransactionStep step, TransactionalId entry, Head head, End end) {
        if (head.state() == ONGOING) {
            if (entry.mayBeLate(end.connectedNanos())) {
                return rejectLateEnd(entry);
            }
            prepare(step, entry, head.withMarker(head.owner()).withState(prepared(end), step.wallMs), Cause.PRODUCER);
        } else if (!(end.commit() ? head.state().isCommit() : head.state().isAbort())) {
            return invalidState(head, operationName(end));
        }
        entry.recordEndConnection(end.connectedNanos());
        return TransactionVerdict.owner(head.owner());
    }

    /** A client that still waits for the answer repeats the request over a new connection. */
    private static TransactionVerdict rejectLateEnd(TransactionalId entry) {
        return new Rejected(
                Fault.PRECONDITION_FAILED,
                "The request may be older than the transaction of \"" + entry.id
                        + "\": its connection is. Repeat it over a new one.");
    }

    private static TransactionVerdict endWithEpochBump(
            TransactionStep step, TransactionalId entry, Head head, End end) {
        Optional<ProducerEpoch> last = Optional.of(head.owner());
        return switch (head.state()) {
            case PREPARE_COMMIT, PREPARE_ABORT -> TransactionVerdict.POSTPONED;
            case ONGOING -> {
                ProducerEpoch next = step.successor(head.owner());
                prepare(
                        step,
                        entry,
                        head.withMarker(head.owner().bumpEpoch())
                                .withOwner(next, last)
                                .withState(prepared(end), step.wallMs),
                        Cause.PRODUCER);
                yield TransactionVerdict.owner(next);
            }
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> {
                if (end.commit() && !end.mayBeEmpty()) {
                    yield invalidState(head, "commit");
                }
                // without a new epoch, a late copy of this request would end the next transaction
                ProducerEpoch next = step.successor(head.owner());
                Head ended = end.commit()
                        ? head.next(step.wallMs).withState(COMPLETE_COMMIT, step.wallMs)
                        : head.withState(COMPLETE_ABORT, step.wallMs);
                step.write(entry, ended.withOwner(next, last));
                yield TransactionVerdict.owner(next);
            }
        };
    }

    private static TransactionVerdict complete(TransactionStep step, TransactionalId entry, long number) {
        entry.head()
                .filter(head -> head.number() == number && head.state().isPreparing())
                .ifPresent(head -> step.write(
                        entry,
                        head.withState(head.state().isCommit() ? COMPLETE_COMMIT : COMPLETE_ABORT, step.wallMs)));
        return new Answered(new TransactionResponse.Acknowledged());
    }
}
