package io.jofka.tests.kubernetes;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The folders of {@code deploy/kubernetes} are rendered from the chart. {@code -Dgolden=update} rewrites them. */
class KustomizeTest {
    private static final Path FOLDER = Folders.root().resolve("deploy/kubernetes");
    private static final String HEADER = "# Rendered from deploy/helm/jofka; do not edit.\n";

    /** The chart's values for each folder. */
    private static final Map<String, String> VALUES = Map.of(
            "base", "clusterId=jofka",
            "small", "replicas=1",
            "components/tls", "tls.enabled=true",
            "components/users", "security.enabled=true",
            "components/outside", "outside.kafkaHost=kafka-{node}.example.org",
            "components/monitor", "monitoring.enabled=true,monitoring.alerts=false",
            "components/openshift", "openshift=true");

    private static List<String> options(Stream<String> folders) {
        return Stream.concat(Stream.of("base"), folders)
                .map(folder -> "--set=" + VALUES.get(folder))
                .toList();
    }

    /** The ConfigMap with the id of the cluster is the user's. */
    private static Map<String, JsonNode> render(Stream<String> folders) {
        Map<String, JsonNode> objects = Chart.render(options(folders));
        objects.remove("ConfigMap/jofka-cluster");
        return objects;
    }

    private static void assertRendered(Path file, String documents) throws IOException {
        String text = HEADER
                + documents
                        .replaceAll("(?m)^# Source: .*\n", "")
                        .replaceFirst("^---\n", "")
                        .replace("\n\n", "\n");
        if ("update".equals(System.getProperty("golden")) && !documents.isEmpty()) {
            Files.writeString(file, text);
        }
        assertThat(file.toString(), Files.exists(file) ? Files.readString(file) : HEADER, is(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes.yaml", "services.yaml", "network-policy.yaml", "disruption-budget.yaml"})
    void theBaseIsRenderedFromTheChart(String file) throws IOException {
        List<String> options = new ArrayList<>(options(Stream.of()));
        options.add("--show-only=templates/" + file);

        assertRendered(
                FOLDER.resolve("base").resolve(file), Chart.template(options).orFail());
    }

    @ParameterizedTest
    @CsvSource({
        "small, base",
        "components/tls, base",
        "components/users, components/tls",
        "components/outside, components/users",
        "components/monitor, base",
        "components/openshift, base"
    })
    void aVariantIsTheDifferenceThatItsValuesMake(String folder, String needed) throws IOException {
        Map<String, JsonNode> before = render(Stream.of(needed));
        StringBuilder resources = new StringBuilder();
        StringBuilder patches = new StringBuilder();
        for (var object : render(Stream.of(needed, folder)).entrySet()) {
            JsonNode old = before.get(object.getKey());
            if (old == null) {
                resources.append(Chart.YAML.writeValueAsString(object.getValue()));
            } else if (!old.equals(object.getValue())) {
                patches.append(Chart.YAML.writeValueAsString(StrategicMerge.patch(old, object.getValue())));
            }
        }

        String file = switch (folder) {
            case "components/monitor" -> "monitor.yaml";
            case "components/users" -> "network-policy.yaml";
            default -> "services.yaml";
        };
        assertRendered(FOLDER.resolve(folder).resolve(file), resources.toString());
        assertRendered(FOLDER.resolve(folder).resolve("patch.yaml"), patches.toString());
    }

    @ParameterizedTest
    @CsvSource({"base, tls users outside openshift", "base, monitor", "small, openshift tls users"})
    void kustomizeCombinesComponentsAsTheChartDoes(String start, String names, @TempDir Path scratch)
            throws IOException {
        List<String> components =
                Stream.of(names.split(" ")).map(name -> "components/" + name).toList();

        Map<String, JsonNode> built = kustomize(scratch, start, components, "");

        assertThat(sorted(built), is(sorted(render(Stream.concat(Stream.of(start), components.stream())))));
        List<String> earlier = new ArrayList<>();
        for (JsonNode variable : variables(built)) {
            Pattern.compile("\\$\\((\\w+)\\)")
                    .matcher(variable.path("value").asText())
                    .results()
                    .forEach(reference -> assertThat(variable.toString(), earlier, hasItem(reference.group(1))));
            earlier.add(variable.path("name").asText());
        }
    }

    @Test
    void loadBalancersLeadToNoNodeWithoutLogins(@TempDir Path scratch) throws IOException {
        Map<String, JsonNode> built = kustomize(scratch, "base", List.of("components/outside"), "");

        assertThat(
                variables(built).toString(),
                containsString("{\"name\":\"JOFKA_SECURITY_ALLOW_ANONYMOUS\",\"value\":\"false\"}"));
        assertThat(
                Objects.requireNonNull(built.get("Service/jofka-outside-0")).findValuesAsText("jofka.io/logins"),
                is(List.of("required")));
    }

    @Test
    void theKustomizationOfTheManualChoosesTheIdAndTheImage(@TempDir Path scratch) throws IOException {
        String page = Files.readString(Folders.root().resolve("docs/operate/kustomize.md"));
        String rest = page.substring(page.indexOf("images:"), page.indexOf("```", page.indexOf("images:")));

        Map<String, JsonNode> built = kustomize(scratch, "base", List.of(), rest);

        JsonNode id = variables(built).findValue("configMapKeyRef");
        JsonNode map =
                Objects.requireNonNull(built.get("ConfigMap/" + id.path("name").asText()));
        assertThat(map.path("data").path(id.path("key").asText()).asText(), is("orders-main"));
        assertThat(built.toString(), containsString("registry.example.com/jofka:0.1.0"));
    }

    private static JsonNode variables(Map<String, JsonNode> objects) {
        return Objects.requireNonNull(objects.get("StatefulSet/jofka")).at("/spec/template/spec/containers/0/env");
    }

    private static Map<String, JsonNode> kustomize(Path scratch, String start, List<String> components, String rest)
            throws IOException {
        Path root = scratch.toRealPath().relativize(FOLDER.toRealPath());
        Files.writeString(
                scratch.resolve("kustomization.yaml"),
                "resources: [%s]\ncomponents: %s\n%s"
                        .formatted(
                                root.resolve(start),
                                components.stream().map(root::resolve).toList(),
                                rest));
        return Chart.objects(
                Chart.run("kubectl", List.of("kustomize", scratch.toString())).orFail());
    }

    private static Map<String, JsonNode> sorted(Map<String, JsonNode> objects) {
        Map<String, JsonNode> sorted = new HashMap<>(objects);
        sorted.replaceAll((_, object) -> StrategicMerge.sorted(object));
        return sorted;
    }
}
