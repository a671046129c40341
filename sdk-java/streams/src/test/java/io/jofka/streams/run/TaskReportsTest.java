package io.jofka.streams.run;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.TopicPartition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TaskReportsTest {
    private static final TopicPartition FIRST = new TopicPartition("lines", 1);
    private static final TopicPartition SECOND = new TopicPartition("lines", 2);

    private final TaskReports reports = new TaskReports(why -> {});

    @Test
    void positionsThatTheGroupWasNotToldAreToldLaterUnlessThereAreNewerOnes() {
        reports.committed(1, Map.of("lines", 5L));
        reports.committed(2, Map.of("lines", 6L));
        Map<TopicPartition, Long> taken = reports.takeOffsets();
        reports.committed(2, Map.of("lines", 7L));
        reports.requeueOffsets(taken);
        assertThat(reports.takeOffsets(), is(Map.of(FIRST, 5L, SECOND, 7L)));
        assertThat(reports.takeOffsets(), is(Map.of()));
    }

    @Test
    void positionsOfTasksThatOthersHaveAreForgotten() {
        reports.committed(1, Map.of("lines", 5L));
        reports.committed(2, Map.of("lines", 6L));
        reports.forget(Set.of(1));
        assertThat(reports.takeOffsets(), is(Map.of(SECOND, 6L)));
    }
}
