package io.jofka.node.demo;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Consumes the queue of a demo load. Releases some records once, and rejects a few permanently. */
record DemoWorker(DemoRun run) {
    private static final int TIMEOUT_MS = 20_000;
    private static final int RELEASES_EVERY = 20;
    private static final int REJECTS_EVERY = 500;

    /** Whether the group is a queue of the load's topic alone: the load must not accept the jobs of others. */
    static boolean hasQueue(DemoClient client, DemoPlan plan) throws IOException, InterruptedException {
        DemoClient.Response queue = client.call("GET", path(plan), "", TIMEOUT_MS);
        return queue.isSuccess()
                && queue.body()
                        .getJsonArray("topics")
                        .getValuesAs(JsonString::getString)
                        .equals(List.of(plan.topic()));
    }

    private static String path(DemoPlan plan) {
        return "/api/v1/queues/" + plan.encodedGroup();
    }

    /** Receives records and acknowledges them. */
    void work() throws IOException, InterruptedException {
        List<JsonObject> jobs = post("/receive", "{\"maxRecords\":500,\"waitMs\":1000}")
                .getJsonArray("records")
                .getValuesAs(JsonObject.class);
        jobs.forEach(run::read);
        if (!jobs.isEmpty()) {
            var _ = post(
                    "/acknowledge",
                    jobs.stream().map(DemoWorker::ack).collect(Collectors.joining(",", "{\"acks\":[", "]}")));
        }
    }

    private static String ack(JsonObject job) {
        long offset = job.getJsonNumber("offset").longValue();
        boolean fails = offset % RELEASES_EVERY == 0 && job.getInt("deliveryCount") == 1;
        String action = offset % REJECTS_EVERY == 0 ? "reject" : fails ? "release" : "accept";
        return "{\"receipt\":" + job.get("receipt") + ",\"action\":\"" + action + "\"}";
    }

    private JsonObject post(String operation, String body) throws IOException, InterruptedException {
        DemoClient.Response response = run.client.call("POST", path(run.plan) + operation, body, TIMEOUT_MS);
        if (!response.isSuccess() && !response.code().equals("LOCK_LOST")) {
            throw new IOException(response.problem());
        }
        return response.body();
    }
}
