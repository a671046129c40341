package io.jofka.tests.kubernetes;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Helm chart, without a cluster. */
class ChartTest {
    private static final String PRODUCTION = "--values=" + Chart.FOLDER.resolve("examples/production.yaml");

    private static JsonNode object(Map<String, JsonNode> objects, String key) {
        return Objects.requireNonNull(objects.get(key), key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"values.yaml", "examples/smallest.yaml", "examples/production.yaml"})
    void theLinterFindsNothing(String values) {
        Commands.Result linted = Chart.run(
                "helm",
                List.of(
                        "lint",
                        "--strict",
                        Chart.FOLDER.toString(),
                        "--values=" + Chart.ID,
                        "--values=" + Chart.FOLDER.resolve(values)));

        assertThat(linted.orFail() + linted.err(), not(containsString("Fail")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replica=3                                            | replica
        controllers=2                                        | controllers
        controllers=5                                        | 5 controllers need as many replicas
        clusterId=                                           | Set clusterId
        decommissioned={2}                                   | Node 2 would run
        settings.jofka\\.backup\\.secret-key=k           | JOFKA_BACKUP_SECRET_KEY in env
        settings.jofka\\.tier\\.session-token=t          | is a secret
        certManager.enabled=true                             | has no effect
        outside.kafkaHost=kafka-{node}.example.org           | Without logins
        outside.kafkaHost=k.example.org,exposeWithoutLogins=true | needs {node}
        objectStore.secret=keys                              | needs its url
        settings.jofka\\.security\\.mode=enforce         | The chart decides the setting jofka.security.mode
        settings.jofka\\.cluster\\.id=mine               | The chart decides the setting jofka.cluster.id
        """)
    void wrongValuesAreRejected(String values, String message) {
        Commands.Result rendered = Chart.template(List.of("--set=" + values));

        assertThat(rendered.exit(), not(0));
        assertThat(rendered.err(), containsString(message));
    }

    private static JsonNode defaultPod() {
        return object(Chart.render(List.of()), "StatefulSet/jofka").at("/spec/template/spec");
    }

    /** Karpenter ignores the disruption budget once a machine has less time left than the grace period of the pod. */
    @Test
    void threePodsCanUseTheirGracePeriodsInTurnWithinTheDayOfAMachine() {
        long seconds = defaultPod().required("terminationGracePeriodSeconds").asLong();

        assertThat(Duration.ofSeconds(3 * seconds), lessThan(Duration.ofDays(1)));
    }

    @Test
    void theManualBuildsAndPushesTheImageThatThePodsPull() throws IOException {
        String image = defaultPod().requiredAt("/containers/0/image").asText();

        assertThat(
                Files.readString(Folders.root().resolve("docs/operate/containers.md")),
                containsString(" -t " + image + " "));
        assertThat(
                Files.readString(Folders.root().resolve("docs/operate/kubernetes.md")),
                containsString("docker push registry.example.com/" + image + "\n"));
    }

    @Test
    void aSecondRenderingCannotReplaceTheId() {
        JsonNode id = object(Chart.render(List.of()), "ConfigMap/jofka-cluster");

        assertThat(id.at("/data/id").asText(), is("rendered"));
        assertThat(id.path("immutable").asBoolean(), is(true));
    }

    @Test
    void nodesWithoutTlsAcceptTheNameOfTheirLoadBalancer() {
        JsonNode nodes = object(
                Chart.render(List.of("--set=outside.restHost=jofka.example.org,exposeWithoutLogins=true")),
                "StatefulSet/jofka");

        assertThat(nodes.toString(), containsString("ALLOWED_HOSTS\",\"value\":\"jofka.example.org\""));
    }

    @Test
    void withoutLoginsOnlyTheNamespaceMayConnect() {
        JsonNode policy = object(Chart.render(List.of()), "NetworkPolicy/jofka");

        assertThat(policy.at("/spec/ingress/0/from").toString(), is("[{\"podSelector\":{}}]"));
    }

    @Test
    void onlyPodsThatRequireLoginsAreOpenToEverybody() {
        Map<String, JsonNode> objects = Chart.render(List.of(PRODUCTION));
        String logins = "jofka.io/logins";

        assertThat(
                object(objects, "NetworkPolicy/jofka")
                        .at("/spec/ingress")
                        .valueStream()
                        .allMatch(rule -> rule.has("from")),
                is(true));
        for (String key : List.of(
                "StatefulSet/jofka",
                "NetworkPolicy/jofka-logins",
                "Service/jofka-outside-0",
                "Service/jofka-outside-rest")) {
            assertThat(key, object(objects, key).findValuesAsText(logins), is(List.of("required")));
        }
        JsonNode observing = object(
                Chart.render(List.of("--set=clusterId=c,security.enabled=true,security.mode=observe")),
                "StatefulSet/jofka");
        assertThat(observing.findValuesAsText(logins), is(List.of()));
    }

    /** An empty selector would stand for every pod of the namespace. */
    @Test
    void selectorsSelectTheNodes() {
        Map<String, JsonNode> objects = Chart.render(List.of());
        JsonNode labels = object(objects, "StatefulSet/jofka").at("/spec/template/metadata/labels");
        List<JsonNode> selectors = objects.values().stream()
                .filter(one -> one.has("spec"))
                .map(one -> one.at(one.path("spec").has("podSelector") ? "/spec/podSelector" : "/spec/selector"))
                .map(selector -> selector.has("matchLabels") ? selector.path("matchLabels") : selector)
                .toList();

        assertThat(labels.size(), is(1));
        assertThat(selectors, hasSize(6));
        assertThat(selectors, everyItem(is(labels)));
    }

    @Test
    void variablesAreSettings() throws IOException {
        List<String> known = new ArrayList<>(
                List.of("JOFKA_CONFIG", "JOFKA_SERVER", "JOFKA_CACERT", "JOFKA_USER", "JOFKA_PASSWORD"));
        Pattern.compile("(?m)^\\| `([a-z.-]+)`")
                .matcher(Files.readString(Folders.root().resolve("docs/reference/config.md")))
                .results()
                .forEach(key -> known.add(key.group(1)
                        .toUpperCase(Locale.ROOT)
                        .replaceAll("[.-]", "_")
                        .replaceFirst("_FILE$", "")));

        List<String> used = object(Chart.render(List.of(PRODUCTION)), "StatefulSet/jofka")
                .at("/spec/template/spec/containers/0/env")
                .valueStream()
                .map(variable -> variable.path("name").asText().replaceFirst("_FILE$", ""))
                .filter(name -> !name.matches("POD_.*|CHOSEN_CLUSTER_ID"))
                .toList();

        assertThat(used, hasItem("JOFKA_PEER_TLS"));
        assertThat(used, everyItem(is(in(known))));
    }

    @Test
    void theCertificatesNameTheClusterAndAllAddresses() {
        Map<String, JsonNode> objects = Chart.render(List.of(PRODUCTION, "--namespace=shop"));
        String names =
                object(objects, "Certificate/jofka-tls").at("/spec/dnsNames").toString();

        assertThat(
                object(objects, "Certificate/jofka-peer-tls").at("/spec/uris/0").asText(),
                is("jofka://orders-main/node/all"));
        for (String name :
                List.of("jofka.shop.svc", "*.jofka-nodes.shop.svc", "kafka-4.example.org", "jofka.example.org")) {
            assertThat(names, containsString('"' + name + '"'));
        }
    }

    @Test
    void theRulesAreTheAlerts() throws IOException {
        JsonNode alerts = Chart.YAML.readTree(
                Folders.root().resolve("deploy/observe/alerts.yaml").toFile());

        assertThat(
                object(Chart.render(List.of(PRODUCTION)), "PrometheusRule/jofka")
                        .path("spec"),
                is(alerts));
    }
}
