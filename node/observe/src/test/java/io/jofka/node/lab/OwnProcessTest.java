package io.jofka.node.lab;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.in;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnProcessTest {
    @Test
    void aPauseThatIsEndedDuringItsGracePeriodDoesNotBegin() {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        List<Runnable> delayed = new ArrayList<>();
        OwnProcess process = new OwnProcess(delayed::add);
        process.pause(1_000);
        process.resumed();
        delayed.getFirst().run();
        assertThat("no shell is started", ProcessHandle.current().children().toList(), everyItem(in(before)));
    }
}
