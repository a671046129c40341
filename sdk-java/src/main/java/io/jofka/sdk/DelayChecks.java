package io.jofka.sdk;

import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Asks a node whether a topic keeps a delayed record until it is due, unless it has allowed a longer delay before. Thread-safe. */
final class DelayChecks {
    /** Records with the same delay differ by some milliseconds when they are sent. */
    private static final long PRECISION_MS = 1_000;

    private final Nodes nodes;
    private final Map<String, Long> allowedMs = new ConcurrentHashMap<>();

    DelayChecks(Nodes nodes) {
        this.nodes = nodes;
    }

    /** The time from the timestamp of a record until it is due; negative if it has no due time. */
    static long delayMs(long timestampMs, List<RecordHeader> headers) {
        long dueMs = headers.isEmpty() ? 0 : DueTime.of(new LogRecord(0, timestampMs, null, null, headers));
        return dueMs == 0 || dueMs <= System.currentTimeMillis() ? -1 : dueMs - timestampMs;
    }

    /** @throws ProblemException if the record would be deleted first */
    void check(String topic, long delayMs) {
        if (delayMs - PRECISION_MS < allowedMs.getOrDefault(topic, 0L)) {
            return;
        }
        HttpRequest dryRun = HttpRequest.of(
                        "POST", "/api/v1/topics/" + HttpRequest.encoded(topic) + "/records?dryRun=true")
                .json(Map.of("records", List.of(Map.of("delayMs", delayMs, "tombstone", true))))
                .asRepeatable();
        // whatever else is wrong with this record says nothing about the real one
        HttpResponse response = nodes.call(dryRun, problem -> problem.status() == 400 || problem.status() == 422);
        if (!response.isOk()
                && response.problem().errors().stream()
                        .anyMatch(error -> error.pointer().endsWith("/delayMs"))) {
            throw new ProblemException(response.problem());
        }
        allowedMs.merge(topic, delayMs, Math::max);
    }
}
