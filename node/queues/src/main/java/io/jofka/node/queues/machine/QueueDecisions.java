package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Copied;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.State;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Topics;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** Decides the requests about one queue, and does what is due. */
final class QueueDecisions<T> {
    private static final int MAX_COPIES = 500;
    /** How long a record that could not be read blocks the queue. */
    private static final int READ_PROBLEM_TICKS = 4;

    final QueueState queue;
    final PendingReceives<T> receivers;

    /** When {@link #advance} has something to do next. Changes only there. */
    long deadlineMs;

    private final LongSupplier scanNumbers;
    private long nextTickMs;
    private boolean isCopying;
    private boolean copiedSome;
    private String copyProblem = "";
    private String readProblem = "";
    private int readProblemTicks;

    QueueDecisions(QueueState queue, LongSupplier scanNumbers) {
        this.queue = queue;
        this.receivers = new PendingReceives<>(queue);
        this.scanNumbers = scanNumbers;
    }

    /** {@link #advance} has to follow. */
    void decide(T ticket, Request request, ClockReading now, Topics topics, List<Effects.Reply<T>> replies) {
        Exchange exchange = request.getExchange();
        queue.refillRate(now);
        if (exchange.getCloses()) {
            receivers.cancel(exchange.getHolder(), exchange.getNode(), replies);
        } else if (exchange.getMaxRecords() > 0) {
            receivers.add(ticket, exchange, acknowledge(exchange, now.wallMs()), now, replies);
            return;
        }
        replies.add(new Effects.Reply<>(ticket, reply(request, now, topics).map(Reply.Builder::build)));
    }

    private Outcome<Reply.Builder> reply(Request request, ClockReading now, Topics topics) {
        long nowMs = now.wallMs();
        QueueAdminRequests admin = new QueueAdminRequests(queue, nowMs);
        Reply.Builder reply = Reply.newBuilder();
        Outcome<Reply.Builder> outcome = new Outcome.Ok<>(reply);
        switch (request.getKindCase()) {
            case EXCHANGE -> reply.addAllResults(acknowledge(request.getExchange(), nowMs));
            case DESCRIBE -> reply.setDescription(admin.describe(problem()));
            case HEARTBEAT ->
                outcome = queue.members
                        .heartbeat(request.getHeartbeat(), now.ms(), topics)
                        .map(reply::setMember);
            case PEEK -> admin.peek(request.getPeek(), reply);
            case COMMAND -> outcome = new JobCommands(queue, request.getCommand(), nowMs).apply();
            case PREVIEW -> outcome = new JobCommands(queue, request.getPreview(), nowMs).preview();
            case SEEK -> outcome = new Resets(queue, request.getSeek(), nowMs).seek();
            case RESTORE_POSITIONS -> outcome = new Resets(queue, request.getRestorePositions(), nowMs).restore();
            case LOOK_UP -> outcome = admin.lookUp(request.getLookUp());
            case LAST_DONE_BEFORE -> outcome = admin.lastDoneBefore(request.getLastDoneBefore());
            case SAVE_OPEN -> outcome = new OpenPages(queue).save(request.getSaveOpen());
            case RESTORE_OPEN -> outcome = new OpenPages(queue).restore(request.getRestoreOpen());
            case LIST_SCHEDULES, GET_SCHEDULE, SET_SCHEDULE, UPDATE_SCHEDULE, DELETE_SCHEDULE, RESTORE_SCHEDULE ->
                outcome = queue.schedules.decide(request, nowMs);
            case HOLD_SCHEDULES_MS -> queue.schedules.holdUntil(now.ms() + request.getHoldSchedulesMs(), reply);
            case CONFIRMED -> {
                // the time until the commit earns nothing for these tokens
                queue.refillRate(now);
                queue.rate.confirm(request.getConfirmed());
            }
            case FIRED -> queue.schedules.fired(request.getFired(), nowMs);
            case SCANNED -> request.getScanned().getPartitionsList().forEach(one -> Scans.apply(queue, one, nowMs));
            case COPIED -> copied(request.getCopied(), admin, new Acknowledgements(queue, nowMs));
            case KIND_NOT_SET ->
                outcome = Outcome.rejected(Fault.COORDINATOR_NOT_AVAILABLE, QueueMachine.OTHER_VERSION);
        }
        return outcome;
    }

    private String problem() {
        return !copyProblem.isEmpty() ? copyProblem : readProblemTicks > 0 ? readProblem : queue.schedules.problem();
    }

    private List<AckResult> acknowledge(Exchange request, long nowMs) {
        Acknowledgements acks = new Acknowledgements(queue, nowMs);
        for (Ack ack : request.getAcksList()) {
            if (!ack.getProblem().isEmpty()) {
                readProblem = ack.getProblem();
                readProblemTicks = READ_PROBLEM_TICKS;
            }
        }
        List<AckResult> results = acks.apply(request);
        if (request.getHolder() != 0 && request.getCloses()) {
            acks.releaseAll(
                    run -> run.lock.holder() == request.getHolder() && run.lock.node() == request.getNode(),
                    "The session of the consumer ended.");
        }
        if (request.getHolder() != 0 && request.getTakenOverCount() > 0) {
            Set<Partition> takenOver = Set.copyOf(request.getTakenOverList());
            acks.giveBackAll(run -> run.lock.holder() == request.getHolder()
                    && run.lock.id() != request.getLockId()
                    && (request.getNewSession() || run.lock.node() != request.getNode())
                    && takenOver.contains(run.partition.message));
        }
        return results;
    }

    /** Ends locks and delays, serves waiting requests, and asks for scans and copies. */
    void advance(ClockReading now, List<Effects.Reply<T>> replies, List<QueueAction> actions) {
        Acknowledgements acks = new Acknowledgements(queue, now.wallMs());
        boolean ticks = now.ms() >= nextTickMs;
        if (ticks) {
            nextTickMs = now.ms() + QueueMachine.TICK_MS;
            readProblemTicks = Math.max(0, readProblemTicks - 1);
            queue.endpoint.tick(now.wallMs());
            for (String member : queue.members.expire(now.ms(), queue.settings().sessionMs())) {
                long holder = Ids.holder(member);
                acks.releaseAll(run -> run.lock.holder() == holder, "The consumer sent no heartbeat.");
            }
        }
        OpenRecords open = queue.open;
        for (int i = 0; i < QueueMachine.MAX_STEP_RUNS && endOf(open.locks) <= now.wallMs(); i++) {
            acks.expireLock(open.locks.first());
        }
        for (int i = 0; i < QueueMachine.MAX_STEP_RUNS && endOf(open.delays) <= now.wallMs(); i++) {
            InFlightRange due = open.delays.first();
            open.changeInMemory(due, () -> due.state = State.READY);
        }
        boolean isUnfinished = queue.endpoint.advance(now.wallMs());
        copyDead(acks, ticks, actions);
        queue.roundRobin.forEach(partition -> Acquisition.openDeferredRecords(queue, partition, now.wallMs()));
        queue.refillRate(now);
        receivers.serve(now, replies);
        String name = queue.defined().name();
        int limited = queue.rate.report();
        if (limited > 0) {
            if (queue.rate.isSlow()) {
                queue.summary.setLastDeliveryMs(now.wallMs());
                queue.isSummaryDirty = true;
            }
            actions.add(new QueueAction.Confirm(name, queue.id, limited));
        }
        long scheduleMs =
                queue.schedules.advance(now, schedule -> actions.add(new QueueAction.Fire(name, queue.id, schedule)));
        Scans.next(queue, ticks, scanNumbers)
                .ifPresent(scan -> actions.add(new QueueAction.ScanLogs(name, queue.id, scan)));
        if (ticks) {
            QueueAdminRequests admin = new QueueAdminRequests(queue, now.wallMs());
            actions.add(new QueueAction.Report(name, admin.counts(problem()).build(), admin.hold()));
        }
        long dueMs = isUnfinished ? 0 : Math.min(endOf(open.locks), endOf(open.delays));
        long dueInMs = Math.clamp(dueMs - now.wallMs(), 0, QueueMachine.TICK_MS);
        deadlineMs = Math.min(Math.min(nextTickMs, now.ms() + dueInMs), receivers.deadlineMs());
        deadlineMs = Math.min(deadlineMs, Math.min(scheduleMs, queue.rate.nextTokenMs()));
    }

    private static long endOf(ChunkedSortedSet<InFlightRange> byTime) {
        return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().timeMs;
    }

    /** Records that have failed go to the end, so that they hold up no others. */
    private void copied(Copied result, QueueAdminRequests admin, Acknowledgements acks) {
        isCopying = false;
        copyProblem = result.getProblem();
        copiedSome = result.getRecordsCount() > 0;
        for (Offset copied : result.getRecordsList()) {
            admin.isolateRecord(copied, State.DYING).ifPresent(run -> {
                run.isCopied = result.getWithValues();
                acks.markDeadOrDiscard(run, run.reason);
            });
        }
        for (Offset failed : result.getFailedList()) {
            admin.isolateRecord(failed, State.DYING)
                    .ifPresent(run -> queue.open.changeInMemory(run, () -> run.timeMs = acks.nowMs()));
        }
    }

    /** After an attempt without any success, the next one waits for a tick. */
    private void copyDead(Acknowledgements acks, boolean ticks, List<QueueAction> actions) {
        ChunkedSortedSet<InFlightRange> dying = queue.open.dying;
        boolean copies = !queue.settings().deadLetterTopic().isEmpty();
        for (int i = 0; i < QueueMachine.MAX_STEP_RUNS && !copies && !dying.isEmpty(); i++) {
            acks.markDeadOrDiscard(dying.first(), dying.first().reason);
        }
        copyProblem = dying.isEmpty() || !copies ? "" : copyProblem;
        if (dying.isEmpty() || !copies || isCopying || !(ticks || copiedSome || copyProblem.isEmpty())) {
            return;
        }
        List<Range> ranges = new ArrayList<>();
        int left = MAX_COPIES;
        for (Iterator<InFlightRange> runs = dying.iterator();
                runs.hasNext() && left > 0;
                left -= ranges.getLast().getCount()) {
            InFlightRange run = runs.next();
            ranges.add(
                    run.range().toBuilder().setCount(Math.min(left, run.count)).build());
        }
        isCopying = true;
        actions.add(new QueueAction.CopyDead(queue.defined().name(), queue.id, ranges));
    }
}
