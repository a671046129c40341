package io.jofka.streams.watch;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import com.sun.net.httpserver.HttpServer;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StoredRows;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.HeapStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Looks for a row that the only task of this member has, beside a cluster that knows it as well. */
class ClusterRowsTest {
    private static final Topic<String, String> CLICKS = Topic.of("clicks", Serde.text(), Serde.text());
    /** The row AQ== of the key dG8=. */
    private static final String KNOWN = "{\"items\":[{\"task\":0,\"key\":\"dG8=\",\"value\":\"AQ==\"}]}";

    private final Plan plan = plan();
    private final MemberWatch member = new MemberWatch();
    private final HeapStore rows = new HeapStore();
    private HttpServer server;
    private JofkaClient client;

    private static Plan plan() {
        Topology topology = new Topology("app");
        topology.stream(CLICKS).count("count");
        return topology.plan();
    }

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] response = KNOWN.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
        client = JofkaClient.connect("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    private void turn(TaskWatch watch) {
        Task task = new Task(plan, 0, 1, Map.of(), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
        watch.update(task, rows, Map::of);
    }

    private CompletableFuture<byte[]> find() {
        State<?> count = Objects.requireNonNull(plan.states().get("count"));
        Bytes key = new StoredRows(count).storedKey("to".getBytes(StandardCharsets.UTF_8));
        return CompletableFuture.supplyAsync(
                () -> new ClusterRows(plan, client.admin().streams(), member, 1).get(key));
    }

    @Test
    void aTaskThatHasNoRowSaysSo() throws Exception {
        try (TaskWatch watch = member.begin(0)) {
            turn(watch);
            watch.markRunning(() -> turn(watch));
            assertThat(find().get(), nullValue());
        }
    }

    @Test
    void aTaskThatEndsBeforeItLooksDoesNotMeanThatThereIsNoRow() throws Exception {
        CompletableFuture<byte[]> found;
        try (TaskWatch watch = member.begin(0)) {
            turn(watch);
            CompletableFuture<Void> asked = new CompletableFuture<>();
            watch.markRunning(() -> asked.complete(null));
            found = find();
            asked.get(60, TimeUnit.SECONDS);
        }
        assertThat(found.get(60, TimeUnit.SECONDS), is(new byte[] {1}));
    }

    @Test
    void nobodyWaitsForATaskThatIsBusy() throws Exception {
        try (TaskWatch watch = member.begin(0)) {
            turn(watch);
            assertThat(find().get(60, TimeUnit.SECONDS), is(new byte[] {1}));
        }
    }
}
