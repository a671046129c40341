package io.jofka.cli;

import io.jofka.api.fault.Problem;
import io.jofka.api.model.RecordResult;
import io.jofka.sdk.JsonEncoding;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.TypedTopic;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Has a node encode and store the records of a typed topic, in requests of limited size and age. If a record does not fit, exactly
 * those before it are stored. Thread-safe.
 */
final class TypedSender implements AutoCloseable {
    private static final int REQUEST_BYTES = 512 << 10;
    private static final int OVERHEAD_BYTES = 100;
    /** Each request uses an idempotency key, of which a cluster keeps a limited number. */
    private static final long LINGER_MS = 100;

    private static final Pattern POINTER = Pattern.compile("/records/(\\d{1,9})(/.*)?", Pattern.DOTALL);

    private final TypedTopic topic;
    private final boolean isCheck;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    private final List<RecordSender.Origin> origins = new ArrayList<>();
    private JsonEncoding encoding = JsonEncoding.DEFAULT;
    private long bytes;
    private long stored;
    private Optional<Integer> olderSchemaId = Optional.empty();
    private @Nullable RuntimeException failure;

    /** @param isCheck whether to store nothing */
    @SuppressWarnings("FutureReturnValueIgnored") // flush keeps its failure
    TypedSender(TypedTopic topic, boolean isCheck) {
        this.topic = topic;
        this.isCheck = isCheck;
        timer.scheduleWithFixedDelay(this::flush, LINGER_MS, LINGER_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns false if a record has failed. */
    synchronized boolean send(ProducerRecord<byte[], byte[]> record, JsonEncoding how, RecordSender.Origin origin) {
        long size = OVERHEAD_BYTES
                + size(record.key())
                + size(record.value())
                + record.headers().stream()
                        .mapToLong(header -> OVERHEAD_BYTES + header.name().length() + size(header.value()))
                        .sum();
        if (!how.equals(encoding) || bytes + size > REQUEST_BYTES) {
            flush();
        }
        encoding = how;
        bytes += size;
        records.add(record);
        origins.add(origin);
        return failure == null;
    }

    private static long size(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private synchronized void flush() {
        try {
            if (failure == null) {
                sendFirst(records.size());
            }
        } catch (RuntimeException e) {
            failure = e;
        }
        records.clear();
        origins.clear();
        bytes = 0;
    }

    private void sendFirst(int count) {
        if (count == 0) {
            return;
        }
        try {
            if (isCheck) {
                olderSchemaId =
                        topic.olderSchemaId(records.subList(0, count), encoding).or(() -> olderSchemaId);
            } else {
                count(topic.send(records.subList(0, count), encoding));
            }
        } catch (JofkaException e) {
            if (e instanceof ProblemException rejected && !e.isOutcomeUnknown()) {
                stopAtInvalid(rejected, count);
            }
            String why = Main.errorMessage(e)
                    + (count == 1 ? "" : " The request had " + NumberFormat.of(count, "record") + " from there on.");
            throw stopped(0, why, ExitCode.of(e), e);
        }
    }

    /** Returns only if the problem points to no record. */
    private void stopAtInvalid(ProblemException rejected, int count) {
        for (Problem.Pointer error : rejected.problem().errors()) {
            Matcher pointer = POINTER.matcher(error.pointer());
            int index = pointer.matches() ? Integer.parseInt(pointer.group(1)) : count;
            if (index < count) {
                sendFirst(index);
                String advice = encoding.input() == JsonEncoding.Input.STORED
                        ? " A dump is stored byte for byte; --format values encodes plain JSON."
                        : "";
                String detail =
                        error.detail().replace("valueSchemaId", "--schema-id").replace("valueMessage", "--message");
                throw stopped(index, detail.replaceFirst("\\.?$", ".") + advice, ExitCode.REFUSED, rejected);
            }
        }
    }

    private StoppedException stopped(int index, String why, ExitCode ifFirst, JofkaException cause) {
        String before = stored > 0
                ? " " + RecordSender.storedBefore(stored)
                : cause.isOutcomeUnknown() && !isCheck ? "" : " Nothing was stored.";
        return new StoppedException(
                stored > 0 ? ExitCode.PARTLY : ifFirst, origins.get(index).text() + ": " + why + before, cause);
    }

    private void count(List<RecordResult> results) {
        long sent = stored + results.size();
        stored += results.stream().filter(result -> result.problem() == null).count();
        for (int i = 0; i < results.size(); i++) {
            Problem problem = results.get(i).problem();
            if (problem != null) {
                throw RecordSender.stopped(
                        new RecordSender.Failure(i, origins.get(i).text(), new ProblemException(problem)),
                        stored,
                        sent);
            }
        }
    }

    /** See {@link TypedTopic#olderSchemaId}; only for a check. */
    synchronized Optional<Integer> olderSchemaId() {
        return olderSchemaId;
    }

    /** Sends the rest, and returns the number of stored records. Throws the first failure. */
    synchronized long finish() {
        flush();
        if (failure != null) {
            throw failure;
        }
        return stored;
    }

    @Override
    public void close() {
        timer.close();
    }
}
