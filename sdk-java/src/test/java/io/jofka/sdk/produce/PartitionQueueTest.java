package io.jofka.sdk.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.json.Problems;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PartitionQueueTest {
    private static final long MS = 1_000_000;
    private static final DeliveryCallback NOBODY = new DeliveryCallback() {
        @Override
        public void stored(int partition, long offset, long appendTimeMs) {}

        @Override
        public void failed(JofkaException why) {}
    };

    private long now = 1_000 * MS;
    private PartitionQueue queue = new PartitionQueue(settings(true, 5, 1 << 20), now);

    private static ProduceSettings settings(boolean idempotent, int lingerMs, int batchBytes) {
        return new ProduceSettings(
                "all",
                idempotent,
                Compression.NONE,
                -1,
                batchBytes,
                Duration.ofMillis(lingerMs),
                1 << 20,
                Duration.ZERO,
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                1);
    }

    private void append(String... values) {
        for (String value : values) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            queue.append(new PendingRecord(7, null, bytes, List.of(), NOBODY), now);
        }
    }

    private PendingBatch take() {
        return Objects.requireNonNull(queue.take(now), "a batch to send");
    }

    private static List<String> values(PendingBatch batch) {
        List<String> values = new ArrayList<>();
        BatchReader.of(batch.bytes(9), 0, InflationLimits.defaults())
                .forEach(record ->
                        values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        return values;
    }

    private RetryDecision handle(JofkaException why) {
        return queue.handle(new SendOutcome.Failed(why), now);
    }

    private static ProblemException problem(Fault fault) {
        return new ProblemException(Problems.of(fault, "as scripted"));
    }

    private static SequenceNumbers.BatchSequenceId pin(int epoch, int first) {
        return new SequenceNumbers.BatchSequenceId(0, (short) epoch, first);
    }

    @Test
    void theFirstRecordAfterARestGoesAtOnceAndLaterOnesLinger() {
        append("a");
        assertThat(queue.waitNanos(now), is(0L));
        assertThat(values(take()), contains("a"));
        append("b", "c");
        assertThat("one batch is out", queue.waitNanos(now), is(PartitionQueue.NOTHING));
        queue.handle(new SendOutcome.Stored(0, -1), now);
        assertThat(queue.waitNanos(now), is(5 * MS));
        now += 5 * MS;
        assertThat(values(take()), contains("b", "c"));
    }

    @Test
    void aFullBatchAndAFlushDoNotLinger() {
        queue = new PartitionQueue(settings(true, 5, 100), now);
        append("a");
        take();
        queue.handle(new SendOutcome.Stored(0, -1), now);
        append("x".repeat(50), "y".repeat(50));
        assertThat(queue.waitNanos(now), is(0L));
        take();
        queue.handle(new SendOutcome.Stored(1, -1), now);
        assertThat(queue.waitNanos(now), is(5 * MS));
        queue.flush(true);
        assertThat(queue.waitNanos(now), is(0L));
    }

    @Test
    void aRepeatKeepsItsNumbersAndItsPlaceBeforeLaterRecords() {
        append("a", "b");
        PendingBatch first = take();
        append("c");
        assertThat(handle(new UnknownOutcomeException("no answer", null)), instanceOf(RetryDecision.Retry.class));
        now += queue.waitNanos(now);
        assertThat(take(), is(first));
        assertThat(first.sequenceId(), equalTo(pin(0, 0)));
        queue.handle(new SendOutcome.Stored(10, -1), now);
        now += 5 * MS;
        PendingBatch second = take();
        assertThat(values(second), contains("c"));
        assertThat(second.sequenceId(), equalTo(pin(0, 2)));
    }

    @Test
    void numbersBeginAnewWhereTheLeaderHasForgottenTheProducer() {
        append("a");
        take();
        queue.handle(new SendOutcome.Stored(0, -1), now);
        now += 5 * MS;
        append("b");
        PendingBatch batch = take();
        assertThat(batch.sequenceId(), equalTo(pin(0, 1)));
        batch.bytes(9);
        assertThat(handle(problem(Fault.SEQUENCE_GAP)), instanceOf(RetryDecision.Retry.class));
        now += queue.waitNanos(now);
        assertThat(take().sequenceId(), equalTo(pin(1, 0)));
        BatchReader sent = BatchReader.of(batch.bytes(9), 0, InflationLimits.defaults());
        assertThat(sent.header().producerEpoch(), is((short) 1));
        assertThat(sent.header().baseSequence(), is(0));
    }

    @Test
    void aBatchThatIsGivenUpEndsItsEpoch() {
        append("a");
        take();
        assertThat(handle(problem(Fault.INVALID_TIMESTAMP)), instanceOf(RetryDecision.GivenUp.class));
        now += 5 * MS;
        append("b");
        PendingBatch second = take();
        assertThat(second.sequenceId(), equalTo(pin(1, 0)));
        handle(new UnknownOutcomeException("no answer", null));
        now += 11_000 * MS;
        take();
        RetryDecision.GivenUp late = (RetryDecision.GivenUp) handle(new UnreachableException("nobody there", null));
        assertThat("an earlier request may have stored it", late.why().isOutcomeUnknown(), is(true));
        append("c");
        now += 1_000 * MS;
        assertThat(take().sequenceId(), equalTo(pin(2, 0)));
    }

    @Test
    void withoutNumbersWhatMayBeStoredIsNotRepeated() {
        queue = new PartitionQueue(settings(false, 0, 1 << 20), now);
        append("a");
        assertThat(take().sequenceId(), nullValue());
        assertThat(handle(new UnreachableException("nobody there", null)), instanceOf(RetryDecision.Retry.class));
        now += queue.waitNanos(now);
        take();
        assertThat(handle(problem(Fault.OUTCOME_UNKNOWN)), instanceOf(RetryDecision.GivenUp.class));
    }

    @Test
    void aBatchTooLargeForItsTopicGoesInHalvesAndInOrder() {
        append("a", "b", "c");
        PendingBatch whole = take();
        whole.bytes(9);
        append("d");
        assertThat(handle(problem(Fault.RECORD_TOO_LARGE)), instanceOf(RetryDecision.Retry.class));
        List<String> sent = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            now += 5 * MS;
            PendingBatch half = take();
            numbers.add(Objects.requireNonNull(half.sequenceId()).first());
            sent.addAll(values(half));
            queue.handle(new SendOutcome.Stored(sent.size(), -1), now);
        }
        assertThat(sent, contains("a", "b", "c", "d"));
        assertThat(numbers, contains(0, 1, 3));
        assertThat(queue.isEmpty(), is(true));
    }

    @Test
    void aSingleRecordThatIsTooLargeIsGivenUp() {
        append("a");
        take();
        assertThat(handle(problem(Fault.RECORD_TOO_LARGE)), instanceOf(RetryDecision.GivenUp.class));
    }

    @Test
    void whatWasNeverSentInTimeIsGivenUpBehindAFailure() {
        queue = new PartitionQueue(settings(true, 0, 70), now);
        append("a".repeat(40), "b".repeat(40));
        take();
        now += 11_000 * MS;
        append("c".repeat(40));
        assertThat(handle(new UnreachableException("nobody there", null)), instanceOf(RetryDecision.GivenUp.class));
        assertThat(queue.expired(now).size(), is(1));
        now += 1_000 * MS;
        assertThat(values(take()), contains("c".repeat(40)));
    }
}
