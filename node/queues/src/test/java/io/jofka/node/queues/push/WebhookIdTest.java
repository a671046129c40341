package io.jofka.node.queues.push;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import io.jofka.api.batch.LogRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebhookIdTest {
    private static String id(String queue, long offset, String value) {
        return WebhookMessage.id(
                queue, "orders", 0, new LogRecord(offset, 1, null, StandardCharsets.UTF_8.encode(value), List.of()));
    }

    @Test
    void anIdNamesOneRecordOfOneQueue() {
        List<String> ids = List.of(
                id("a", 0, "paid"), id("a", 0, "paid"), id("b", 0, "paid"), id("a", 1, "paid"), id("a", 0, "sent"));

        assertThat(ids.stream().map(ids::indexOf).toList(), contains(0, 0, 2, 3, 4));
    }
}
