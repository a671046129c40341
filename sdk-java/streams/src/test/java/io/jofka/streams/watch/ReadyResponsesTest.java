package io.jofka.streams.watch;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsQuestion;
import io.jofka.api.model.StreamsRow;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.StoredRows;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.HeapStore;
import io.jofka.streams.state.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Many questions at the same time, and their answers. */
class ReadyResponsesTest {
    private static StreamsAnswer response(long id, String value) {
        return new StreamsAnswer(id, List.of(0), List.of(new StreamsRow(0, "k", value, 0L)), null, null);
    }

    private static List<Long> ids(List<StreamsAnswer> responses) {
        return responses.stream().map(StreamsAnswer::id).toList();
    }

    /** A node refuses longer reports, and the member would be gone for a minute. */
    @Test
    void aReportHasAsManyAnswersAsANodeTakes() {
        ReadyResponses ready = new ReadyResponses();
        ready.add(List.of(
                response(1, "x".repeat(400_000)), response(2, "x".repeat(400_000)), response(3, "é".repeat(250_000))));
        ready.add(List.of(response(4, "x"), response(5, "\n".repeat(300_000)), response(6, "x")));
        assertThat(ids(ready.take()), contains(1L, 2L));
        assertThat(ids(ready.take()), contains(3L, 4L));
        assertThat(ids(ready.take()), contains(5L));
        assertThat(ready.isEmpty(), is(false));
        assertThat(ids(ready.take()), contains(6L));
        assertThat(ready.take(), empty());
    }

    /** One after the other, they would take so long that the cluster forgets the member. */
    @Test
    void aBusyTaskIsAskedAllQuestionsAtOnce() throws Exception {
        Topology topology = new Topology("app");
        topology.stream(Topic.of("clicks", Serde.text(), Serde.text())).count("count");
        Plan plan = topology.plan();
        HeapStore rows = new HeapStore();
        MemberWatch member = new MemberWatch();
        CountDownLatch asked = new CountDownLatch(20);
        try (TaskWatch watch = member.begin(0)) {
            watch.update(
                    new Task(plan, 0, 1, Map.of(), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE), rows, Map::of);
            watch.markRunning(asked::countDown);
            List<StreamsQuestion> questions = LongStream.range(0, 20)
                    .mapToObj(id -> new StreamsQuestion(id, "count", "k", "text", -1, 1))
                    .toList();
            Thread answering = Thread.ofVirtual().start(() -> new RowQueries(plan, member).execute(questions));
            assertThat(asked.await(20, TimeUnit.SECONDS), is(true));
            answering.join();
        }
    }

    private static <K> List<StreamsRow> rows(Serde<K> keys, K key, String typed) {
        Topology topology = new Topology("app");
        topology.stream(Topic.of("clicks", keys, Serde.text())).count("count");
        Plan plan = topology.plan();
        HeapStore rows = new HeapStore();
        Bytes stored = new StoredRows(Objects.requireNonNull(plan.states().get("count"))).storedKey(keys.toBytes(key));
        rows.apply(List.of(new Row(stored, Serde.int64().toBytes(5L))), 1);
        MemberWatch member = new MemberWatch();
        Task task = new Task(plan, 0, 1, Map.of(), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
        try (TaskWatch watch = member.begin(0)) {
            watch.update(task, rows, Map::of);
            StreamsQuestion question = new StreamsQuestion(1, "count", typed, "text", -1, 1);
            watch.markRunning(() -> watch.update(task, rows, Map::of));
            return new RowQueries(plan, member)
                    .execute(List.of(question))
                    .getFirst()
                    .rows();
        }
    }

    @Test
    void aKeyIsFoundAsPeopleWriteIt() throws Exception {
        Serde<String> json = Serde.of(
                text -> ("\"" + text.replace("\"", "\\\"") + "\"").getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8));
        assertThat(rows(Serde.text(), "tö", "tö"), hasSize(1));
        assertThat(rows(Serde.int64(), 1234567890123456789L, "1234567890123456789"), hasSize(1));
        assertThat(rows(Serde.int64(), Long.MIN_VALUE, Long.toString(Long.MIN_VALUE)), hasSize(1));
        assertThat(rows(Serde.int64(), 1L, "9999999999999999999"), empty());
        assertThat(rows(json, "2\" pipe", "2\" pipe"), hasSize(1));
    }
}
