package io.jofka.node.transactions.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.ShardMachine.ShardStats;
import io.jofka.node.shard.Topics;
import io.jofka.node.transactions.machine.TransactionAction.Cause;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRecord.Tombstone;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionRequest.MarkersWritten;
import io.jofka.node.transactions.machine.TransactionRequest.ProducerIds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Coordinates the transactions of one shard, which is one partition of the topic {@code __transaction_state}. Requests
 * that meet a transaction whose markers are being written wait until it is complete.
 */
public final class TransactionMachine<T> implements ShardMachine<T, TransactionRequest<?>, TransactionRecord, Topics> {
    private static final int INIT_WAIT_MS = 5_000;
    private static final int WAIT_MS = 1_000;
    /** A new coordinator gives producers time to find it. */
    private static final int MIN_TIMEOUT_AFTER_LOAD_MS = 10_000;

    private static final int EXPIRY_BATCH_SIZE = 1_000;
    private static final long MIN_IDLE_MS = 3_600_000;
    private static final long REQUEST_EXPIRY_MS = 25 * 3_600_000;
    private static final int PRODUCER_IDS = 20;

    private record Waiting<T>(T ticket, TransactionRequest<?> request, long untilMs) {}

    private record Alarm(long atMs, String id) {}

    private final TransactionSettings settings;
    private final TransactionDecisions decisions;
    private final long startedNanos;
    private final Map<String, TransactionalId> ids = new TreeMap<>();
    /** The total weight of all transactional ids. */
    private long weight;
    /** Requests that wait for the end of a transaction, in order. */
    private final Map<String, List<Waiting<T>>> postponed = new HashMap<>();
    /** Requests that wait for new producer ids. */
    private List<Waiting<T>> withoutProducerId = new ArrayList<>();

    private final Deque<Long> producerIds = new ArrayDeque<>();
    private boolean producerIdsRequested;
    private boolean hasLostRecords;
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::atMs));
    private long expiryAtMs = Long.MAX_VALUE;

    /** @param startedNanos monotonic time at which this coordinator began to load */
    public TransactionMachine(TransactionSettings settings, long startedNanos) {
        this.settings = settings;
        this.startedNanos = startedNanos;
        this.decisions = new TransactionDecisions(settings);
    }

    private TransactionalId getOrCreate(String id) {
        return ids.computeIfAbsent(id, _ -> {
            TransactionalId created = new TransactionalId(id);
            weight += created.weight();
            created.mayBeIncomplete = hasLostRecords;
            return created;
        });
    }

    private void dropIfGone(TransactionalId one) {
        if (one.isGone() && ids.remove(one.id, one)) {
            weight -= one.weight();
        }
    }

    @Override
    public void replay(TransactionRecord stored) {
        TransactionalId one = getOrCreate(stored.key().transactionalId());
        one.replay(stored);
        dropIfGone(one);
    }

    @Override
    public void replayLoss() {
        hasLostRecords = true;
        ids.values().forEach(one -> {
            one.mayBeIncomplete = true;
            one.isOutdated = true;
        });
    }

    @Override
    public Effects<T, TransactionRecord> start(ClockReading now, Topics topics) {
        expiryAtMs = now.ms() + settings.expiryIntervalMs();
        return step(now, (step, replies) -> {
            for (TransactionalId one : ids.values()) {
                one.head().ifPresent(head -> {
                    if (head.state().isPreparing()) {
                        step.writeMarkers(one, head, Cause.EARLIER_DECISION);

                    } else if (head.state() == TransactionState.ONGOING) {
                        long left = head.startedMs() + head.timeoutMs() - step.wallMs;
                        one.timeoutAtMs = step.nowMs
                                + Math.clamp(
                                        left,
                                        MIN_TIMEOUT_AFTER_LOAD_MS,
                                        Math.max(MIN_TIMEOUT_AFTER_LOAD_MS, head.timeoutMs()));
                        scheduleAlarm(one, one.timeoutAtMs);
                    }
                    if (head.state() != TransactionState.EMPTY) {
                        one.endConnectionNanos = OptionalLong.of(startedNanos);
                    }
                });
            }
            abortIncomplete(step, topics);
            requestProducerIds(step);
        });
    }

    /** Aborts open transactions that may have lost records or partitions, since their commit would be partial. */
    private void abortIncomplete(TransactionStep step, Topics topics) {
        Map<TopicPartition, Long> losses = topics.losses();
        long offsetsLostMs = losses.entrySet().stream()
                .filter(loss -> topics.withId(loss.getKey().topicId())
                        .filter(Topics.Topic::internal)
                        .isPresent())
                .mapToLong(Map.Entry::getValue)
                .reduce(Long.MIN_VALUE, Math::max);
        for (TransactionalId one : ids.values()) {
            if (one.head()
                    .filter(head -> head.state() == TransactionState.ONGOING)
                    .filter(head -> one.mayBeIncomplete
                            || (offsetsLostMs >= head.startedMs()
                                    && !one.groups().isEmpty())
                            || one.partitions().toList().stream()
                                    .anyMatch(partition ->
                                            losses.getOrDefault(partition, Long.MIN_VALUE) >= head.startedMs()))
                    .isPresent()) {
                one.timeoutAtMs = step.nowMs;
                timeOut(step, one);
                scheduleAlarm(one, one.timeoutAtMs);
            }
        }
    }

    private void requestProducerIds(TransactionStep step) {
        if (!producerIdsRequested && producerIds.size() < PRODUCER_IDS / 2) {
            producerIdsRequested = true;
            step.actions.add(new TransactionAction.ObtainProducerIds(PRODUCER_IDS));
        }
    }

    @Override
    public Effects<T, TransactionRecord> decide(
            T ticket, TransactionRequest<?> request, ClockReading now, Topics topics) {
        long untilMs = now.ms() + (request instanceof Init ? INIT_WAIT_MS : WAIT_MS);
        return step(now, (step, replies) -> decide(step, new Waiting<>(ticket, request, untilMs), replies));
    }

    private void decide(TransactionStep step, Waiting<T> waiting, List<Reply<T>> replies) {
        TransactionRequest<?> request = waiting.request();
        switch (request) {
            case ProducerIds(List<Long> fresh) -> {
                producerIds.addAll(fresh);
                producerIdsRequested = false;
                replies.add(done(waiting, new TransactionResponse.Acknowledged()));
                List<Waiting<T>> ready = withoutProducerId;
                withoutProducerId = new ArrayList<>();
                ready.forEach(one -> decide(step, one, replies));
            }
            case TransactionRequest.ListIds _ ->
                replies.add(done(
                        waiting,
                        new TransactionResponse.Listing(ids.values().stream()
                                .flatMap(one -> one.head().stream())
                                .toList())));
            case TransactionRequest.FindOpen(List<Participant> participants) ->
                replies.add(done(
                        waiting, new TransactionResponse.Found(known(participants), completed(step, participants))));
            default -> decideForId(step, waiting, replies);
        }
    }

    private static <T> Reply<T> done(Waiting<T> waiting, TransactionResponse response) {
        return new Reply<>(waiting.ticket(), new Outcome.Ok<>(response));
    }

    private List<Participant> known(List<Participant> participants) {
        Set<Long> producers = participants.stream().map(Participant::producerId).collect(Collectors.toSet());
        List<TransactionalId> open = ids.values().stream()
                .filter(one -> one.openProducer().filter(producers::contains).isPresent())
                .toList();
        return participants.stream()
                .filter(one -> open.stream().anyMatch(id -> id.isOpenIn(one)))
                .toList();
    }

    private List<TransactionResponse.Completed> completed(TransactionStep step, List<Participant> participants) {
        Map<Long, List<Participant>> asked =
                participants.stream().collect(Collectors.groupingBy(Participant::producerId));
        List<TransactionResponse.Completed> found = new ArrayList<>();
        for (TransactionalId id : ids.values()) {
            for (Participant one : asked.getOrDefault(id.outcomes.producerId(), List.of())) {
                found.addAll(id.outcomes.byEpoch(one));
                id.completedIn(one).ifPresent(newest -> {
                    found.add(newest);
                    // only an append shows that no later coordinator has begun another transaction with this epoch
                    id.head().ifPresent(head -> step.write(id, head));
                });
            }
        }
        return found;
    }

    private void decideForId(TransactionStep step, Waiting<T> waiting, List<Reply<T>> replies) {
        TransactionRequest<?> request = waiting.request();
        TransactionalId known = getOrCreate(request.transactionalId());
        if (known.isOutdated && (request instanceof Add || request instanceof End)) {
            replies.add(
                    rejected(
                            waiting,
                            Fault.INVALID_PRODUCER_ID_MAPPING,
                            "The cluster has lost records of its transactions. Initialize the transactional id again, and continue from the committed offsets."));
            return;
        } else if (request instanceof Init && known.isOutdatedAndIdle()) {
            deleteId(step, known);
        }
        TransactionalId entry = getOrCreate(request.transactionalId());
        if (entry.head().isEmpty() && request instanceof Init && !ensureCapacity(step)) {
            dropIfGone(entry);
            replies.add(rejected(waiting, Fault.OVERLOADED, "The coordinator has too many transactional ids in use."));
            return;
        }
        if (producerIds.isEmpty() && TransactionDecisions.needsProducerId(entry, request)) {
            dropIfGone(entry);
            withoutProducerId.add(waiting);
            alarms.add(new Alarm(waiting.untilMs(), ""));
            requestProducerIds(step);
            return;
        }
        int before = step.records.size();
        switch (decisions.decide(step, entry, request)) {
            case TransactionVerdict.Answered(TransactionResponse response) -> {
                if (step.records.size() == before && isProducerRequest(request)) {
                    // write the state again: only a committed append proves that this is still the coordinator
                    entry.head().ifPresent(head -> step.write(entry, head));
                }
                replies.add(done(waiting, response));
            }
            case TransactionVerdict.Rejected(Fault fault, String detail) ->
                replies.add(rejected(waiting, fault, detail));
            case TransactionVerdict.Postponed() -> {
                postponed.computeIfAbsent(entry.id, _ -> new ArrayList<>()).add(waiting);
                scheduleAlarm(entry, waiting.untilMs());
            }
        }
        requestProducerIds(step);
        scheduleAlarm(entry, entry.timeoutAtMs);
        if (request instanceof MarkersWritten) {
            resume(step, entry, replies);
        }
        dropIfGone(entry);
    }

    private static boolean isProducerRequest(TransactionRequest<?> request) {
        return request instanceof Init || request instanceof Add || request instanceof End;
    }

    private static <T> Reply<T> rejected(Waiting<T> waiting, Fault fault, String detail) {
        return new Reply<>(waiting.ticket(), new Outcome.Rejected<>(fault, detail));
    }

    /** Decides the requests that waited for the end of a transaction. */
    private void resume(TransactionStep step, TransactionalId entry, List<Reply<T>> replies) {
        if (entry.head().filter(head -> head.state().isPreparing()).isEmpty()) {
            List<Waiting<T>> ready = postponed.remove(entry.id);
            if (ready != null) {
                ready.forEach(one -> decide(step, one, replies));
            }
        }
    }

    /** Whether another transactional id can be stored; if necessary, forgets those that were idle for longest. */
    private boolean ensureCapacity(TransactionStep step) {
        // the new one is already counted
        while (weight > settings.maxIds()) {
            Optional<TransactionalId> oldest = ids.values().stream()
                    .filter(one -> idleMs(one, step) >= MIN_IDLE_MS)
                    .max(Comparator.comparingLong(one -> idleMs(one, step)));
            if (oldest.isEmpty()) {
                return false;
            }
            deleteId(step, oldest.get());
        }
        return true;
    }

    /** Time since the last transaction; -1 if one is open or being ended. */
    private static long idleMs(TransactionalId one, TransactionStep step) {
        return one.head()
                .filter(head -> head.state() != TransactionState.ONGOING
                        && !head.state().isPreparing())
                .map(head -> step.wallMs - head.changedMs())
                .orElse(-1L);
    }

    private void deleteId(TransactionStep step, TransactionalId one) {
        one.records().forEach(stored -> step.write(one, new Tombstone(stored.key())));
        dropIfGone(one);
    }

    @Override
    public Effects<T, TransactionRecord> topicsChanged(ClockReading now, Topics topics) {
        return step(now, (step, _) -> {
            if (!topics.losses().isEmpty()) {
                abortIncomplete(step, topics);
            }
        });
    }

    private void scheduleAlarm(TransactionalId one, long atMs) {
        if (atMs < one.wakeAtMs) {
            one.wakeAtMs = atMs;
            alarms.add(new Alarm(atMs, one.id));
        }
    }

    @Override
    public long deadlineMs() {
        Alarm next = alarms.peek();
        return Math.min(expiryAtMs, next == null ? Long.MAX_VALUE : next.atMs());
    }

    @Override
    public Effects<T, TransactionRecord> elapsed(ClockReading now, Topics topics) {
        return step(now, (step, replies) -> {
            for (Alarm next = alarms.peek(); next != null && next.atMs() <= step.nowMs; next = alarms.peek()) {
                alarms.remove();
                TransactionalId one = ids.get(next.id());
                if (one != null && one.wakeAtMs == next.atMs()) {
                    one.wakeAtMs = TransactionalId.NEVER;
                    timeOut(step, one);
                    rejectPostponed(step, one.id, replies);
                    scheduleAlarm(one, nextMs(one));
                }
            }
            reject(
                    step,
                    withoutProducerId,
                    Fault.COORDINATOR_NOT_AVAILABLE,
                    "No controller can currently assign producer ids.",
                    replies);
            expire(step);
        });
    }

    private long nextMs(TransactionalId one) {
        return postponed.getOrDefault(one.id, List.of()).stream()
                .mapToLong(Waiting::untilMs)
                .reduce(one.timeoutAtMs, Math::min);
    }

    private void timeOut(TransactionStep step, TransactionalId one) {
        Optional<Head> open = one.head().filter(head -> head.state() == TransactionState.ONGOING);
        if (open.isEmpty() || one.timeoutAtMs > step.nowMs) {
            return;
        }
        if (producerIds.isEmpty() && TransactionDecisions.isLastEpoch(open.get())) {
            one.timeoutAtMs = step.nowMs + WAIT_MS;
            requestProducerIds(step);
        } else {
            decisions.abort(step, one, open.get(), Optional.of(open.get().owner()), Cause.TIMEOUT);
        }
    }

    private void rejectPostponed(TransactionStep step, String id, List<Reply<T>> replies) {
        postponed.computeIfPresent(id, (_, waiting) -> {
            reject(step, waiting, Fault.CONCURRENT_TRANSACTIONS, "The previous transaction is still ending.", replies);
            return waiting.isEmpty() ? null : waiting;
        });
    }

    /** Rejects the requests that have waited for too long. */
    private void reject(
            TransactionStep step, List<Waiting<T>> waiting, Fault fault, String detail, List<Reply<T>> replies) {
        waiting.removeIf(one -> {
            boolean late = one.untilMs() <= step.nowMs;
            if (late) {
                replies.add(rejected(one, fault, detail));
            }
            return late;
        });
    }

    /** Transactional ids of single REST requests expire sooner: they need only outlive their idempotency keys. */
    private long expiryMs(String id) {
        return id.startsWith(TransactionFilter.REQUEST_ID_PREFIX)
                ? Math.min(REQUEST_EXPIRY_MS, settings.expiryMs())
                : settings.expiryMs();
    }

    private void expire(TransactionStep step) {
        if (step.nowMs < expiryAtMs) {
            return;
        }
        List<TransactionalId> expired = ids.values().stream()
                .filter(one -> (idleMs(one, step) >= expiryMs(one.id) || one.isOutdatedAndIdle())
                        && !postponed.containsKey(one.id))
                .limit(EXPIRY_BATCH_SIZE)
                .toList();
        expired.forEach(one -> deleteId(step, one));
        expiryAtMs = step.nowMs + (expired.size() == EXPIRY_BATCH_SIZE ? WAIT_MS : settings.expiryIntervalMs());
    }

    @Override
    public List<T> resign() {
        List<T> tickets = new ArrayList<>();
        postponed.values().forEach(waiting -> waiting.forEach(one -> tickets.add(one.ticket())));
        withoutProducerId.forEach(one -> tickets.add(one.ticket()));
        postponed.clear();
        withoutProducerId.clear();
        return tickets;
    }

    /** The number of transactional ids, and the open transactions. */
    @Override
    public ShardStats stats() {
        LongSummaryStatistics began = ids.values().stream()
                .flatMap(one -> one.head().stream())
                .filter(head -> head.state() == TransactionState.ONGOING)
                .mapToLong(Head::startedMs)
                .summaryStatistics();
        return new ShardStats(ids.size(), (int) began.getCount(), began.getMin());
    }

    /** The records that reproduce the current state. */
    List<TransactionRecord> records() {
        return ids.values().stream().flatMap(one -> one.records().stream()).toList();
    }

    @FunctionalInterface
    private interface Decision<T> {
        void take(TransactionStep step, List<Reply<T>> replies);
    }

    private Effects<T, TransactionRecord> step(ClockReading now, Decision<T> decision) {
        TransactionStep step = new TransactionStep(now, producerIds);
        List<Reply<T>> replies = new ArrayList<>();
        decision.take(step, replies);
        return new Effects<>(step.records, replies, step.actions);
    }
}
