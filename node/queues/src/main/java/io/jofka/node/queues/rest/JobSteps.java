package io.jofka.node.queues.rest;

import com.google.common.collect.Lists;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.State;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Applies a command to more jobs than one request can name. It lists open jobs, or reads finished ones from the log, and the coordinator
 * decides about each page. Blocks, and throws problems.
 *
 * @param filter selects by what the coordinator does not know
 */
record JobSteps(QueueRecords records, JobCommand command, UnaryOperator<List<Range>> filter, List<Section> sections) {
    private static final int STEP_RANGES = 1_000;

    /** The offsets of a partition from {@code first} up to, but not including, {@code end}. */
    record Section(TopicPartition partition, long first, long end) {}

    /** @param firsts for each partition with selected jobs, an offset that is not after the first of them */
    record Result(long records, long locked, List<Offset> firsts) {}

    static JobCommand.Builder command(JobCommand.Verb verb, Set<State> states) {
        JobCommand.Builder command = JobCommand.newBuilder().setVerb(verb);
        command.getJobsBuilder().addAllStates(states);
        return command;
    }

    /** Counts the jobs, and throws a problem unless all of them can be changed. */
    Result preview() {
        return run(true, List.of());
    }

    /** @param held the firsts of a preview, if it opens finished jobs */
    Result apply(List<Offset> held) {
        return run(false, held);
    }

    private Result run(boolean isPreview, List<Offset> held) {
        Map<TopicPartition, Offset> firsts = new HashMap<>();
        JobCommand.Builder step =
                command.toBuilder().setTimeMs(records.platform().clock().wallMs());
        Reply.Builder total = Reply.newBuilder();
        try {
            for (Section section : sections) {
                for (long next = section.first; next < section.end; ) {
                    // before the read, so that all that it finds stays
                    records.queues().holds().holdForReopening(records.queue(), held);
                    QueueRecords.Page page = command.getJobs().getOutcomesCount() > 0
                            ? records.withKeys(section.partition, next)
                            : records.page(
                                    section.partition,
                                    Set.copyOf(command.getJobs().getStatesList()),
                                    next,
                                    STEP_RANGES);
                    for (List<Range> ranges : Lists.partition(filter.apply(page.before(section.end)), STEP_RANGES)) {
                        step.setPlannedRuns(isPreview ? total.getRuns() : 0)
                                .getJobsBuilder()
                                .clearRanges()
                                .addAllRanges(ranges);
                        Offset first =
                                Ids.offset(section.partition, ranges.getFirst().getFirst());
                        Reply reply = send(records, step, held.isEmpty() ? List.of(first) : List.of(), isPreview);
                        total.setRecords(total.getRecords() + reply.getRecords())
                                .setLocked(total.getLocked() + reply.getLocked())
                                .setRuns(total.getRuns() + reply.getRuns());
                        if (reply.getRecords() > 0) {
                            firsts.putIfAbsent(section.partition, first);
                        }
                    }
                    next = page.isLast() ? section.end : page.next();
                }
            }
        } catch (ProblemException failure) {
            throw isPreview || total.getRecords() == 0
                    ? failure
                    : new ProblemException(
                            failure.problem().fault(),
                            failure.problem().detail() + " " + total.getRecords() + " records were changed before.");
        }
        return new Result(total.getRecords(), total.getLocked(), List.copyOf(firsts.values()));
    }

    /** @param firsts from where retention must keep the jobs, if the command opens them again */
    static Reply send(QueueRecords records, JobCommand.Builder command, List<Offset> firsts, boolean isPreview) {
        Request.Builder request = records.queue().request();
        if (!isPreview
                && Set.of(JobCommand.Verb.RUN_NOW, JobCommand.Verb.REQUEUE).contains(command.getVerb())) {
            records.queues().holds().holdForReopening(records.queue(), firsts);
        }
        return records.queues().ask(isPreview ? request.setPreview(command) : request.setCommand(command));
    }
}
