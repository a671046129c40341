package io.jofka.streams.watch;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.HeapStore;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberWatchTest {
    @Test
    void eventsAfterTheLastSnapshotOfATaskAreCounted() {
        Topology topology = new Topology("app");
        topology.stream(Topic.of("clicks", Serde.text(), Serde.text())).count("count");
        HeapStore rows = new HeapStore();
        Task task =
                new Task(topology.plan(), 0, 1, Map.of("clicks", 1), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
        MemberWatch member = new MemberWatch();
        try (TaskWatch watch = member.begin(0)) {
            watch.update(task, rows, Map::of);
            byte[] text = {'a'};
            task.add(new ConsumerRecord<>("clicks", 0, 0, 0, text, text, List.of()));
            task.run(0, 1_000);
        }
        long[] handled = task.counts().in();
        assertThat(Arrays.stream(handled).sum(), greaterThan(0L));
        assertThat(member.counts(handled.length)[0], is(handled));
    }
}
