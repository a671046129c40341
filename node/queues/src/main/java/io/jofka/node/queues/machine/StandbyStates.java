package io.jofka.node.queues.machine;

import com.google.common.collect.Sets;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.SavedPartition;
import io.jofka.node.queues.proto.SavedQueue;
import io.jofka.node.queues.proto.SavedQueues;
import io.jofka.node.queues.proto.SavedTopic;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Combines the states that a standby link has read, and fits them to the records that it has copied. Pure. */
public final class StandbyStates {
    private StandbyStates() {}

    /** Only these topics, and the queues that read one of them. */
    public static List<SavedQueue> within(SavedQueues state, Set<UUID> topics) {
        return state.getQueuesList().stream()
                .map(queue -> queue.toBuilder()
                        .clearTopics()
                        .addAllTopics(queue.getTopicsList().stream()
                                .filter(topic -> topics.contains(UUID.fromString(topic.getId())))
                                .toList())
                        .build())
                .filter(queue -> queue.getTopicsCount() > 0)
                .toList();
    }

    /** A copy that does not continue the source's records keeps the state that belongs to its own, even if the source has lost the queue. */
    public static SavedQueues merge(SavedQueues older, SavedQueues newer, Set<UUID> valid, Set<UUID> copies) {
        Map<String, SavedQueue> byName = new TreeMap<>();
        within(older, Sets.difference(copies, valid)).forEach(queue -> byName.put(queue.getName(), queue));
        for (SavedQueue queue : within(newer, valid)) {
            SavedQueue kept = byName.getOrDefault(queue.getName(), SavedQueue.getDefaultInstance());
            byName.put(
                    queue.getName(),
                    queue.toBuilder()
                            .clearIsInUse()
                            .addAllTopics(kept.getTopicsList())
                            .build());
        }
        return SavedQueues.newBuilder().addAllQueues(byName.values()).build();
    }

    /**
     * Drops what the state says about offsets that the copy lacks, since other jobs will get them.
     *
     * @param ends of all partitions of the copy
     */
    public static SavedTopic cut(SavedTopic saved, List<Long> ends) {
        SavedTopic.Builder cut = saved.toBuilder().clearPartitions().clearSchedules();
        for (int number = 0; number < ends.size(); number++) {
            cut.addPartitions(
                    number < saved.getPartitionsCount()
                            ? cut(saved.getPartitions(number), ends.get(number))
                            : SavedPartition.getDefaultInstance());
        }
        saved.getSchedulesList().forEach(schedule -> cut.addSchedules(cut(schedule, ends)));
        return cut.build();
    }

    private static SavedPartition cut(SavedPartition saved, long end) {
        SavedPartition.Builder cut = SavedPartition.newBuilder().setPosition(Math.min(saved.getPosition(), end));
        for (OpenPage page : saved.getPagesList()) {
            OpenPage.Builder kept = OpenPage.newBuilder();
            for (OpenRun run : page.getRunsList()) {
                long count =
                        Math.min(run.getRange().getCount(), end - run.getRange().getFirst());
                if (count > 0) {
                    kept.addRuns(
                            run.toBuilder().setRange(run.getRange().toBuilder().setCount((int) count)));
                }
            }
            List<OutcomeRange> outcomes = OutcomeRange.decode(page.getOutcomes()).stream()
                    .map(range -> range.clip(0, end))
                    .filter(range -> !range.isEmpty())
                    .toList();
            if (!outcomes.isEmpty()) {
                kept.setOutcomes(OutcomeRange.encode(outcomes));
            }
            if (kept.hasOutcomes() || kept.getRunsCount() > 0) {
                cut.addPages(kept);
            }
        }
        return cut.build();
    }

    /** If the copy lacks its last job, it produces that time again. */
    private static Schedule cut(Schedule saved, List<Long> ends) {
        ScheduleState state = saved.getState();
        Offset job = state.getLastJob();
        int number = job.getPartition().getPartition();
        if (!job.hasPartition() || (number < ends.size() && job.getOffset() < ends.get(number))) {
            return saved;
        }
        long pendingMs = state.getPendingMs() > 0 ? state.getPendingMs() : state.getLastMs();
        return saved.toBuilder()
                .setState(state.toBuilder().clearLastJob().setPendingMs(pendingMs))
                .build();
    }
}
