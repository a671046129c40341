package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.RegistryCalls.documented;
import static io.jofka.tests.schemas.RegistryCalls.symbols;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The registry in the metadata: full, restarted, written through all nodes at once, and without a controller. */
@Tag("cluster")
class RegistryStorageIT {
    @Test
    @Tag("extended")
    void aFullRegistrySurvivesASnapshotAndARestartOnASmallHeap() {
        try (NodeProcess node =
                NodeProcess.start(NodeOptions.fresh("registry-full").withHeap(256))) {
            RegistryCalls registry = new RegistryCalls(node);
            String filler = "x".repeat((1 << 20) - 100);
            int stored = 63;
            for (int id = 1; id <= stored; id++) {
                assertThat(registry.register("s" + id, documented(id + filler)), is(id));
            }
            assertThat(registry.ask("POST /subjects/more/versions", documented(filler)), is("42209"));
            registry.ok("DELETE /subjects/s" + stored);
            registry.ok("DELETE /subjects/s" + stored + "?permanent=true");
            // with an automatic snapshot before it, this takes over ten seconds of processor time
            new Rest(node.rest(), Duration.ofMinutes(1))
                    .post("/raft/snapshots", "")
                    .orFail();
            node.kill();

            try (NodeProcess again = node.again()) {
                again.awaitLog("from its H2 image");
                RegistryCalls restarted = new RegistryCalls(again);
                assertThat(restarted.ask("GET /schemas/ids/7").contains(7 + filler), is(true));
                assertThat(restarted.register("more", documented(filler)), is(stored + 1));
            }
        }
    }

    /** Repeats after 503, as clients do: on a busy machine, the controller may change. */
    private static Rest.Answer patiently(RegistryCalls node, String subject, String body) {
        List<Rest.Answer> answers = new ArrayList<>();
        Await.until(
                Duration.ofSeconds(60),
                () -> "a registration: " + answers.getLast().text(),
                () -> {
                    answers.add(node.send("POST /subjects/" + subject + "/versions", body));
                    return answers.getLast().status() != 503;
                });
        return answers.getLast();
    }

    @Test
    void allNodesAgreeAndNoneDeniesASchemaWithoutAController() {
        try (TestCluster cluster = Killable.cluster("registry", 3, NodeOptions::withLongSessions);
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<RegistryCalls> nodes = cluster.ids().stream()
                    .map(id -> new RegistryCalls(cluster.node(id)))
                    .toList();
            List<CompletableFuture<Integer>> compatible = new ArrayList<>();
            List<CompletableFuture<Integer>> exclusive = new ArrayList<>();
            IntStream.range(0, 24).forEach(i -> {
                RegistryCalls node = nodes.get(i % 3);
                compatible.add(CompletableFuture.supplyAsync(
                        () -> patiently(node, "all", documented("doc " + i))
                                .orFail()
                                .json()
                                .path("id")
                                .asInt(),
                        writers));
                exclusive.add(CompletableFuture.supplyAsync(
                        () -> patiently(node, "one", symbols(Character.toString('A' + i)))
                                .status(),
                        writers));
            });
            assertThat(
                    exclusive.stream().collect(Collectors.groupingBy(CompletableFuture::join, Collectors.counting())),
                    is(Map.of(200, 1L, 409, 23L)));
            for (int i = 0; i < compatible.size(); i++) {
                assertThat(
                        nodes.get((i + 1) % 3)
                                .ask("GET /schemas/ids/" + compatible.get(i).join() + "/schema"),
                        containsString("'doc " + i + "'"));
            }
            nodes.forEach(
                    node -> assertThat(node.ok("GET /subjects/all/versions").size(), is(24)));

            int survivor = cluster.others(cluster.controller()).getFirst();
            cluster.others(survivor).forEach(cluster::kill);
            RegistryCalls alone = new RegistryCalls(cluster.node(survivor));
            List<CompletableFuture<String>> unknown = Stream.of(
                            "GET /schemas/ids/99",
                            "GET /subjects/absent/versions",
                            "GET /subjects?complete=true",
                            "DELETE /subjects/absent")
                    .map(request -> CompletableFuture.supplyAsync(() -> alone.ask(request), writers))
                    .toList();
            alone.ok("GET /schemas/ids/1");
            alone.ok("GET /subjects/all/versions/latest");
            assertThat(
                    alone.register("all", documented("doc 0")),
                    is(compatible.getFirst().join()));
            assertThat(unknown.stream().map(CompletableFuture::join).toList(), everyItem(is("503")));
        }
    }
}
