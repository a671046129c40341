package io.jofka.tests.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** The scenarios of the comparison cover what a node announces, and agree with the table of intended differences. */
final class ScenarioCoverageIT {
    private final List<Scenario> scenarios = ScenarioFile.all().stream()
            .flatMap(file -> file.scenarios().stream())
            .toList();

    @Test
    void everyAnnouncedVersionIsSentAndIsKafkas() {
        Set<String> sent = new HashSet<>();
        for (Scenario scenario : scenarios) {
            for (Scenario.Request request : scenario.requests().values()) {
                IntStream.range(0, scenario.runs())
                        .forEach(run -> sent.add(request.api().name + " " + scenario.version(request, run)));
            }
        }
        List<String> faults = new ArrayList<>();
        for (JsonNode announced : announced()) {
            ApiKeys api = ApiKeys.forId(announced.path("apiKey").asInt());
            int last = announced.path("maxVersion").asInt();
            IntStream.rangeClosed(announced.path("minVersion").asInt(), last)
                    .mapToObj(version -> api.name + " " + version)
                    .filter(version -> !sent.contains(version))
                    .forEach(version -> faults.add("no scenario sends " + version));
            if (last != api.latestVersion(false)) {
                faults.add(api.name + " is announced up to version " + last);
            }
        }
        assertThat(faults, empty());
    }

    private static JsonNode announced() {
        try (TestNode node = TestNode.start("coverage");
                RawConnection connection = new RawConnection(node.kafka())) {
            return connection
                    .call(ApiKeys.API_VERSIONS, "{clientSoftwareName: \"test\", clientSoftwareVersion: \"1\"}")
                    .required("apiKeys");
        }
    }

    @Test
    void everyIntendedDifferenceHasOneRowAndEveryRowAScenario() throws IOException {
        List<String> rows = Files.readAllLines(Folders.root().resolve("docs/use/kafka.md")).stream()
                .dropWhile(line -> !line.equals("| request | Kafka | Jofka | reason |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        Set<String> unused = new HashSet<>(rows);
        scenarios.stream().flatMap(Scenario::differences).forEach(difference -> {
            List<String> found = rows.stream()
                    .filter(row -> row.startsWith("| " + difference.row()))
                    .toList();
            assertThat("rows that begin with '" + difference.row() + "'", found, hasSize(1));
            unused.removeAll(found);
        });
        assertThat("rows that no scenario shows", unused, empty());
    }
}
