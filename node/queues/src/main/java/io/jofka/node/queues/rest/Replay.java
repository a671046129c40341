package io.jofka.node.queues.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.collect.Lists;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Delivers finished records again. It reads the log, and the coordinator decides which records are finished. Blocks, and throws problems. */
record Replay(QueueRecords records, List<Section> sections, UnaryOperator<List<Range>> filter, Resend selection) {
    private static final int STEP_RANGES = 2_000;

    /** The offsets of a partition from {@code first} up to, but not including, {@code end}. */
    record Section(TopicPartition partition, long first, long end) {}

    /** @param firsts for each partition with selected records, an offset that is not after the first of them */
    record Result(long records, List<Offset> firsts) {}

    /** Covers all that the queue has taken so far. */
    static Replay ofAll(QueueRecords records, UnaryOperator<List<Range>> filter, Resend selection) {
        return new Replay(
                records,
                valueOrThrow(records.queues().describe(records.queue()).join()).getPartitionsList().stream()
                        .map(progress -> new Section(Ids.of(progress.getPartition()), 0, progress.getPosition()))
                        .toList(),
                filter,
                selection);
    }

    /** Counts the records, and throws a problem unless all of them can be resent. */
    Result plan() {
        return resend(true, List.of());
    }

    /** @param firsts from the plan */
    long run(List<Offset> firsts) {
        return resend(false, firsts).records();
    }

    private Result resend(boolean isDryRun, List<Offset> held) {
        Map<TopicPartition, Offset> firsts = new HashMap<>();
        Resend.Builder step = selection.toBuilder()
                .setDryRun(isDryRun)
                .setTimeMs(records.platform().clock().wallMs());
        long count = 0;
        try {
            for (Section section : sections) {
                for (long next = section.first; next < section.end; ) {
                    // before the read, so that all that it finds stays
                    records.queues().holds().holdForReopening(records.queue(), held);
                    QueueRecords.Page page = records.withKeys(section.partition, next);
                    for (List<Range> ranges : Lists.partition(filter.apply(page.before(section.end)), STEP_RANGES)) {
                        Reply reply = records.queues()
                                .ask(records.queue()
                                        .request()
                                        .setResend(step.clearRanges().addAllRanges(ranges)));
                        count += reply.getRecords();
                        if (reply.getRecords() > 0) {
                            firsts.putIfAbsent(
                                    section.partition,
                                    Ids.offset(
                                            section.partition, ranges.getFirst().getFirst()));
                        }
                        step.setPlannedRuns(isDryRun ? step.getPlannedRuns() + reply.getRuns() : 0);
                    }
                    next = page.isLast() ? section.end : page.next();
                }
            }
        } catch (ProblemException failure) {
            throw JobControl.afterChanges(failure, isDryRun ? 0 : count);
        }
        return new Result(count, List.copyOf(firsts.values()));
    }
}
