package io.jofka.node.demo;

import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import java.io.IOException;
import java.util.Map;

/** A member of a demo load's group. Confined to one thread. */
final class DemoConsumer {
    private static final int WAIT_MS = 1_000;
    private static final int TIMEOUT_MS = 20_000;
    private static final int LEAVE_MS = 3_000;
    private static final int SESSION_MS = 10_000;
    private static final int MAX_RECORDS = 5_000;
    /** {@link Json} looks for its provider in all jars at each call. */
    private static final JsonBuilderFactory JSON = Json.createBuilderFactory(Map.of());

    private final DemoRun run;
    private final String path;
    private final String join;
    private String cursor = "";

    /**
     * @param fromStart whether a group without committed offsets starts with the earliest records instead of new ones
     */
    DemoConsumer(DemoRun run, String member, boolean fromStart) {
        this.run = run;
        this.path = "/api/v1/groups/" + run.plan.encodedGroup() + "/members/demo-" + member;
        this.join = JSON.createObjectBuilder()
                .add("topics", JSON.createArrayBuilder().add(run.plan.topic()))
                .add("sessionTimeoutMs", SESSION_MS)
                .add("autoOffsetReset", fromStart ? "earliest" : "latest")
                .build()
                .toString();
    }

    /** Joins, or reads the next records. */
    void poll() throws IOException, InterruptedException {
        boolean member = !cursor.isEmpty();
        String next = JSON.createObjectBuilder()
                .add("cursor", cursor)
                .add("waitMs", WAIT_MS)
                .add("maxRecords", MAX_RECORDS)
                .build()
                .toString();
        DemoClient.Response response = member
                ? run.client.call("POST", path + "/poll", next, TIMEOUT_MS)
                : run.client.call("PUT", path, join, TIMEOUT_MS);
        if (!response.isSuccess()) {
            // joining again fixes any problem with the membership
            cursor = response.status() < 500 ? "" : cursor;
            run.recordFailure(response.problem());
            return;
        }
        cursor = response.body().getString("cursor");
        if (member) {
            response.body().getJsonArray("records").forEach(value -> run.read(value.asJsonObject()));
        }
    }

    /** Leaves the group, so that the other members get its partitions immediately. */
    void leave() {
        try {
            run.client.call("DELETE", path, "", LEAVE_MS);
        } catch (IOException e) {
            // its session expires
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
