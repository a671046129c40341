package io.jofka.node.records.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.node.records.DataServer;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Each key moves at most once, or never returns to a partition, so its partitions tell the order. */
    @ParameterizedTest
    @CsvSource({"1, 2, 2", "2, 3, 3", "3, 12, 12", "1, 7, 7", "2, 4, 8"})
    void aLookupFindsAnUpdateWithAnOlderTimestampAfterAGrowth(int first, int second, int third) {
        server.topic("t", first);
        update(first, 3_000);
        server.images.grow("t", second);
        update(second, 2_000);
        if (third > second) {
            server.images.grow("t", third);
            update(third, 1_000);
        }
        assertAllKeysHave(third);
    }

    /** For some of these keys, the default partitioner has the same two partitions in the opposite order. */
    @Test
    void aLookupFollowsTheKeysThatLibrdkafkaHasPlaced() {
        server.topic("t", 2);
        for (int partitions = 2; partitions <= 3; partitions++) {
            StringJoiner records = new StringJoiner(",", "{\"records\":[", "]}");
            for (int key = 0; key < 30; key++) {
                records.add("{\"key\":\"k%d\",\"value\":%d,\"timestampMs\":%d,\"partition\":%d}"
                        .formatted(
                                key,
                                partitions,
                                9 - partitions,
                                KeyPlacement.crc(("k" + key).getBytes(UTF_8)) % partitions));
            }
            if (partitions > 2) {
                server.images.grow("t", partitions);
            }
            assertThat(server.post("/topics/t/records", records.toString()).statusCode(), is(200));
        }
        assertAllKeysHave(3);
    }

    private void assertAllKeysHave(int value) {
        for (int key = 0; key < 30; key++) {
            assertThat(
                    "k" + key,
                    client.page("/topics/t/records/latest?key=k" + key)
                            .path("value")
                            .asInt(),
                    is(value));
        }
    }

    @Test
    void timestampsDecideIfAKeyHasReturnedToAPartition() {
        server.topic("t", 1);
        update(1, 1_000);
        server.images.grow("t", 2);
        update(2, 2_000);
        server.images.grow("t", 3);
        assertAllKeysHave(2);
    }

    private void update(int value, long timestampMs) {
        String members = "\"value\":" + value + ",\"timestampMs\":" + timestampMs;
        String body = IntStream.range(0, 30)
                .mapToObj(key -> "{\"key\":\"k" + key + "\"," + members + "}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        assertThat(server.post("/topics/t/records", body).statusCode(), is(200));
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
