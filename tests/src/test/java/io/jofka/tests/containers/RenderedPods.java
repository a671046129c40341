package io.jofka.tests.containers;

import static io.jofka.tests.containers.Podman.podman;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.kubernetes.Chart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Runs the pods of the Helm chart as containers, with the variables, volumes and host names that Kubernetes would give them.
 *
 * @param folder has a directory for each secret and ConfigMap
 */
record RenderedPods(Path folder, Map<String, JsonNode> objects) {
    static final String NETWORK = Podman.PROJECT + "_pods";
    static final String NAMESPACE = "streaming";

    static RenderedPods of(Path folder, String values) throws IOException {
        Map<String, JsonNode> objects = Chart.render(List.of("--namespace=" + NAMESPACE, "--set=" + values));
        for (JsonNode object : objects.values()) {
            for (var file : object.path("data").properties()) {
                Path directory = folder.resolve(object.at("/metadata/name").asText());
                Folders.make(directory);
                Files.writeString(
                        directory.resolve(file.getKey()), file.getValue().asText());
            }
        }
        return new RenderedPods(folder, objects);
    }

    static String name(int node) {
        return Podman.PROJECT + "_pod" + node;
    }

    static String host(int node) {
        return "jofka-" + node + ".jofka-nodes." + NAMESPACE + ".svc";
    }

    private JsonNode pod() {
        return Objects.requireNonNull(objects.get("StatefulSet/jofka")).at("/spec/template/spec");
    }

    List<String> preStop() {
        return pod().at("/containers/0/lifecycle/preStop/exec/command")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Creates the container of a node, on its volume of earlier starts. */
    void start(int node) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--name=" + name(node),
                "--network=" + NETWORK,
                "--network-alias=" + host(node),
                "--network-alias=jofka-" + node + ".jofka-nodes",
                "--network-alias=jofka-ready",
                "--read-only",
                "--cap-drop=ALL",
                "--memory=1g",
                "--user=" + pod().at("/securityContext/runAsUser") + ":" + pod().at("/securityContext/runAsGroup")));
        variables(node).forEach((name, value) -> arguments.add("--env=" + name + "=" + value));
        pod().at("/containers/0/volumeMounts").forEach(mount -> arguments.add(mount(node, mount)));
        arguments.add(Podman.NODE);
        if (Podman.run("podman", new byte[0], "volume", "exists", name(node)).exit() != 0) {
            podman("volume", "create", "--label=" + Podman.LABEL, name(node));
        }
        Podman.start(arguments.toArray(String[]::new));
    }

    private String mount(int node, JsonNode mount) {
        String path = mount.path("mountPath").asText();
        return pod().path("volumes")
                .valueStream()
                .filter(volume -> volume.path("name").equals(mount.path("name")))
                .map(volume -> volume.has("emptyDir")
                        ? "--tmpfs=" + path
                        : "--volume="
                                + folder.resolve(volume.at("/secret/secretName")
                                        .asText(volume.at("/configMap/name").asText()))
                                + ":" + path + ":ro")
                .findAny()
                .orElse("--volume=" + name(node) + ":" + path);
    }

    private Map<String, String> variables(int node) throws IOException {
        Map<String, String> fields = Map.of(
                "metadata.name",
                "jofka-" + node,
                "metadata.namespace",
                NAMESPACE,
                "metadata.labels['apps.kubernetes.io/pod-index']",
                Integer.toString(node),
                "spec.nodeName",
                "machine-" + node);
        Map<String, String> variables = new LinkedHashMap<>();
        for (JsonNode variable : pod().at("/containers/0/env")) {
            String name = variable.path("name").asText();
            JsonNode source = variable.path("valueFrom");
            if (source.isMissingNode()) {
                variables.put(
                        name,
                        Pattern.compile("\\$\\((\\w+)\\)")
                                .matcher(variable.path("value").asText())
                                .replaceAll(reference -> Objects.requireNonNull(variables.get(reference.group(1)))));
            } else if (source.has("fieldRef")) {
                variables.put(
                        name,
                        fields.getOrDefault(source.at("/fieldRef/fieldPath").asText(), ""));
            } else {
                Path file = folder.resolve(source.findPath("name").asText())
                        .resolve(source.findPath("key").asText());
                if (Files.exists(file)) {
                    variables.put(name, Files.readString(file));
                }
            }
        }
        return variables;
    }
}
