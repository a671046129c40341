package io.jofka.sdk;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Receives and acknowledges the records of a queue. Thread-safe; blocks. */
record QueueCalls(Nodes nodes, String queue, Duration lockTime) {
    private static final int WAIT_MS = 2_000;
    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_REASON = 1_000;

    private HttpRequest post(String operation, Map<String, ?> body) {
        return HttpRequest.of("POST", "/api/v1/queues/" + HttpRequest.encoded(queue) + "/" + operation)
                .json(body)
                .asRepeatable();
    }

    /** Returns the members of each record. */
    List<Map<String, @Nullable Object>> receive(int max) {
        Map<String, Object> body = Map.of(
                "maxRecords",
                Math.min(max, MAX_RECORDS),
                "waitMs",
                WAIT_MS,
                "lockMs",
                lockTime.toMillis(),
                "format",
                "base64");
        if (!(Json.members(nodes.call(post("receive", body).timeout(Duration.ofSeconds(30)))
                                .body())
                        .get("records")
                instanceof List<?> records)) {
            throw new DataException("The response has no records.", null);
        }
        return records.stream().map(record -> Json.members(record)).toList();
    }

    /** Returns false if the lock is lost. */
    boolean acknowledge(String receipt, Map<String, Object> members, Duration timeout) {
        Map<String, Object> ack = new HashMap<>(members);
        ack.put("receipt", receipt);
        ack.computeIfPresent("reason", (name, reason) -> shortened(reason.toString()));
        return nodes.call(post("acknowledge", Map.of("acks", List.of(ack))).timeout(timeout))
                        .status()
                == 200;
    }

    private static String shortened(String reason) {
        return reason.codePointCount(0, reason.length()) <= MAX_REASON
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, MAX_REASON));
    }
}
