package io.jofka.node.queues.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.JobStatus;
import io.jofka.api.model.RecordCount;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCatalog;
import io.jofka.node.queues.coordinator.QueuePositions;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.State;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Looks up the jobs of one queue, and turns a redrive or discard into its commands. Blocks, and throws problems. */
record JobControl(Platform platform, QueueAdmin admin, QueueRef queue) {
    private static final long MINUTE_MS = 60_000;

    QueueRecords records() {
        return new QueueRecords(platform, admin.queues(), queue);
    }

    private long offset(TopicPartition partition, OffsetSpec spec) {
        return admin.offset(queue.name(), partition, spec);
    }

    JobStatus lookUp(Offset record) {
        Reply reply = admin.queues().ask(queue.request().setLookUp(record));
        JobOutcome outcome = reply.getOutcome();
        if (reply.getRangesCount() > 0) {
            return status(reply.getRanges(0));
        }
        boolean isDeleted = record.getOffset() < offset(Ids.of(record.getPartition()), new OffsetSpec.Earliest());
        if (reply.hasNext()) {
            admin.catchUp();
            return isDeleted ? new JobStatus("expired", null, null, null) : status(stored(record));
        } else if (!isDeleted && outcome.getReason().isEmpty() && outcome.getKind() != JobOutcome.Kind.CANCELLED) {
            // the queue also passes offsets that have no record for it
            var _ = stored(record);
        }
        String state = switch (outcome.getKind()) {
            case NONE, FORGOTTEN, UNRECOGNIZED -> "finished";
            default -> outcome.getKind().name().toLowerCase(Locale.ROOT);
        };
        return new JobStatus(
                state,
                outcome.hasDeliveries() ? Integer.valueOf(outcome.getDeliveries()) : null,
                state.equals("finished")
                        ? "The queue no longer knows whether the job was done."
                        : QueueViews.text(outcome.getReason()),
                QueueViews.time(outcome.getLatestMinute() == 0 ? outcome.getMinute() * MINUTE_MS : 0));
    }

    private static JobStatus status(Range open) {
        return new JobStatus(
                open.getState().name().toLowerCase(Locale.ROOT),
                open.getDeliveries(),
                QueueViews.text(open.getReason()),
                QueueViews.time(open.getTimeMs()));
    }

    private Range stored(Offset record) {
        return records().withKeys(Ids.of(record.getPartition()), record.getOffset()).ranges().stream()
                .findFirst()
                .filter(range -> range.getFirst() == record.getOffset())
                .map(range -> range.toBuilder()
                        .setCount(1)
                        .setBytes(range.getBytes() / range.getCount())
                        .build())
                .orElseThrow(
                        () -> new ProblemException(
                                Fault.NOT_FOUND,
                                "Offset " + record.getOffset()
                                        + " has no record for the queue: it is not written, is in or behind an open transaction, or was aborted or deleted."));
    }

    /** @param filter keeps the finished jobs that a push would post */
    RecordCount changeNamed(
            JobCommand command, List<Offset> named, UnaryOperator<List<Range>> filter, boolean isPreview) {
        admin.catchUp();
        JobCommand.Builder step = command.toBuilder().setTimeMs(platform.clock().wallMs());
        boolean reopens = command.getJobs().getOutcomesCount() > 0;
        admin.queues().holds().holdForReopening(queue, reopens && !isPreview ? named : List.of());
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (Offset job : named) {
            String pointer = "/records/" + step.getJobs().getNamedCount();
            if (job.getOffset()
                    >= ends.computeIfAbsent(
                            Ids.of(job.getPartition()), partition -> offset(partition, new OffsetSpec.FromEnd(0)))) {
                throw BodyFields.invalid(
                        pointer + "/offset",
                        "The partition has no record at this offset yet, or it is in or behind an open transaction.");
            } else if (isPreview) {
                // the coordinator does not read ahead for a preview, so this finds the offsets without a record
                var _ = lookUp(job);
            }
            Range range = reopens
                    ? stored(job)
                    : Range.newBuilder()
                            .setPartition(job.getPartition())
                            .setFirst(job.getOffset())
                            .setCount(1)
                            .build();
            if (filter.apply(List.of(range)).isEmpty()) {
                throw BodyFields.invalid(
                        pointer, "The filter of the push excludes this record, so it would not be posted.");
            }
            step.getJobsBuilder().addNamed(range);
        }
        return new RecordCount(
                JobSteps.send(records(), step, reopens ? List.of() : named, isPreview)
                        .getRecords(),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** For the open jobs that were stored before the call. */
    RecordCount changeOpen(JobCommand command, UnaryOperator<List<Range>> filter, boolean isPreview) {
        List<State> states = command.getJobs().getStatesList();
        boolean selectsWaiting = states.contains(State.READY) || states.contains(State.DELAYED);
        if (selectsWaiting) {
            admin.catchUp();
            requireTopics();
        }
        List<JobSteps.Section> sections = new ArrayList<>();
        long uncommitted = 0;
        for (TopicPartition partition : records().partitions()) {
            QueueRecords.Uncommitted tail =
                    selectsWaiting ? records().uncommitted(partition) : QueueRecords.Uncommitted.NONE;
            sections.add(new JobSteps.Section(partition, 0, tail.first()));
            for (long next = tail.first(); next < tail.end(); ) {
                QueueRecords.Page page = records().includingUncommitted(partition, next);
                uncommitted += filter
                        .apply(page.before(tail.end()).stream()
                                .filter(range -> states.contains(range.getState()))
                                .toList())
                        .stream()
                        .mapToLong(Range::getCount)
                        .sum();
                next = page.isLast() ? tail.end() : page.next();
            }
        }
        JobSteps steps = new JobSteps(records(), command, filter, sections);
        JobSteps.Result result = isPreview ? steps.preview() : steps.apply(List.of());
        return new RecordCount(
                        result.records(), result.locked() == 0 ? null : result.locked(), null, null, null, null, null)
                .withUncommitted(uncommitted);
    }

    /** Opens finished jobs again, unless they do not all fit. */
    RecordCount replay(JobCommand command, UnaryOperator<List<Range>> filter, boolean isPreview) {
        requireTopics();
        Collection<PartitionProgress> partitions =
                new QueuePositions(admin.queues(), queue).progress().values();
        JobSteps steps = new JobSteps(
                records(),
                command,
                filter,
                partitions.stream()
                        .map(one -> new JobSteps.Section(Ids.of(one.getPartition()), 0, one.getPosition()))
                        .toList());
        JobSteps.Result plan = steps.preview();
        long count = isPreview || plan.records() == 0
                ? plan.records()
                : steps.apply(plan.firsts()).records();
        long sinceMinute = Math.max(1, command.getJobs().getSinceMs() / MINUTE_MS);
        boolean isIncomplete = partitions.stream().anyMatch(partition -> lastMinuteOfDeleted(partition) >= sinceMinute);
        return new RecordCount(count, null, isIncomplete ? Boolean.TRUE : null, null, null, null, null);
    }

    /** The last minute in which a job was done whose record retention or compaction may have removed. */
    private long lastMinuteOfDeleted(PartitionProgress progress) {
        TopicPartition partition = Ids.of(progress.getPartition());
        QueueCatalog catalog = admin.queues().catalog();
        boolean isCompacted = platform.images()
                .current()
                .topic(partition.topicId())
                .filter(topic -> catalog.settings(topic).compact())
                .isPresent();
        long heldFrom = catalog.holdsRecords(queue) ? progress.getHeldFrom() : progress.getPosition();
        long keptFrom = Math.max(offset(partition, new OffsetSpec.Earliest()), isCompacted ? heldFrom : 0);
        return admin.queues()
                .ask(queue.request().setLastDoneBefore(Ids.offset(partition, keptFrom)))
                .getOutcome()
                .getMinute();
    }

    private void requireTopics() {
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
