package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.test.TopologyTest;
import io.jofka.tests.PageCode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example with JSON in docs/use/streams.md, as it is printed. */
class StreamsPageTest {
    private static Topic<String, String> text(String name) {
        return Topic.of(name, Serde.text(), Serde.text());
    }

    @Test
    void revenueIsSummedUpByCountryAndHour(@TempDir Path folder) throws Exception {
        Topology topology =
                (Topology) PageCode.compile(folder, "Revenue", PageCode.after("docs/use/streams.md", "## JSON"))
                        .getMethod("topology")
                        .invoke(null);
        TopologyTest test = TopologyTest.of(topology).send(text("customers"), "ann", "{\"country\":\"fr\"}");
        for (String minute : List.of("10", "50")) {
            Instant placed = Instant.parse("2026-01-01T10:" + minute + ":00Z");
            test.at(placed).send(text("orders"), "ann", "{\"placed\":\"" + placed + "\",\"cents\":250}");
        }
        assertThat(
                test.advance(Duration.ofHours(1)).latest(text("totals")),
                is(Map.of("fr", "{\"cents\":500,\"hour\":\"2026-01-01T10:00:00Z\"}")));
    }
}
