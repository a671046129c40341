package io.jofka.node.demo;

import io.jofka.node.common.Clock;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Produces its share of a demo load at a steady rate. Confined to one thread. */
final class DemoProducer {
    private static final int TIMEOUT_MS = 20_000;
    /** Time between requests; at low rates, records are sent one by one. */
    private static final int STEP_MS = 50;

    private static final int MAX_BATCH = 2_000;

    private final DemoRun run;
    private final Clock clock;
    private final double perSecond;
    private final String filler;
    private long sinceNanos;
    private long sent;

    DemoProducer(DemoRun run, Clock clock) {
        this.run = run;
        this.clock = clock;
        this.perSecond = (double) run.plan.recordsPerSecond() / run.plan.producers();
        // length of the value without the filler
        int overhead = "{\"load\":\"\",\"n\":,\"text\":\"\"}".length() + run.id.length() + 7;
        this.filler = "x".repeat(Math.max(0, run.plan.valueBytes() - overhead));
        this.sinceNanos = clock.nanos();
    }

    /** Sends the records that are due in one request, or pauses. */
    void produce() throws IOException, InterruptedException {
        double elapsed = (double) (clock.nanos() - sinceNanos) / TimeUnit.SECONDS.toNanos(1);
        long due = (long) (elapsed * perSecond) - sent;
        if (due > perSecond + 1) {
            // after a failure, continue at the same rate without catching up
            sinceNanos = clock.nanos();
            sent = 0;
            due = 1;
        }
        if (due < 1) {
            run.pause(STEP_MS);
            return;
        }
        int count = (int) Math.min(due, MAX_BATCH);
        sent += count;
        long first = run.numbers.getAndAdd(count);
        String path = "/api/v1/topics/" + run.plan.topic() + "/records";
        DemoClient.Response response;
        try {
            response = run.client.call("POST", path, body(first, count), TIMEOUT_MS);
        } catch (IOException e) {
            run.failed.add(count);
            throw e;
        }
        if (!response.body().containsKey("results")) {
            run.failed.add(count);
            run.recordFailure(response.problem());
            return;
        }
        results(response.body(), first);
    }

    private void results(JsonObject body, long first) {
        long number = first;
        long stored = 0;
        for (JsonValue value : body.getJsonArray("results")) {
            JsonObject result = value.asJsonObject();
            if (result.containsKey("offset")) {
                stored++;
                long offset = result.getJsonNumber("offset").longValue();
                run.check.acknowledged(result.getInt("partition"), offset, number);
            } else {
                run.failed.increment();
            }
            number++;
        }
        if (stored > 0) {
            run.acknowledged(stored);
        }
    }

    private String body(long first, int count) {
        StringBuilder body = new StringBuilder("{\"records\":[");
        for (long n = first; n < first + count; n++) {
            body.append(n == first ? "{" : ",{");
            if (run.plan.keys() > 0) {
                body.append("\"key\":\"key-").append(n % run.plan.keys()).append("\",");
            }
            body.append("\"value\":{\"load\":\"")
                    .append(run.id)
                    .append("\",\"n\":")
                    .append(n)
                    .append(",\"text\":\"")
                    .append(filler)
                    .append("\"}}");
        }
        return body.append("]}").toString();
    }
}
