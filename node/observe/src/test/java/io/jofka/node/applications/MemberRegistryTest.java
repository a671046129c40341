package io.jofka.node.applications;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsArrow;
import io.jofka.api.model.StreamsPoint;
import io.jofka.api.model.StreamsReport;
import io.jofka.api.model.StreamsTask;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberRegistryTest {
    private final MemberRegistry registry = new MemberRegistry(1);

    private static StreamsReport report(String step, long events, int... tasks) {
        return new StreamsReport(
                3,
                tasks.length,
                List.of(new StreamsPoint("topic", "lines", null, 0, events, 0, 10L), point(step, events)),
                List.of(new StreamsArrow(0, 1, false)),
                java.util.Arrays.stream(tasks)
                        .mapToObj(task -> new StreamsTask(task, null, "running", 100, 10, 1, 1, null, 0, 0))
                        .toList(),
                null,
                List.of());
    }

    private static StreamsPoint point(String step, long events) {
        return new StreamsPoint("step", step, null, events, events / 2, 1, null);
    }

    private List<String> names(long nowMs) {
        return registry.members("", nowMs).stream().map(MemberSnapshot::member).toList();
    }

    @Test
    void aMemberIsForgottenWhenItNoLongerReports() {
        registry.report("app", "a", report("map", 0), 0);
        registry.report("app", "b", report("map", 0), 3_000);

        assertThat(names(MemberRegistry.EXPIRY_MS), contains("a", "b"));
        assertThat(names(MemberRegistry.EXPIRY_MS + 1), contains("b"));
        assertThat(names(60_000), empty());
        assertThat(registry.size(), is(0));
    }

    @Test
    void ratesAreThoseOfTheLastSeconds() {
        registry.report("app", "a", report("map", 5_000), 0);
        assertThat(registry.members("app", 0).getFirst().inPerSecond(), empty());
        for (long second = 1; second <= 20; second++) {
            registry.report("app", "a", report("map", 5_000 + 100 * second), 1_000 * second);
            assertThat(registry.members("app", 0).getFirst().inPerSecond(), contains(0.0, 100.0));
        }
        for (long second = 21; second <= 28; second++) {
            registry.report("app", "a", report("map", 7_000), 1_000 * second);
        }
        assertThat(registry.members("app", 28_000).getFirst().inPerSecond(), contains(0.0, 0.0));
    }

    /** A program that is started again may keep its member's name. */
    @Test
    void countsThatBeginAgainGiveNoNegativeRates() {
        registry.report("app", "a", report("map", 5_000), 0);
        registry.report("app", "a", report("map", 100), 1_000);
        registry.report("app", "a", report("map", 200), 2_000);
        assertThat(registry.members("app", 2_000).getFirst().inPerSecond(), contains(0.0, 100.0));
        registry.report("app", "a", report("filter", 300), 3_000);
        assertThat(registry.members("app", 3_000).getFirst().inPerSecond(), empty());
    }

    @Test
    void moreMembersThanThereIsRoomForAreRefusedAndKnownOnesGoOn() {
        for (int i = 0; i < MemberRegistry.MAX_MEMBERS; i++) {
            assertThat(registry.report("app", "m" + i, report("map", 0), 0), is(true));
        }
        assertThat(registry.report("app", "one more", report("map", 0), 0), is(false));
        assertThat(registry.report("app", "m7", report("map", 0), 4_000), is(true));
        assertThat(registry.report("app", "one more", report("map", 0), MemberRegistry.EXPIRY_MS + 1), is(true));
        assertThat(names(MemberRegistry.EXPIRY_MS + 1), hasSize(2));
    }

    @Test
    void figuresOfAllMembersAreAddedUp() {
        for (long second = 0; second <= 2; second++) {
            registry.report("app", "a", report("map", 100 * second, 0, 2), 1_000 * second);
            registry.report("app", "b", report("map", 10 * second, 1), 1_000 * second);
            registry.report("other", "c", report("map", 10 * second, 1), 1_000 * second);
        }

        StreamsApplication seen = ApplicationViews.application(registry.members("app", 2_000));

        assertThat(seen.summary().application(), is("app"));
        assertThat(seen.summary().running(), is(3));
        assertThat(seen.summary().recordsPerSecond(), is(110.0));
        assertThat(seen.summary().lag(), is(20L));
        assertThat(seen.steps().get(1).inPerSecond(), is(110.0));
        assertThat(seen.steps().get(1).outPerSecond(), is(55.0));
        assertThat(seen.steps().get(1).errors(), is(2L));
        assertThat(seen.tasks().stream().map(StreamsTask::member).toList(), contains("a", "b", "a"));
    }

    /** A task that moves is in the reports of both members for a few seconds. */
    @Test
    void aTaskIsShownWhereItWasSeenLast() {
        registry.report("app", "a", report("map", 0, 0, 1, 2), 0);
        registry.report("app", "b", report("map", 0, 2), 1_000);

        StreamsApplication seen = ApplicationViews.application(registry.members("app", 1_000));

        assertThat(seen.tasks().stream().map(StreamsTask::member).toList(), contains("a", "a", "b"));
        assertThat(seen.summary().running(), is(3));
    }

    @Test
    void stepsOfAnotherReleaseAreNotMixedIn() {
        registry.report("app", "old", report("map", 0, 0), 0);
        registry.report("app", "new", report("filter", 0, 1), 1_000);

        StreamsApplication seen = ApplicationViews.application(registry.members("app", 1_000));

        assertThat(seen.steps().get(0).lag(), is(20L));
        assertThat(seen.steps().get(1).name(), is("filter"));
        assertThat(seen.steps().get(1).errors(), is(1L));
    }
}
