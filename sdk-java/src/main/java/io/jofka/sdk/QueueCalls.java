package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Receives and acknowledges the records of a queue. Thread-safe; blocks. */
record QueueCalls(Nodes nodes, String queue, Duration lockTime) {
    private static final int WAIT_MS = 2_000;
    private static final int MAX_RECORDS = 1_000;

    private HttpRequest post(String operation, Map<String, ?> body) {
        return HttpRequest.of("POST", "/api/v1/queues/" + HttpRequest.encoded(queue) + "/" + operation)
                .json(body)
                .asRepeatable();
    }

    /** Returns the members of each record. */
    List<Map<String, @Nullable Object>> receive(int max, BooleanSupplier isWanted) {
        Map<String, Object> body = Map.of(
                "maxRecords",
                Math.min(max, MAX_RECORDS),
                "waitMs",
                WAIT_MS,
                "lockMs",
                lockTime.toMillis(),
                "format",
                "base64");
        if (!(Json.members(nodes.callWhile(post("receive", body).timeout(Duration.ofSeconds(30)), isWanted)
                                .body())
                        .get("records")
                instanceof List<?> records)) {
            throw new DataException("The response has no records.", null);
        }
        return records.stream().map(record -> Json.members(record)).toList();
    }

    static Map<String, Object> ack(String receipt, Map<String, Object> members) {
        Map<String, Object> ack = new HashMap<>(members);
        ack.put("receipt", receipt);
        ack.computeIfPresent("reason", (name, reason) -> DeadLetters.truncateReason(reason.toString()));
        return ack;
    }

    /** Returns for each acknowledgement whether it has succeeded; if not, the lock is lost. */
    List<Boolean> acknowledge(List<Map<String, Object>> acks, Duration timeout) {
        HttpRequest request = post("acknowledge", Map.of("acks", acks)).timeout(timeout);
        byte[] body = nodes.call(request, problem -> problem.code().equals(Fault.LOCK_LOST.name()))
                .body();
        if (!(Json.members(body).get("results") instanceof List<?> results) || results.size() != acks.size()) {
            throw new DataException("The response lacks the results of the acknowledgements.", null);
        }
        return results.stream()
                .map(result -> !Json.members(result).containsKey("problem"))
                .toList();
    }
}
