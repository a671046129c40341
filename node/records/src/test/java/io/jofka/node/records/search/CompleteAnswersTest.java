package io.jofka.node.records.search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.node.records.DataServer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CompleteAnswersTest {
    private final DataServer server = new DataServer();
    private final Searcher client = new Searcher(List.of(server));

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aLookupFindsTheNewestValueAfterEachGrowthEvenWithEqualTimestamps() {
        for (int step = 0; step < 2; step++) {
            String topic = "grown-" + step;
            for (int partitions = 1; partitions <= 2; partitions++) {
                server.topic(topic, partitions);
                String members = "\"value\":" + partitions + ",\"timestampMs\":" + (1_000 + step * partitions);
                server.post(
                        "/topics/" + topic + "/records",
                        IntStream.range(0, 30)
                                .mapToObj(key -> "{\"key\":\"k" + key + "\"," + members + "}")
                                .collect(Collectors.joining(",", "{\"records\":[", "]}")));
            }
            server.topic(topic, 2 + step);
            for (int key = 0; key < 30; key++) {
                assertThat(
                        client.page("/topics/" + topic + "/records/latest?key=k" + key)
                                .path("value")
                                .asInt(),
                        is(2));
            }
        }
    }

    @Test
    void aTimeInSecondsIsRejected() {
        server.topic("t", 1);
        for (String path : List.of(
                "records?to=", "records?from=", "records/file?to=", "offsets?at=", "partitions/0/records?at=")) {
            assertThat(server.get("/topics/t/" + path + "1767225600").body(), containsString("before 1973"));
            assertThat(server.get("/topics/t/" + path + "1767225600000").statusCode(), is(200));
        }
        assertThat(
                server.post("/topics/t/records/copy?to=1767225600", "{\"target\":\"t\"}")
                        .body(),
                containsString("before 1973"));
        assertThat(server.get("/topics/t/records?from=0").statusCode(), is(200));
    }
}
