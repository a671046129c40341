package io.jofka.tests.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.history.History;
import io.jofka.tests.history.RecordId;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Works a queue of the topic of a run. It must get every record of the final log, and none after its accept was confirmed. */
public final class QueueWorker extends Client implements AutoCloseable {
    private record Address(int partition, long offset) {}

    private final Nodes nodes;
    private final String path;
    private final Map<Address, RecordId> received = new ConcurrentHashMap<>();
    private final Set<Address> accepted = new HashSet<>();

    public QueueWorker(Target target) {
        super(target, "queue-worker");
        this.nodes = new Nodes(target.rest(), 1);
        this.path = "/queues/" + target.topic();
    }

    /** Creates the queue and starts. */
    public void begin() {
        Rest api = new Rest(target.rest().getFirst());
        String queue = "{\"topics\":[\"" + target.topic()
                + "\"],\"configs\":{\"queue.backoff.ms\":0,\"share.delivery.count.limit\":1000}}";
        var _ = Await.served("create " + path, () -> api.put(path, queue));
        start();
    }

    @Override
    void step() {
        List<Address> held = new ArrayList<>();
        ObjectNode body = Rest.JSON.createObjectNode();
        ArrayNode acks = body.putArray("acks");
        for (JsonNode record : post(
                        "/receive", "{\"maxRecords\":1000,\"waitMs\":200,\"lockMs\":3000,\"format\":\"text\"}")
                .path("records")) {
            Address address = new Address(
                    record.required("partition").asInt(),
                    record.required("offset").asLong());
            if (accepted.contains(address)) {
                throw new AssertionError(address + " was delivered after its accept");
            }
            received.put(address, Payload.parse(record.required("value").asText()));
            held.add(address);
            acks.addObject().set("receipt", record.required("receipt"));
        }
        JsonNode results = post("/acknowledge", Rest.text(body)).path("results");
        for (int i = 0; i < results.size(); i++) {
            if (!results.path(i).has("problem")) {
                accepted.add(held.get(i));
            }
        }
        until(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(held.size() < 500 ? 100 : 0));
    }

    /** Returns a missing node if the next node cannot serve the request. */
    private JsonNode post(String operation, String body) {
        nodes.rotate();
        try {
            Rest.Answer answer = nodes.current().post(path + operation, body);
            return answer.status() > 500
                    ? Rest.JSON.missingNode()
                    : (answer.status() == 409 && answer.json().has("results") ? answer : answer.orFail()).json();
        } catch (UncheckedIOException down) {
            return Rest.JSON.missingNode();
        }
    }

    /** Waits for the rest of the records, and names those that do not come or differ. */
    public List<String> problems(History.FinalLog log) {
        var _ = Await.within(PATIENCE, () -> {
            check();
            return received.size() >= log.size();
        });
        end();
        return log.partitions().entrySet().stream()
                .flatMap(partition -> partition.getValue().stream()
                        .filter(seen -> !seen.id()
                                .equals(received.get(
                                        new Address(partition.getKey().partition(), seen.offset()))))
                        .map(seen -> "the queue has not delivered " + seen + " of " + partition.getKey()))
                .limit(5)
                .toList();
    }

    @Override
    public void close() {
        stopSoon();
    }
}
