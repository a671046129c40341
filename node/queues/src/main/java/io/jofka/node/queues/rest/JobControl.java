package io.jofka.node.queues.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.JobStatus;
import io.jofka.api.model.RecordCount;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Peek;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Redrive;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.State;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/** Looks up, cancels and redrives records of one queue. Blocks, and throws problems. */
record JobControl(Platform platform, QueueAdmin admin, QueueRef queue) {
    private static final int PAGE = 1_000;

    QueueRecords records() {
        return new QueueRecords(platform, admin.queues(), queue);
    }

    private long end(TopicPartition partition) {
        return admin.offset(queue.name(), partition, new OffsetSpec.FromEnd(0));
    }

    JobStatus lookUp(Offset record) {
        Reply reply = admin.queues().ask(queue.request().setLookUp(record));
        if (reply.getRangesCount() > 0) {
            return status(reply.getRanges(0).getState(), reply.getRanges(0));
        }
        if (reply.getEnding().getRange().hasPartition()) {
            return status(reply.getEnding().getCause(), reply.getEnding().getRange());
        }
        if (reply.hasEnding() && !reply.getEnding().hasRange()) {
            return new JobStatus(reply.getEnding().getCause().name().toLowerCase(Locale.ROOT), null, null, null);
        }
        // the queue also passes offsets that have no record for it
        TopicPartition partition = Ids.of(record.getPartition());
        if (record.getOffset() < admin.offset(queue.name(), partition, new OffsetSpec.Earliest())) {
            return reply.hasEnding()
                    ? status(Ending.Cause.DONE, reply.getEnding().getRange())
                    : new JobStatus(reply.hasNext() ? "expired" : "finished", null, null, null);
        }
        Range stored = stored(record);
        if (reply.hasNext()) {
            return status(stored.getState(), stored);
        }
        return reply.hasEnding()
                ? status(Ending.Cause.DONE, reply.getEnding().getRange())
                : new JobStatus("finished", null, null, null);
    }

    private static JobStatus status(Enum<?> state, Range range) {
        return new JobStatus(
                state.name().toLowerCase(Locale.ROOT),
                range.getDeliveries(),
                QueueViews.text(range.getReason()),
                QueueViews.time(range.getTimeMs()));
    }

    /** For all dead records, or those that are listed. */
    RecordCount change(Redrive.Builder change, UnaryOperator<List<Range>> pushFilter) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int i = 0; i < change.getRecordsCount(); i++) {
            if (change.getRecords(i).getOffset()
                    >= ends.computeIfAbsent(Ids.of(change.getRecords(i).getPartition()), this::end)) {
                throw BodyFields.invalid(
                        "/records/" + i + "/offset",
                        "The partition has no record at this offset yet, or it is in or behind an open transaction.");
            }
        }
        List<Offset> reopened = change.getDiscards() || change.getDryRun()
                ? List.of()
                : change.getAll() ? firstDead() : change.getRecordsList();
        hold(reopened);
        if (change.getDryRun()) {
            // the coordinator does not read ahead for a dry run, so this finds the offsets without a record
            change.getRecordsList().forEach(this::lookUp);
        }
        if (change.getResends()) {
            for (int i = 0; i < change.getRecordsCount(); i++) {
                Range scanned = stored(change.getRecords(i));
                if (pushFilter
                        .apply(List.of(scanned.toBuilder().setCount(1).build()))
                        .isEmpty()) {
                    throw BodyFields.invalid(
                            "/records/" + i, "The filter of the push excludes this record, so it would not be posted.");
                }
                change.addScanned(scanned);
            }
        }
        Reply reply = admin.queues().ask(queue.request().setRedrive(change));
        long records = reply.getRecords();
        while (reply.hasNext()) {
            hold(reopened);
            reply = admin.queues().ask(queue.request().setRedrive(change.setFrom(reply.getNext())));
            records += reply.getRecords();
        }
        return new RecordCount(records).withFailed(change.getAll() ? dyingCount() : 0);
    }

    private long dyingCount() {
        return valueOrThrow(admin.queues().describe(queue).join()).getDying();
    }

    /** The first dead record of each partition that has one. */
    private List<Offset> firstDead() {
        List<Offset> firsts = new ArrayList<>();
        Peek.Builder peek = Peek.newBuilder().setState(State.DEAD).setMaxRecords(1);
        while (true) {
            Reply reply = admin.queues().ask(queue.request().setPeek(peek));
            if (reply.getRangesCount() == 0) {
                return firsts;
            }
            firsts.add(firstOf(reply.getRanges(0)));
            peek.setPartition(reply.getRanges(0).getPartition()).setOffset(Long.MAX_VALUE);
        }
    }

    private static Offset firstOf(Range range) {
        return Ids.offset(Ids.of(range.getPartition()), range.getFirst());
    }

    private void hold(List<Offset> reopened) {
        admin.queues().holds().holdForReopening(queue, reopened);
    }

    /** @param selected ascending, and in one partition */
    private Reply apply(Redrive change, List<Range> selected) {
        if (!change.getDiscards() && !selected.isEmpty()) {
            hold(List.of(firstOf(selected.getFirst())));
        }
        return admin.queues().ask(queue.request().setRedrive(change.toBuilder().addAllSelected(selected)));
    }

    /** For the records in these states that were stored before the call. */
    RecordCount change(Redrive change, JobQuery query, Set<State> states, UnaryOperator<List<Range>> filter) {
        // counted first, since the dead records wait too after their redrive
        long waiting = change.getDiscards() || query.hasState()
                ? 0
                : change(change.toBuilder().setDryRun(true).build(), Set.of(State.READY, State.DELAYED), filter)
                        .records();
        RecordCount changed = change(change, states, filter).withWaiting(waiting);
        return change.getWithdraws()
                ? changed.withFailed(change(change.toBuilder().setDryRun(true).build(), states, query.failedRepeats())
                        .records())
                : changed;
    }

    private RecordCount change(Redrive change, Set<State> states, UnaryOperator<List<Range>> filter) {
        requireSelectable();
        Map<TopicPartition, QueueRecords.Uncommitted> tails = new LinkedHashMap<>();
        records()
                .partitions()
                .forEach(partition -> tails.put(partition, records().uncommitted(partition)));
        long uncommitted = tails.entrySet().stream()
                .mapToLong(tail -> count(tail.getKey(), tail.getValue(), states, filter))
                .sum();
        Reply.Builder total = Reply.newBuilder();
        try {
            tails.forEach((partition, tail) -> {
                long end = tail.first();
                for (long next = 0; next < end; ) {
                    QueueRecords.Page page = records().page(partition, states, next, PAGE);
                    List<Range> selected = filter.apply(page.ranges().stream()
                            .filter(range -> range.getFirst() < end)
                            .toList());
                    selected.stream().gather(Gatherers.windowFixed(PAGE)).forEach(some -> {
                        Reply reply = change.getDryRun() ? dryRunReply(some) : apply(change, some);
                        total.setRecords(total.getRecords() + reply.getRecords())
                                .setLocked(total.getLocked() + reply.getLocked());
                    });
                    next = page.isLast() ? end : page.next();
                }
            });
        } catch (ProblemException failure) {
            throw afterChanges(failure, change.getDryRun() ? 0 : total.getRecords());
        }
        return new RecordCount(total.getRecords(), total.getLocked() == 0 ? null : total.getLocked())
                .withUncommitted(uncommitted);
    }

    private long count(
            TopicPartition partition,
            QueueRecords.Uncommitted tail,
            Set<State> states,
            UnaryOperator<List<Range>> filter) {
        long count = 0;
        boolean selectsWaiting = states.contains(State.READY) || states.contains(State.DELAYED);
        for (long next = tail.first(); selectsWaiting && next < tail.end(); ) {
            QueueRecords.Page page = records().includingUncommitted(partition, next);
            count += filter
                    .apply(page.before(tail.end()).stream()
                            .filter(range -> states.contains(range.getState()))
                            .toList())
                    .stream()
                    .mapToLong(Range::getCount)
                    .sum();
            next = page.isLast() ? tail.end() : page.next();
        }
        return count;
    }

    static ProblemException afterChanges(ProblemException failure, long changed) {
        return changed == 0
                ? failure
                : new ProblemException(
                        failure.problem().fault(),
                        failure.problem().detail() + " " + changed + " records were changed before.");
    }

    /** For the records that have finished. */
    RecordCount resend(Resend selection, long earliestFinishMs, UnaryOperator<List<Range>> filter, boolean isDryRun) {
        requireSelectable();
        Replay replay = Replay.ofAll(records(), filter, selection);
        Replay.Result plan = replay.plan();
        long count = (isDryRun || plan.records() == 0) ? plan.records() : replay.run(plan.firsts());
        boolean isIncomplete =
                records().partitions().stream().anyMatch(partition -> mayLackRecords(partition, earliestFinishMs));
        return new RecordCount(count, null, isIncomplete ? Boolean.TRUE : null, null, null, null);
    }

    /** Whether retention or compaction may have removed a record that has finished since this time. */
    private boolean mayLackRecords(TopicPartition partition, long sinceMs) {
        ClusterImage image = platform.images().current();
        boolean isCompacted = image.topic(partition.topicId())
                .filter(topic -> platform.metadata()
                        .configs()
                        .settings(image, topic.configs())
                        .compact())
                .isPresent();
        long keptFrom = isCompacted && !admin.queues().catalog().holdsRecords(queue)
                ? end(partition)
                : admin.offset(queue.name(), partition, new OffsetSpec.Earliest());
        return admin.queues()
                .ask(queue.request()
                        .setResend(Resend.newBuilder()
                                .setSinceMs(sinceMs)
                                .setTimeMs(platform.clock().wallMs())
                                .setCompacted(isCompacted)
                                .setLogStart(Ids.offset(partition, keptFrom))))
                .getIncomplete();
    }

    /** Redrives the dead records of a partition from an offset on. */
    void redriveDead(TopicPartition partition, long first) {
        QueueRecords.Page page = new QueueRecords.Page(List.of(), first, false);
        while (!page.isLast()) {
            page = records().page(partition, Set.of(State.DYING, State.DEAD), page.next(), PAGE);
            var _ = apply(Redrive.getDefaultInstance(), page.ranges());
        }
    }

    private static Reply dryRunReply(List<Range> selected) {
        long locked = selected.stream()
                .filter(range -> range.getState() == State.LOCKED)
                .mapToLong(Range::getCount)
                .sum();
        return Reply.newBuilder()
                .setRecords(selected.stream().mapToLong(Range::getCount).sum() - locked)
                .setLocked(locked)
                .build();
    }

    private Range stored(Offset record) {
        return records().withKeys(Ids.of(record.getPartition()), record.getOffset()).ranges().stream()
                .findFirst()
                .filter(range -> range.getFirst() == record.getOffset())
                .orElseThrow(
                        () -> new ProblemException(
                                Fault.NOT_FOUND,
                                "Offset " + record.getOffset()
                                        + " has no record for the queue: it is not written, is in or behind an open transaction, or was aborted or deleted."));
    }

    private void requireSelectable() {
        MetadataLevel.upgradeBlocker(platform.images().current(), MetadataRecord.Feature.SCHEDULES_LEVEL)
                .ifPresent(why -> {
                    throw new ProblemException(Fault.FEATURE_OFF, why + ".");
                });
        for (String topic : queue.topics()) {
            if (platform.images().current().topic(topic).isEmpty()) {
                throw new ProblemException(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        "Topic '" + topic
                                + "' of the queue does not exist. Restore it first, or remove it from the queue.");
            }
        }
    }
}
