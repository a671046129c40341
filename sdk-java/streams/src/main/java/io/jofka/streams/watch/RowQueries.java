package io.jofka.streams.watch;

import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsQuestion;
import io.jofka.api.model.StreamsRow;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StoredRows;
import io.jofka.streams.state.RowStore;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Answers questions about the rows of a member's tasks. Thread-safe; waits for the tasks. */
final class RowQueries {
    /** The position of a row among all tasks is its scan number times this factor, plus its task. */
    private static final int MAX_TASKS = 1024;

    private static final int SCANNED_AT_ONCE = 1_000;
    private static final int MAX_SCANNED = 5_000;
    private static final int MAX_TEXT = 10_000;
    private static final int MAX_RESPONSE = 150_000;
    /** What fits into a report. */
    private static final int MAX_ROW = 700_000;

    private static final long WAIT_MS = 2_000;

    private final Plan plan;
    private final MemberWatch member;

    RowQueries(Plan plan, MemberWatch member) {
        this.plan = plan;
        this.member = member;
    }

    /** All at the same time, so that a busy task holds back the answers only once. */
    List<StreamsAnswer> execute(List<StreamsQuestion> questions) {
        List<Supplier<StreamsAnswer>> asked =
                questions.stream().map(this::submit).toList();
        return asked.stream().map(Supplier::get).toList();
    }

    /** Asks the tasks. The result waits for them. */
    private Supplier<StreamsAnswer> submit(StreamsQuestion question) {
        State<?> state = plan.states().get(question.table());
        if (state == null) {
            return () -> new StreamsAnswer(
                    question.id(),
                    List.of(),
                    List.of(),
                    null,
                    plan.application() + " has no table '" + question.table() + "', only "
                            + String.join(", ", plan.states().keySet()) + ".");
        }
        Reader reader = new Reader(new StoredRows(state), question);
        List<CompletableFuture<StreamsAnswer>> asked = member.tasks().stream()
                .filter(TaskWatch::hasRows)
                .map(task -> task.query(rows -> reader.read(task.number(), rows))
                        .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(ended -> null))
                .toList();
        return () -> merge(question, asked);
    }

    private static StreamsAnswer merge(StreamsQuestion question, List<CompletableFuture<StreamsAnswer>> asked) {
        List<StreamsAnswer> responses = new ArrayList<>();
        for (CompletableFuture<StreamsAnswer> task : asked) {
            StreamsAnswer response = task.join();
            if (response != null) {
                responses.add(response);
            }
        }
        return limitSize(StreamsAnswer.together(question.id(), responses, question.limit()));
    }

    private static StreamsAnswer limitSize(StreamsAnswer response) {
        int most = 0;
        int size = 0;
        for (StreamsRow row : response.rows()) {
            size += row.key().length() + row.value().length();
            if (most > 0 && size > MAX_RESPONSE) {
                return StreamsAnswer.together(response.id(), List.of(response), most);
            }
            most++;
        }
        return size <= MAX_ROW
                ? response
                : new StreamsAnswer(
                        response.id(),
                        List.of(),
                        List.of(),
                        null,
                        "The row has " + size + " characters, and only those of up to " + MAX_ROW + " can be read.");
    }

    /** Reads the rows of one task, in its thread. */
    private record Reader(StoredRows state, StreamsQuestion question) {
        StreamsAnswer read(int task, RowStore rows) {
            String key = question.key();
            List<StreamsRow> found = new ArrayList<>();
            if (key != null) {
                for (byte[] bytes : keys(key)) {
                    byte[] row = state.find(rows, bytes);
                    if (row != null) {
                        found.add(row(task, 0, bytes, row));
                    }
                }
                return new StreamsAnswer(question.id(), List.of(task), found, null, null);
            }
            long from = Math.floorDiv(question.after() - task, (long) MAX_TASKS) + 1;
            int scanned = 0;
            while (found.size() < question.limit() && scanned < MAX_SCANNED && from < RowStore.END) {
                from = state.scan(
                        rows,
                        from,
                        SCANNED_AT_ONCE,
                        (number, each, value) -> found.add(row(task, number * MAX_TASKS + task, each.array(), value)));
                scanned += SCANNED_AT_ONCE;
            }
            Long end = from >= RowStore.END ? null : (Long) (from * MAX_TASKS - 1);
            return new StreamsAnswer(question.id(), List.of(task), found, end, null);
        }

        private boolean isText() {
            return question.format().equals("text");
        }

        /** What the text of a key may mean: itself, a number as {@code Serde.int64} writes it, a text as JSON. */
        private List<byte[]> keys(String key) {
            if (!isText()) {
                return List.of(Base64.getDecoder().decode(key));
            }
            List<byte[]> all = new ArrayList<>();
            all.add(key.getBytes(StandardCharsets.UTF_8));
            if (key.matches("-?\\d{1,19}") && new BigInteger(key).bitLength() < Long.SIZE) {
                all.add(ByteBuffer.allocate(Long.BYTES)
                        .putLong(Long.parseLong(key))
                        .array());
            }
            String escaped = key.replace("\\", "\\\\").replace("\"", "\\\"");
            all.add(('"' + escaped + '"').getBytes(StandardCharsets.UTF_8));
            return all;
        }

        private StreamsRow row(int task, long number, byte[] key, byte[] value) {
            return isText()
                    ? new StreamsRow(task, shortened(state.keyText(key)), shortened(state.rowText(value)), number)
                    : new StreamsRow(
                            task,
                            Base64.getEncoder().encodeToString(key),
                            Base64.getEncoder().encodeToString(value),
                            number);
        }

        private static String shortened(String text) {
            return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
        }
    }
}
