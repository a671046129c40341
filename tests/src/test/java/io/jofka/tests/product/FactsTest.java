package io.jofka.tests.product;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.harness.TestCalendar;
import io.jofka.tests.product.model.Certainty;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.ReaderFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.model.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The model notices each kind of wrong history. */
class FactsTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final TestCalendar calendar = new TestCalendar();
    private final TopicFacts topic =
            new TopicFacts("a", 1, new TopicFacts.Cleanup(true, DAY_MS, true, false), calendar);
    private final ReaderFacts group = new ReaderFacts("g", calendar);
    private int offset;

    private RecordFacts store(String key, @Nullable String value, TransactionFacts transaction) {
        var record = new RecordFacts("r" + offset, key, value, calendar.millis(), transaction);
        topic.send(record);
        topic.acknowledge(record, 0, offset++);
        return record;
    }

    private RecordFacts store(String key) {
        return store(key, "v", TransactionFacts.none());
    }

    private static SeenRecord seen(RecordFacts record, long at) {
        return new SeenRecord(record.id(), 0, at, record.timestampMs(), record.key(), record.value());
    }

    private void receive(RecordFacts record) {
        group.receive(topic, seen(record, record.offset()), true);
    }

    private static void assertBreaks(Rule rule, Runnable check) {
        assertThat(assertThrows(Violation.class, check::run).rule(), is(rule));
    }

    @Test
    void aRecordIsRequiredUntilItExpires() {
        store("k");
        assertBreaks(Rule.LOST, () -> topic.checkComplete(List.of(), _ -> true));
        calendar.advance(Duration.ofDays(2));
        assertThat(topic.required(), empty());
    }

    @Test
    void retentionCountsFromTheWriteOrTheRestore() {
        var old = new RecordFacts("old", "k", "v", calendar.millis() - 30 * DAY_MS, TransactionFacts.none());
        topic.send(old);
        topic.acknowledge(old, 0, 0);
        TopicFacts backup = topic.copy("a");
        assertBreaks(Rule.LOST, () -> topic.checkComplete(List.of(), _ -> true));
        calendar.advance(Duration.ofDays(2));
        assertBreaks(Rule.LOST, () -> backup.restoredAs("b").checkComplete(List.of(), _ -> true));
    }

    @Test
    void aRecordOfABusyTopicIsDueUnlessACrashHasRenewedIt() {
        RecordFacts first = store("k1");
        calendar.advance(Duration.ofHours(20));
        RecordFacts second = store("k2");
        calendar.advance(Duration.ofHours(20));
        assertThat(topic.isDue(first, 0), is(true));
        assertThat(topic.isDue(second, 0), is(false));
        assertThat(topic.isDue(first, calendar.millis()), is(false));
    }

    @Test
    void aRecordHasOneOffset() {
        RecordFacts record = store("k");
        assertBreaks(Rule.ONCE, () -> topic.observe(seen(record, 1)));
    }

    @Test
    void anAbortedRecordNeitherAppearsNorReplacesAnother() {
        RecordFacts first = store("k");
        TransactionFacts transaction = new TransactionFacts();
        RecordFacts aborted = store("k", "v", transaction);
        transaction.end(Certainty.IMPOSSIBLE, calendar.millis());
        assertBreaks(Rule.INVISIBLE, () -> topic.observe(seen(aborted, 1)));
        assertThat(topic.required(), is(List.of(first)));
    }

    @Test
    void aValueDoesNotOutliveItsTombstone() {
        RecordFacts value = store("k");
        store("k", null, TransactionFacts.none());
        calendar.advance(Duration.ofDays(2));
        assertBreaks(Rule.INVISIBLE, () -> topic.checkComplete(List.of(value), _ -> true));
    }

    @Test
    void aGroupRepeatsOnlyWhatItHasNotCommitted() {
        RecordFacts record = store("k");
        receive(record);
        group.leave();
        receive(record);
        group.commit(Certainty.CERTAIN);
        group.leave();
        assertBreaks(Rule.REPEATED, () -> receive(record));
    }

    @Test
    void anIdleGroupRepeatsNothing() {
        topic.configure(new TopicFacts.Cleanup(true, -1, false, false));
        RecordFacts record = store("k");
        receive(record);
        group.commit(Certainty.CERTAIN);
        group.leave();
        calendar.advance(Duration.ofDays(30));
        assertBreaks(Rule.REPEATED, () -> receive(record));
    }

    @Test
    void aReaderIsToldOfTheExpiredRecordsThatItSkips() {
        receive(store("k1"));
        store("k2");
        calendar.advance(Duration.ofDays(2));
        RecordFacts third = store("k3");
        assertBreaks(Rule.SKIPPED, () -> receive(third));
        group.receiveGap(topic, 0, 1, 2);
        receive(third);
    }

    @Test
    void aQueueOwesItsJobsBeyondRetention() {
        QueueFacts queue = new QueueFacts("q", "a", Optional.of(topic));
        store("k");
        calendar.advance(Duration.ofDays(2));
        assertBreaks(Rule.SKIPPED, () -> queue.checkOpenJobs(topic, 0));
    }
}
