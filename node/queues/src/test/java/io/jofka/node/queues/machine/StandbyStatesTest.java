package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import com.google.common.collect.Maps;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.SavedPartition;
import io.jofka.node.queues.proto.SavedQueue;
import io.jofka.node.queues.proto.SavedQueues;
import io.jofka.node.queues.proto.SavedTopic;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandbyStatesTest {
    private static final UUID A = new UUID(0, 1);
    private static final UUID B = new UUID(0, 2);

    /** What the state says about each offset. */
    private static Map<Long, String> jobs(SavedPartition saved) {
        Map<Long, String> jobs = new TreeMap<>();
        for (OpenPage page : saved.getPagesList()) {
            OutcomeRange.decode(page.getOutcomes())
                    .forEach(range -> LongStream.range(range.first(), range.end())
                            .forEach(offset ->
                                    jobs.put(offset, range.outcome().getKind().name())));
            for (OpenRun run : page.getRunsList()) {
                Range range = run.getRange();
                LongStream.range(0, range.getCount())
                        .forEach(i ->
                                jobs.put(range.getFirst() + i, range.getState().name()));
            }
        }
        return jobs;
    }

    private static SavedPartition randomPartition(SplittableRandom random) {
        SavedPartition.Builder saved = SavedPartition.newBuilder();
        long next = 0;
        for (int pages = random.nextInt(4); pages > 0; pages--) {
            OpenPage.Builder page = saved.addPagesBuilder();
            List<OutcomeRange> outcomes = new ArrayList<>();
            for (int ranges = random.nextInt(1, 5); ranges > 0; ranges--) {
                int count = random.nextInt(1, 4);
                boolean isOpen = random.nextBoolean();
                if (isOpen) {
                    page.addRunsBuilder()
                            .getRangeBuilder()
                            .setFirst(next)
                            .setCount(count)
                            .setState(random.nextBoolean() ? State.DEAD : State.DELAYED);
                }
                outcomes.add(new OutcomeRange(
                        next, next + count, isOpen ? OutcomeRange.NONE : OutcomeRange.vague(JobOutcome.Kind.DONE, 1)));
                next += count;
            }
            page.setOutcomes(OutcomeRange.encode(outcomes));
        }
        return saved.setPosition(next).build();
    }

    @Test
    void aCutKeepsEveryCopiedJobAndSaysNothingAboutLaterOffsets() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 500; i++) {
            SavedPartition saved = randomPartition(random);
            long end = random.nextLong(saved.getPosition() + 3);
            SavedTopic cut = StandbyStates.cut(
                    SavedTopic.newBuilder().addPartitions(saved).build(), List.of(end, 5L));
            assertThat(jobs(cut.getPartitions(0)), is(Maps.filterKeys(jobs(saved), offset -> offset < end)));
            assertThat(cut.getPartitions(0).getPosition(), is(Math.min(end, saved.getPosition())));
            assertThat("a newer partition starts at 0", cut.getPartitions(1), is(SavedPartition.getDefaultInstance()));
        }
    }

    @Test
    void aScheduleRepeatsItsLastTimeOnlyIfTheCopyLacksThatJob() {
        SavedTopic.Builder topic = SavedTopic.newBuilder();
        topic.addSchedulesBuilder()
                .getStateBuilder()
                .setLastMs(60_000)
                .setLastJob(Ids.offset(new TopicPartition(A, 0), 4));
        assertThat(StandbyStates.cut(topic.build(), List.of(5L)).getSchedules(0), is(topic.getSchedules(0)));
        assertThat(
                StandbyStates.cut(topic.build(), List.of(4L))
                        .getSchedules(0)
                        .getState()
                        .getPendingMs(),
                is(60_000L));
    }

    private static SavedQueue queue(String name, long position, UUID... topics) {
        SavedQueue.Builder queue = SavedQueue.newBuilder().setName(name);
        Stream.of(topics)
                .forEach(id -> queue.addTopicsBuilder()
                        .setId(id.toString())
                        .addPartitionsBuilder()
                        .setPosition(position));
        return queue.build();
    }

    @Test
    void aStoppedCopyKeepsItsOlderStateAndADeletedOneLosesIt() {
        SavedQueues older = SavedQueues.newBuilder()
                .addQueues(queue("both", 1, A, B))
                .addQueues(queue("deleted", 1, A))
                .addQueues(queue("lost", 1, B))
                .build();
        SavedQueues newer =
                SavedQueues.newBuilder().addQueues(queue("both", 2, A, B)).build();
        SavedQueue mixed = queue("both", 2, A).toBuilder()
                .addTopics(queue("both", 1, B).getTopics(0))
                .build();
        assertThat(
                StandbyStates.merge(older, newer, Set.of(A), Set.of(A, B)).getQueuesList(),
                contains(mixed, queue("lost", 1, B)));
        assertThat(
                StandbyStates.merge(older, newer, Set.of(A), Set.of(A)).getQueuesList(), contains(queue("both", 2, A)));
    }
}
