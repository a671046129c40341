package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Plays all runs of scenarios on one server: side by side, and then those that must be alone. */
final class ScenarioPlayer {
    private static final int AT_ONCE = 12;

    private ScenarioPlayer() {}

    /** The answers of each run, by step. */
    static Map<Scenario, List<Map<Integer, JsonNode>>> play(List<Scenario> scenarios, String address) {
        awaitCoordinators(address);
        Map<Scenario, List<Map<Integer, JsonNode>>> answers = new HashMap<>();
        for (boolean alone : List.of(false, true)) {
            Map<Scenario, List<CompletableFuture<Map<Integer, JsonNode>>>> runs = new HashMap<>();
            try (ExecutorService threads = Executors.newFixedThreadPool(alone ? 1 : AT_ONCE)) {
                scenarios.stream()
                        .filter(scenario -> scenario.alone() == alone)
                        .forEach(scenario -> runs.put(
                                scenario,
                                IntStream.range(0, scenario.runs())
                                        .mapToObj(run -> CompletableFuture.supplyAsync(
                                                () -> ScenarioRun.play(scenario, run, address), threads))
                                        .toList()));
            }
            runs.forEach((scenario, futures) -> answers.put(
                    scenario, futures.stream().map(CompletableFuture::join).toList()));
        }
        return answers;
    }

    /** Both servers create their internal topics on first use. The comparison gives each of them one partition. */
    private static void awaitCoordinators(String address) {
        String name = "\"run000000x\"";
        try (RawConnection connection = new RawConnection(address)) {
            List.of(
                            Map.entry(ApiKeys.FIND_COORDINATOR, "{keyType: 0, coordinatorKeys: [" + name + "]}"),
                            Map.entry(ApiKeys.FIND_COORDINATOR, "{keyType: 1, coordinatorKeys: [" + name + "]}"),
                            Map.entry(ApiKeys.OFFSET_FETCH, "{groups: [{groupId: " + name + ", topics: null}]}"),
                            Map.entry(
                                    ApiKeys.INIT_PRODUCER_ID,
                                    "{transactionalId: " + name + ", transactionTimeoutMs: 1000}"))
                    .forEach(request -> Await.until(
                            Duration.ofSeconds(60),
                            request + " succeeds",
                            () -> ScenarioRun.succeeds(connection.call(request.getKey(), request.getValue()))));
        }
    }
}
