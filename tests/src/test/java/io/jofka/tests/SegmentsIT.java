package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A partition of many small segments is read from its start to its end. */
class SegmentsIT {
    @Test
    void fiveMebibytesAreReadFromManySegments() throws Exception {
        writeAndRead(TestNode.start("segments"), 5 << 20, 1 << 20);
    }

    @Test
    @Tag("scale")
    void fiveGibibytesAreReadFromManySegments() throws Exception {
        writeAndRead(NodeProcess.start("segments"), 5L << 30, 16 << 20);
    }

    private static void writeAndRead(TestNode node, long bytes, int segmentBytes) throws Exception {
        try (node) {
            node.api().createTopic("big", 1, Map.of("segment.bytes", Integer.toString(segmentBytes)));
            String fill = "x".repeat(1 << 10);
            int count = Math.toIntExact(bytes / fill.length());
            try (var producer = NumberedRecords.producer(node.kafka(), "all")) {
                for (int from = 0; from < count; from += 10_000) {
                    NumberedRecords.await(
                            NumberedRecords.send(producer, "big", from, Math.min(count, from + 10_000), fill));
                }
            }
            assertThat(NumberedRecords.read(node.kafka(), "big", 1), is(NumberedRecords.numbers(count)));
            JsonNode segments =
                    node.api().get("/topics/big/partitions/0/segments").orFail().json();
            assertThat(segments.get("total").asInt(), greaterThan((int) (bytes / segmentBytes / 2)));
        }
    }
}
