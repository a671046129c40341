package io.jofka.node.demo;

import io.jofka.api.model.DemoLoad;
import io.jofka.node.common.Clock;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Network;
import jakarta.json.Json;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The demo loads of the cluster: runs those of this node, which call it over HTTP like any client, and asks the other
 * nodes for theirs. Thread-safe; blocks.
 */
public final class DemoLoads implements AutoCloseable {
    /** Lists the demo loads that run on a node, or stops one of them. */
    private static final Network.Call CALL = new Network.Call("DEMO", Network.Lane.CONTROL);

    /** Maximum number of concurrent loads on a node. */
    public static final int MAX_RUNNING = 5;

    private static final int MAX_KEPT = 20;
    private static final int ASK_MS = 1_000;
    private static final int CALL_MS = 15_000;

    private static final String LIST = "list";
    private static final String STOP = "stop ";

    private final int self;
    private final Clock clock;
    private final EventSink events;
    private final Network net;
    private final Supplier<List<Integer>> members;
    private final List<DemoRun> runs = new ArrayList<>();
    /** Creates the client, which few nodes need. */
    private @Nullable Supplier<DemoClient> clients;

    private @Nullable DemoClient client;
    private int started;

    /** Created on first use. */
    private static final class Codec {
        private static final Jsonb JSONB = JsonbBuilder.create();
    }

    /** The outcome of a start. */
    public sealed interface Outcome {
        record Started(DemoLoad load) implements Outcome {}

        /** Too many loads are already running. */
        record Full() implements Outcome {}

        /** The topic would reject the records. */
        record Typed() implements Outcome {}

        /** The topic cannot be created; {@code code} is that of the problem. */
        record Rejected(String code, String detail) implements Outcome {}
    }

    /** @param members ids of all registered nodes */
    public DemoLoads(int self, Clock clock, EventSink events, Network net, Supplier<List<Integer>> members) {
        this.self = self;
        this.clock = clock;
        this.events = events;
        this.net = net;
        this.members = members;
        net.serve(CALL, (_, request) -> CompletableFuture.completedFuture(response(request)));
    }

    /**
     * Sets the address at which this node serves HTTP, and the context for https; before that, no load can start.
     */
    public synchronized void open(URI node, Optional<SSLContext> tls) {
        clients = () -> new DemoClient(node, tls);
    }

    /** @param authorization Authorization header of the caller, as whom the load runs; empty for none */
    public Outcome start(DemoPlan plan, String authorization) {
        DemoClient own = reserve();
        if (own == null) {
            return new Outcome.Full();
        }
        DemoClient calls = authorization.isEmpty() ? own : own.withAuthorization(authorization);
        try {
            DemoClient.Response topic = topic(calls, plan);
            if (!topic.isSuccess() && !topic.code().equals("TOPIC_ALREADY_EXISTS")) {
                return new Outcome.Rejected(topic.code(), topic.problem());
            }
            if (!topic.isSuccess() && isTyped(calls, plan)) {
                return new Outcome.Typed();
            }
            return new Outcome.Started(begin(plan, calls, topic.isSuccess(), DemoWorker.hasQueue(calls, plan)));
        } catch (IOException e) {
            return new Outcome.Rejected("", "The node cannot call its own REST API: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Rejected("", "The node is shutting down.");
        }
    }

    private synchronized @Nullable DemoClient reserve() {
        if (clients == null || runs.stream().filter(DemoRun::isRunning).count() >= MAX_RUNNING) {
            return null;
        }
        if (client == null) {
            client = clients.get();
        }
        return client;
    }

    private static DemoClient.Response topic(DemoClient calls, DemoPlan plan) throws IOException, InterruptedException {
        String spec = Json.createObjectBuilder()
                .add("name", plan.topic())
                .add("partitions", plan.partitions())
                .build()
                .toString();
        return calls.call("POST", "/api/v1/topics", spec, CALL_MS);
    }

    private static boolean isTyped(DemoClient calls, DemoPlan plan) throws IOException, InterruptedException {
        DemoClient.Response schemas = calls.call("GET", "/api/v1/topics/" + plan.topic() + "/schemas", "", CALL_MS);
        return schemas.isSuccess()
                && Stream.of("key", "value")
                        .anyMatch(part -> !schemas.body()
                                .getJsonObject(part)
                                .getString("validation")
                                .equals("off"));
    }

    private synchronized DemoLoad begin(DemoPlan plan, DemoClient calls, boolean fresh, boolean isQueue) {
        String id = self + "-" + ++started;
        DemoRun run = new DemoRun(id, self, plan, calls, clock);
        runs.add(run);
        if (runs.size() > MAX_KEPT) {
            runs.stream().filter(old -> !old.isRunning()).findFirst().ifPresent(runs::remove);
        }
        run.start(fresh, isQueue);
        events.publish(
                "demo.started",
                "Demo load " + id + " sends " + plan.recordsPerSecond() + " records/s to topic " + plan.topic(),
                Map.of("load", id, "topic", plan.topic(), "recordsPerSecond", plan.recordsPerSecond()));
        return run.view();
    }

    private synchronized List<DemoLoad> localLoads() {
        return runs.stream().map(DemoRun::view).toList();
    }

    /** The loads of all nodes that answer, in the order of their start. */
    public List<DemoLoad> all() {
        List<CompletableFuture<byte[]>> asked = members.get().stream()
                .filter(node -> node != self)
                .map(node -> ask(node, LIST))
                .toList();
        List<DemoLoad> all = new ArrayList<>(localLoads());
        asked.forEach(response -> all.addAll(parse(response.join())));
        all.sort(Comparator.comparing(DemoLoad::startedAt).thenComparing(DemoLoad::id));
        return all;
    }

    /** Stops a load on any node; empty if it does not exist. */
    public Optional<DemoLoad> stop(String id) {
        Optional<DemoLoad> here = stopLocal(id);
        if (here.isPresent()) {
            return here;
        }
        return members.get().stream()
                .filter(node -> node != self && id.startsWith(node + "-"))
                .findFirst()
                .flatMap(node -> parse(ask(node, STOP + id).join()).stream().findFirst());
    }

    private synchronized Optional<DemoLoad> stopLocal(String id) {
        Optional<DemoRun> found = runs.stream().filter(run -> run.id.equals(id)).findFirst();
        found.filter(DemoRun::isRunning).ifPresent(run -> {
            run.stop();
            events.publish("demo.ended", "Demo load " + id + " stopped", Map.of("load", id));
        });
        return found.map(DemoRun::view);
    }

    private CompletableFuture<byte[]> ask(int node, String question) {
        return net.call(node, CALL, question.getBytes(StandardCharsets.UTF_8), ASK_MS)
                .exceptionally(_ -> new byte[0]);
    }

    private byte[] response(byte[] request) {
        String question = new String(request, StandardCharsets.UTF_8);
        List<DemoLoad> loads = question.startsWith(STOP)
                ? stopLocal(question.substring(STOP.length())).stream().toList()
                : localLoads();
        return Codec.JSONB.toJson(loads.toArray(new DemoLoad[0])).getBytes(StandardCharsets.UTF_8);
    }

    /** Empty for a node that does not answer or has another version. */
    private List<DemoLoad> parse(byte[] response) {
        try {
            return response.length == 0
                    ? List.of()
                    : List.of(Codec.JSONB.fromJson(new String(response, StandardCharsets.UTF_8), DemoLoad[].class));
        } catch (JsonbException e) {
            return List.of();
        }
    }

    @Override
    public synchronized void close() {
        runs.forEach(DemoRun::stop);
        clients = null;
        DemoClient open = client;
        client = null;
        if (open != null) {
            open.close();
        }
    }
}
