package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.aMapWithSize;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The Kubernetes manifests, without a cluster. */
final class KubernetesFilesTest {
    private static final Path DIRECTORY = Path.of("../deploy/kubernetes");
    private static final Pattern VARIABLE = Pattern.compile("name: ([A-Z][A-Z_]+)");

    private static List<Map<String, Object>> documents(String file) throws IOException {
        List<Map<String, Object>> all = new ArrayList<>();
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        yaml.loadAll(Files.readString(DIRECTORY.resolve(file))).forEach(one -> all.add(cast(one)));
        return all;
    }

    @SuppressWarnings("unchecked") // YAML maps have text keys here
    private static Map<String, Object> cast(Object map) {
        return (Map<String, Object>) map;
    }

    private static Map<String, Object> at(Map<String, Object> from, String... path) {
        Map<String, Object> here = from;
        for (String key : path) {
            here = cast(Objects.requireNonNull(here.get(key), key));
        }
        return here;
    }

    @Test
    void variablesAreSettings() throws IOException {
        Set<String> known = SettingsTable.ALL.stream()
                .map(setting -> SettingKeyCheck.environmentName(setting.key()))
                .collect(Collectors.toSet());
        known.addAll(Set.of("POD_NAME", "POD_NAMESPACE"));
        try (Stream<Path> files = Files.walk(DIRECTORY)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                List<String> used = VARIABLE.matcher(Files.readString(file))
                        .results()
                        .map((MatchResult found) -> found.group(1))
                        .toList();
                assertThat(file.toString(), used, everyItem(is(in(known))));
            }
        }
    }

    /** An empty selector would stand for every pod of the namespace. */
    @Test
    void selectorsSelectTheNodes() throws IOException {
        Map<String, Object> set = documents("base/nodes.yaml").getFirst();
        Map<String, Object> labels = at(set, "spec", "template", "metadata", "labels");
        assertThat(labels, is(aMapWithSize(greaterThan(0))));
        assertThat(at(set, "spec", "selector", "matchLabels"), is(labels));
        List<Map<String, Object>> services = documents("base/services.yaml");
        assertThat(services, hasSize(2));
        for (Map<String, Object> service : services) {
            assertThat(at(service, "spec", "selector"), is(labels));
        }
        Map<String, Object> budget = documents("base/disruption-budget.yaml").getFirst();
        assertThat(at(budget, "spec", "selector", "matchLabels"), is(labels));
        Map<String, Object> policy = documents("base/network-policy.yaml").getFirst();
        assertThat(at(policy, "spec", "podSelector", "matchLabels"), is(labels));
    }

    @Test
    void kustomizeRendersEachVariant() throws IOException, InterruptedException {
        Path target = Files.createDirectories(Path.of("target/kustomize"));
        Files.writeString(target.resolve("kustomization.yaml"), """
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            resources: [../../../deploy/kubernetes/base]
            components:
              - ../../../deploy/kubernetes/components/outside
              - ../../../deploy/kubernetes/components/monitor
              - ../../../deploy/kubernetes/components/tls
            """);
        assertThat(render(DIRECTORY.resolve("small")), containsString("replicas: 1"));
        String all = render(target);
        assertThat(all, containsString("kafka-{node}.example.org:9094"));
        assertThat(all, containsString("kind: ServiceMonitor"));
        assertThat(all, containsString("scheme: HTTPS"));
    }

    private static String render(Path directory) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder("kubectl", "kustomize", directory.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            assumeTrue(
                    Boolean.getBoolean("tools.required"),
                    "kubectl is not installed: the Kubernetes variants are not rendered");
            throw missing;
        }
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(text, process.waitFor(), is(0));
        return text;
    }
}
