package io.jofka.node.transactions.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RandomSource;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.records.idempotency.KeyEntry;
import io.jofka.node.records.produce.BatchAppends;
import io.jofka.node.records.produce.ProduceResults;
import io.jofka.node.records.produce.TransactionAppends;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Description;
import io.jofka.node.transactions.rest.TopicBatches.Part;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Carries out requests that are a whole transaction, as the owner of transactional ids of this node. Thread-safe; blocks. */
public final class RequestTransactions {
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_IDLE = 256;
    /** Another node has carried out the same request, or the transaction has timed out. */
    private static final Set<Fault> OVERTAKEN =
            EnumSet.of(Fault.FENCED_TRANSACTIONAL_ID, Fault.FENCED_PRODUCER, Fault.INVALID_TXN_STATE);

    private record Owner(String id, ProducerEpoch producer) {}

    private final ClusterTransactions transactions;
    private final GroupOffsetsInTransaction offsets;
    private final Clock clock;
    private final TransactionAppends appends;
    private final RandomSource random;
    /** Transactional ids for requests without a key, which are free at the moment. */
    private final BlockingQueue<Owner> idle = new ArrayBlockingQueue<>(MAX_IDLE);

    public RequestTransactions(
            ClusterCoordinators coordinators,
            MetadataImages images,
            Clock clock,
            BatchAppends appends,
            RandomSource random) {
        this.transactions = coordinators.transactions();
        this.offsets = new GroupOffsetsInTransaction(coordinators, images, clock);
        this.clock = clock;
        this.appends = new TransactionAppends(images, clock, appends);
        this.random = random;
    }

    private <A extends TransactionResponse> Outcome<A> ask(TransactionRequest<A> request) {
        return GroupCalls.await(transactions.ask(request, GroupCalls.RETRY_TIMEOUT_MS), 0);
    }

    private ProducerEpoch initProducer(String id) {
        return valueOrThrow(ask(new Init(id, TIMEOUT_MS, Optional.empty()))).producer();
    }

    /** Stores the records and offsets, or throws a problem: then nothing is visible unless the outcome is unknown. */
    List<Appended> write(TopicBatches records, int timeoutMs) {
        Optional<CommitOffsets> read = offsets(records);
        List<Part> parts = records.parts();
        Owner free = idle.poll();
        if (free != null) {
            try {
                return write(free, parts, read, timeoutMs);
            } catch (ProblemException e) {
                if (e.problem().fault() != Fault.INVALID_PRODUCER_ID_MAPPING) {
                    throw e;
                }
                // the idle transactional id has expired at its coordinator: use a new one
            }
        }
        String id = TransactionFilter.REQUEST_ID_PREFIX + random.nextUuid();
        return write(new Owner(id, initProducer(id)), parts, read, timeoutMs);
    }

    private List<Appended> write(Owner owner, List<Part> parts, Optional<CommitOffsets> read, int timeoutMs) {
        String id = owner.id();
        ProducerEpoch producer = owner.producer();
        boolean isEnding = false;
        try {
            List<Appended> stored = append(new Transaction(id, true), producer, parts, timeoutMs);
            addOffsets(id, producer, read);
            isEnding = true;
            // bump the epoch, so that delayed writes cannot join the next request's transaction
            ProducerEpoch next =
                    valueOrThrow(ask(new End(id, producer, true, true))).producer();
            boolean _ = idle.offer(new Owner(id, next));
            return stored;
        } catch (ProblemException e) {
            boolean isUnknown = e.problem().fault() == Fault.OUTCOME_UNKNOWN;
            if (!isEnding || !isUnknown) {
                var _ = abort(id, producer).thenAccept(outcome -> {
                    if (outcome instanceof Outcome.Ok<TransactionResponse.Owner>(var next)) {
                        boolean _ = idle.offer(new Owner(id, next.producer()));
                    }
                });
            }
            // without a commit, whatever was appended stays invisible
            throw isEnding || !isUnknown
                    ? e
                    : new ProblemException(
                            Fault.LEADER_NOT_AVAILABLE,
                            "A partition or group did not respond in time. The transaction is aborted.");
        }
    }

    /** Takes over the transactional id for a new request with a key, before others can learn of it. Returns its epoch. */
    short prepare(long number) {
        return initProducer(TransactionFilter.REQUEST_ID_PREFIX + number).epoch();
    }

    /** Aborts asynchronously, so that read-committed consumers need not wait for the transaction timeout. */
    private CompletableFuture<Outcome<TransactionResponse.Owner>> abort(String id, ProducerEpoch producer) {
        return transactions.ask(new End(id, producer, false, true), GroupCalls.RETRY_TIMEOUT_MS);
    }

    /**
     * Like {@link #write}, for a request that may have been carried out before, or is carried out by another node at the
     * same time. All use the same transactional id, so that there is one transaction; its epoch stays the same, so that the
     * partitions recognize the records also after its commit. An attempt that fails aborts it.
     *
     * @param isOvertaken whether another node has finished the request, so that the transactional id may serve another
     *     one; nothing is written then
     */
    List<Appended> writeOnce(KeyEntry request, TopicBatches records, int timeoutMs, BooleanSupplier isOvertaken) {
        String id = TransactionFilter.REQUEST_ID_PREFIX + request.producerId();
        List<Part> parts = records.parts();
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            Optional<Description> known = describe(id);
            if (isOvertaken.getAsBoolean()) {
                return List.of();
            }
            if (!request.isOfEarlierVersion()
                    && known.filter(one -> one.head().owner().epoch() >= request.epoch())
                            .isEmpty()) {
                // a former coordinator describes the request that had this transactional id before
                throw new ProblemException(
                        Fault.COORDINATOR_NOT_AVAILABLE,
                        "The coordinator does not know the transaction of this request.");
            }
            ProducerEpoch producer = known.isPresent() ? known.get().head().owner() : initProducer(id);
            boolean committed =
                    known.filter(one -> one.head().state().isCommit()).isPresent();
            try {
                Optional<CommitOffsets> read = committed ? Optional.empty() : offsets(records);
                List<Appended> stored = append(new Transaction(id, !committed), producer, parts, timeoutMs);
                if (!committed) {
                    addOffsets(id, producer, read);
                    var _ = valueOrThrow(ask(new End(id, producer, true, false)));
                }
                return stored;
            } catch (ProblemException e) {
                if (isOvertaken.getAsBoolean()) {
                    return List.of();
                }
                if (committed && !e.problem().fault().retriable()) {
                    throw new ProblemException(
                            Fault.DUPLICATE_SEQUENCE,
                            "The request is committed, but its offsets are not known any more.");
                }
                boolean overtaken = OVERTAKEN.contains(e.problem().fault());
                if (!overtaken && !committed) {
                    // Readers must not wait for a repeat, which writes everything anew in the next epoch. Unlike End,
                    // this
                    // leaves a transaction alone that another node has committed meanwhile.
                    var _ = transactions.ask(new Abort(id, false), GroupCalls.RETRY_TIMEOUT_MS);
                }
                if (!overtaken || clock.nanos() - deadlineNanos > 0) {
                    throw e;
                }
            }
        }
    }

    private Optional<Description> describe(String id) {
        return switch (ask(new Describe(id))) {
            case Outcome.Ok<Description>(Description found) -> Optional.of(found);
            case Outcome.Rejected<Description>(Fault fault, String detail, String _) -> {
                if (fault != Fault.TRANSACTIONAL_ID_NOT_FOUND) {
                    throw new ProblemException(fault, detail);
                }
                yield Optional.empty();
            }
        };
    }

    /** Throws a problem if the caller may not commit the offsets. Their other faults do not concern a repeat of a finished request. */
    void requireRights(TopicBatches records) {
        try {
            var _ = offsets(records);
        } catch (ProblemException rejected) {
            if (rejected.problem().fault().status() == Fault.FORBIDDEN.status()) {
                throw rejected;
            }
        }
    }

    /** Validates the offsets of the request. Must be called before anything is stored. */
    private Optional<CommitOffsets> offsets(TopicBatches records) {
        return Optional.ofNullable(records.offsets()).map(offsets::validate);
    }

    private void addOffsets(String id, ProducerEpoch producer, Optional<CommitOffsets> read) {
        read.ifPresent(commit ->
                offsets.add(new TransactionAdmission.Producer(id, producer.id(), producer.epoch(), true), commit));
    }

    private List<Appended> append(Transaction transaction, ProducerEpoch producer, List<Part> parts, int timeoutMs) {
        ProduceOptions options = new ProduceOptions(Acks.ALL, timeoutMs, true, Optional.of(transaction));
        List<CompletableFuture<ProduceOutcome>> started = new ArrayList<>();
        for (Part part : parts) {
            BatchFields.setProducer(part.batch(), 0, producer.id(), producer.epoch(), 0);
            started.add(appends.start(part.target(), part.partition(), part.batch(), options));
        }
        List<Appended> stored = new ArrayList<>();
        List<ProduceOutcome> failed = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            switch (appends.finish(started.get(i), part.target(), part.partition(), part.batch(), options)) {
                case Appended done -> stored.add(done);
                case ProduceOutcome other -> failed.add(other);
            }
        }
        if (!failed.isEmpty()) {
            ProduceOutcome worst = failed.stream()
                    .filter(ProduceOutcome.Unknown.class::isInstance)
                    .findFirst()
                    .orElse(failed.getFirst());
            throw new ProblemException(ProduceResults.recordProblem(worst, -1));
        }
        return stored;
    }
}
