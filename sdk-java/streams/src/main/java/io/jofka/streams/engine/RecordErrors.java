package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records that a step could not handle, and those that came too late. */
public final class RecordErrors {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final long MINUTE_MS = 60_000;
    private static final int MAX_TEXT = 1000;

    private final String application;
    private final String topic;
    private final Consumer<ProducerRecord<byte[], byte[]>> outputs;
    private long nowMs;
    private long minuteBeganMs;
    private final Map<ErrorPolicy, Integer> inMinute = new HashMap<>();
    /** Those with a dead letter since the last commit. A resend would process a record once for each of its dead letters. */
    private final Set<ConsumerRecord<?, ?>> deadLettered = Collections.newSetFromMap(new IdentityHashMap<>());

    private long failed;
    private long late;
    private long lateLoggedMs;

    RecordErrors(Plan plan, Consumer<ProducerRecord<byte[], byte[]>> outputs) {
        this.application = plan.application();
        this.topic = plan.errorTopic();
        this.outputs = outputs;
    }

    void committed() {
        deadLettered.clear();
    }

    void now(long clockMs) {
        nowMs = clockMs;
    }

    /** Handles an error as the policy of its step says. */
    void handleFailure(
            String step, ErrorPolicy policy, @Nullable ConsumerRecord<byte[], byte[]> record, Throwable why) {
        String what =
                "Step '" + step + "' failed" + (record == null ? "" : " for " + describe(record)) + ": " + text(why);
        if (policy.action() == ErrorPolicy.Action.STOP) {
            throw new TaskFailure(what, why);
        }
        failed++;
        if (nowMs - minuteBeganMs >= MINUTE_MS) {
            minuteBeganMs = nowMs;
            inMinute.clear();
        }
        int count = inMinute.merge(policy, 1, Integer::sum);
        if (count > policy.maxPerMinute()) {
            throw new TaskFailure(
                    application + " stops after " + policy.maxPerMinute() + " errors within a minute. The last one: "
                            + what,
                    why);
        }
        LOG.log(count == 1 ? Level.WARNING : Level.DEBUG, what);
        if (policy.action() == ErrorPolicy.Action.DEAD_LETTER && (record == null || deadLettered.add(record))) {
            deadLetter(step, "error", text(why), record);
        }
    }

    /** Handles a record whose result is already final. It never stops the application. */
    public void handleLate(String step, ErrorPolicy policy, Event<?, ?> event, long timeMs) {
        late++;
        String text = "The record is dated " + Instant.ofEpochMilli(event.timeMs()) + ", and results are final up to "
                + Instant.ofEpochMilli(timeMs) + ".";
        if (late == 1 || nowMs - lateLoggedMs >= MINUTE_MS) {
            lateLoggedMs = nowMs;
            LOG.log(
                    Level.WARNING,
                    "Step ''{0}'' drops a late record ({1} so far). {2} Allow more with grace.",
                    step,
                    late,
                    text);
        }
        if (policy.action() == ErrorPolicy.Action.DEAD_LETTER) {
            deadLetter(step, "late", text, event.origin());
        }
    }

    /** Reports input that the task will never read. */
    public void reportSkipped(String input, String text) {
        failed++;
        LOG.log(Level.WARNING, "{0}: {1}", application, text);
        deadLetter("read " + input, "skipped", text, null);
    }

    private void deadLetter(String step, String kind, String text, @Nullable ConsumerRecord<byte[], byte[]> record) {
        List<Header> headers = new ArrayList<>();
        if (record != null) {
            headers.addAll(record.headers());
            headers.removeIf(RepartitionTopic::isInternal);
            headers.add(Header.of("jofka-topic", record.topic()));
            headers.add(Header.of("jofka-partition", Integer.toString(record.partition())));
            headers.add(Header.of("jofka-offset", Long.toString(record.offset())));
            headers.add(Header.of("jofka-time", Long.toString(record.timestampMs())));
        }
        headers.add(Header.of("jofka-step", step));
        headers.add(Header.of("jofka-kind", kind));
        headers.add(Header.of("jofka-text", text));
        outputs.accept(new ProducerRecord<>(
                topic,
                null,
                Instant.ofEpochMilli(nowMs),
                record == null ? null : record.key(),
                record == null ? null : record.value(),
                headers));
    }

    /** Returns a dead letter as the record that it was, with its topic, offset and time. */
    static ConsumerRecord<byte[], byte[]> original(ConsumerRecord<byte[], byte[]> resent) {
        String topic = resent.header("jofka-topic");
        if (topic == null) {
            throw new IllegalArgumentException("The record does not say which topic it comes from.");
        }
        List<Header> headers = new ArrayList<>(resent.headers());
        headers.removeIf(
                header -> header.name().startsWith("jofka-") && !header.name().equals(HeldRecords.DETAIL));
        return new ConsumerRecord<>(
                topic,
                (int) number(resent, "jofka-partition", resent.partition()),
                number(resent, "jofka-offset", resent.offset()),
                number(resent, "jofka-time", resent.timestampMs()),
                resent.key(),
                resent.value(),
                headers);
    }

    private static long number(ConsumerRecord<?, ?> record, String header, long otherwise) {
        String text = record.header(header);
        return text == null ? otherwise : Long.parseLong(text);
    }

    private static String describe(ConsumerRecord<?, ?> record) {
        return HeldRecords.state(record)
                .map(state -> "an event of '" + state + "'")
                .orElseGet(() -> "offset " + record.offset() + " of " + record.topicPartition());
    }

    private static String text(Throwable why) {
        String message = why.getMessage();
        String text = message == null || !(why instanceof IllegalArgumentException) ? why.toString() : message;
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    }

    /** How many records failed since the task began. */
    public long failedCount() {
        return failed;
    }

    /** How many records came too late. */
    public long lateCount() {
        return late;
    }
}
