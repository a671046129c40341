package io.jofka.tests.observe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.observe.ObserveFiles.Expression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alerts and dashboards without a node. */
class ObserveTest {
    private static final int COLUMNS = 24;

    private static Commands.Result promtool(Path folder, String... arguments) {
        assumeTrue(
                Commands.find("promtool").isPresent(),
                "promtool is not installed: the expressions of alerts and dashboards are not checked");
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        return Commands.run(Duration.ofMinutes(1), command, new byte[0], Map.of(), folder);
    }

    @Test
    void eachAlertFiresWhenItShould() {
        Commands.Result tested = promtool(ObserveFiles.FOLDER, "test", "rules", "alerts-test.yaml");
        assertThat(tested.out() + tested.err(), tested.exit(), is(0));
    }

    @Test
    void prometheusReadsItsConfigurationForCompose() {
        Commands.Result checked = promtool(ObserveFiles.FOLDER, "check", "config", "prometheus.yaml");
        assertThat(checked.out() + checked.err(), checked.exit(), is(0));
    }

    @Test
    void eachAlertHasACase() throws IOException {
        String cases = Files.readString(ObserveFiles.FOLDER.resolve("alerts-test.yaml"));
        for (Expression alert : ObserveFiles.alerts()) {
            assertThat(cases, containsString("alertname=\"" + alert.at() + "\""));
        }
    }

    @Test
    void prometheusReadsTheExpressionsOfTheDashboards(@TempDir Path folder) throws IOException {
        ObjectNode file = Rest.JSON.createObjectNode();
        ArrayNode rules =
                file.putArray("groups").addObject().put("name", "panels").putArray("rules");
        for (Expression panel : ObserveFiles.panels()) {
            rules.addObject().put("record", "panel:" + rules.size()).put("expr", panel.text());
        }
        // JSON is YAML
        Files.writeString(folder.resolve("panels.yaml"), Rest.text(file));
        Commands.Result checked = promtool(folder, "check", "rules", "panels.yaml");
        assertThat(checked.out() + checked.err(), checked.exit(), is(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"overview.json", "node.json", "groups.json"})
    void aDashboardIsCompleteAndItsPanelsDoNotOverlap(String name) throws IOException {
        JsonNode board = ObserveFiles.dashboard(name);
        assertThat(board.path("schemaVersion").asInt(), greaterThan(30));
        assertThat(board.path("templating").path("list").path(0).path("type").asText(), is("datasource"));
        Set<Integer> ids = new HashSet<>();
        Set<List<Integer>> cells = new HashSet<>();
        for (JsonNode panel : board.path("panels")) {
            String title = panel.path("title").asText();
            assertThat(title, not(is("")));
            assertThat(title, ids.add(panel.path("id").asInt()), is(true));
            JsonNode at = panel.path("gridPos");
            for (int x = at.path("x").asInt();
                    x < at.path("x").asInt() + at.path("w").asInt();
                    x++) {
                for (int y = at.path("y").asInt();
                        y < at.path("y").asInt() + at.path("h").asInt();
                        y++) {
                    assertThat(title, x < COLUMNS && cells.add(List.of(x, y)), is(true));
                }
            }
            if (!panel.path("type").asText().equals("row")) {
                complete(panel);
            }
        }
        assertThat(ids, not(empty()));
    }

    private static void complete(JsonNode panel) {
        String title = panel.path("title").asText();
        assertThat(title, panel.path("description").asText(), not(is("")));
        assertThat(
                title, panel.path("fieldConfig").path("defaults").path("unit").asText(), not(is("")));
        assertThat(title, panel.path("targets").size(), greaterThan(0));
        for (JsonNode target : panel.path("targets")) {
            assertThat(title, target.path("datasource").path("uid").asText(), is("${datasource}"));
        }
    }
}
