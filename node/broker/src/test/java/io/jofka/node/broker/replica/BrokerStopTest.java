package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BrokerStopTest {
    @Test
    void aBrokerThatStopsInTheMiddleOfAnImageOpensNoMoreLogs() {
        BrokerKit kit = new BrokerKit();
        AtomicBoolean hasStopped = new AtomicBoolean();
        // the broker reads the settings of a topic just before it opens its logs
        Map<String, String> settingsThatStop = new AbstractMap<>() {
            @Override
            public Set<Map.Entry<String, String>> entrySet() {
                if (!hasStopped.getAndSet(true)) {
                    kit.broker.close().join();
                }
                return Set.of();
            }
        };
        kit.images.create("late", 1, settingsThatStop);
        assertThat(hasStopped.get(), is(true));
        assertThat(kit.directory.list(), empty());
        assertThat(kit.bugs, empty());
        kit.directory.close();
    }
}
