package io.jofka.node.groups.rest.member;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The binary answer of a read over many partitions, and members of groups that read by themselves with it. */
class PartitionBatchesTest {
    private static final String TYPE = "application/vnd.jofka.partition-batches";
    private static GroupServer server;

    @BeforeAll
    static void start() {
        server = new GroupServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private record Part(int kind, long next, long start, long stable, long high, ByteBuffer bytes) {
        List<String> values() {
            List<String> values = new ArrayList<>();
            for (BatchReader batch : BatchSequence.of(bytes, InflationLimits.defaults())) {
                if (!batch.header().isControl()) {
                    for (LogRecord record : batch) {
                        values.add(text(record.value()));
                    }
                }
            }
            return values;
        }
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? ""
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static List<Part> fetch(String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.uri("/api/v1/records/fetch"))
                .header("Accept", TYPE)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<byte[]> response = server.client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode(), is(200));
        assertThat(response.headers().firstValue("content-type").orElse(""), is(TYPE));
        ByteBuffer in = ByteBuffer.wrap(response.body());
        List<Part> parts = new ArrayList<>();
        while (in.hasRemaining()) {
            byte kind = in.get();
            long[] offsets = {in.getLong(), in.getLong(), in.getLong(), in.getLong()};
            byte[] bytes = new byte[in.getInt()];
            in.get(bytes);
            parts.add(new Part(kind, offsets[0], offsets[1], offsets[2], offsets[3], ByteBuffer.wrap(bytes)));
        }
        return parts;
    }

    private static void append(TopicPartition partition, long producer, String... values) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        if (producer >= 0) {
            builder.producer(producer, (short) 0, 0).transactional();
        }
        for (String value : values) {
            builder.append(5, null, ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)), List.of());
        }
        server.log.appendRaw(partition, builder.build(0, -1));
    }

    @Test
    void everyPositionHasItsPartInOrderAndAProblemHarmsNoOther() throws Exception {
        server.topic("many", 2);
        append(server.partition("many", 0), -1, "a", "b");
        append(server.partition("many", 1), -1, "c");
        List<Part> parts = fetch(
                "{\"waitMs\":10000,\"positions\":["
                        + "{\"topic\":\"many\",\"partition\":1,\"offset\":0},{\"topic\":\"gone\",\"partition\":0,\"offset\":7},"
                        + "{\"topic\":\"many\",\"partition\":0,\"offset\":2},{\"topic\":\"many\",\"partition\":9,\"offset\":0}]}");
        assertThat(parts, hasSize(4));
        assertThat(parts.get(0).values(), contains("c"));
        assertThat(parts.get(0).next(), is(1L));
        assertThat(parts.get(1).kind(), is(1));
        assertThat(text(parts.get(1).bytes()), containsString("UNKNOWN_TOPIC_OR_PARTITION"));
        assertThat("where it was asked for", parts.get(1).next(), is(7L));
        assertThat(parts.get(2).values(), empty());
        assertThat(parts.get(2).high(), is(2L));
        assertThat(parts.get(3).kind(), is(1));
    }

    @Test
    void anOffsetThatIsGoneIsAProblemWithTheStartOfTheLog() throws Exception {
        server.topic("short", 1);
        append(server.partition("short", 0), -1, "a", "b");
        Part part = fetch("{\"positions\":[{\"topic\":\"short\",\"partition\":0,\"offset\":9}]}")
                .getFirst();
        assertThat(text(part.bytes()), containsString("OFFSET_OUT_OF_RANGE"));
        assertThat(List.of(part.start(), part.high()), contains(0L, 2L));
    }

    @Test
    void batchesOfAbortedTransactionsAreThereOnlyForWhoWantsAll() throws Exception {
        server.topic("undone", 1);
        TopicPartition partition = server.partition("undone", 0);
        append(partition, 7, "lost");
        append(partition, 8, "kept");
        server.log.appendRaw(
                partition, new ControlRecord(ControlRecord.Outcome.ABORT, 0).toBatch(0, -1, 7, (short) 0, 5));
        append(partition, -1, "later");
        server.log.aborted(partition, new AbortedTransaction(7, 0, 2, 4));
        String positions = "\"positions\":[{\"topic\":\"undone\",\"partition\":0,\"offset\":0}]";
        Part committed = fetch("{" + positions + "}").getFirst();
        assertThat(committed.values(), contains("kept", "later"));
        assertThat(committed.next(), is(4L));
        assertThat(
                fetch("{\"isolation\":\"readUncommitted\"," + positions + "}")
                        .getFirst()
                        .values(),
                contains("lost", "kept", "later"));
    }

    @Test
    void aCursorGivesNoBatches() {
        HttpResponse<String> response = server.post(
                "/records/fetch", "{\"cursor\":\"AQAB\"}", "Content-Type", "application/json", "Accept", TYPE);
        assertThat(response.statusCode(), is(422));
    }

    @Test
    void aMemberThatReadsByItselfKeepsItsPartitionsUntilItSaysThatItHasSettled() {
        server.topic("self", 2);
        server.groups.topicsChanged();
        RestMember one = new RestMember(server, "selves", "one");
        RestMember two = new RestMember(server, "selves", "two");
        one.joinTopic("self");
        String wish = "\"positions\":true";
        assertThat(one.ask("heartbeat", wish).path("positions").size(), is(2));
        two.joinTopicNow("self");
        assertThat(one.ask("heartbeat", wish).path("positions").size(), is(1));
        assertThat(
                "the first may still work on it",
                two.ask("heartbeat", wish).path("positions").size(),
                is(0));
        one.ask("heartbeat", wish + ",\"settled\":true");
        assertThat(
                two.ask("heartbeat", wish)
                        .path("positions")
                        .path(0)
                        .path("offset")
                        .asInt(-1),
                is(0));
        assertThat(one.call("heartbeat", "\"settled\":1").statusCode(), is(422));
    }
}
