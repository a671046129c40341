package io.jofka.tests.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Renders the Helm chart without a cluster. */
public final class Chart {
    static final Path FOLDER = Folders.root().resolve("deploy/helm/jofka");

    /** Values with an id, without which the chart needs a cluster. */
    static final Path ID = Folders.root().resolve("tests/src/test/resources/cluster-id.yaml");

    static final Duration DEADLINE = Duration.ofMinutes(2);

    static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES, YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .build();

    private Chart() {}

    /** Runs a program, or skips the test if it is not installed. */
    static Commands.Result run(String program, Collection<String> arguments) {
        assumeTrue(
                Commands.find(program).isPresent(),
                program + " is not installed: the files for Kubernetes are not checked");
        return Commands.run(
                DEADLINE, Stream.concat(Stream.of(program), arguments.stream()).toList());
    }

    /** @param options of {@code helm template}, for the release {@code jofka}; they may replace its id */
    static Commands.Result template(Collection<String> options) {
        return run(
                "helm",
                Stream.concat(Stream.of("template", "jofka", FOLDER.toString(), "--values=" + ID), options.stream())
                        .toList());
    }

    /** The objects for these options of {@code helm template}, by keys such as {@code StatefulSet/jofka}. */
    public static Map<String, JsonNode> render(Collection<String> options) {
        return objects(template(options).orFail());
    }

    static Map<String, JsonNode> objects(String documents) {
        try {
            List<JsonNode> all = YAML.readerFor(JsonNode.class)
                    .<JsonNode>readValues(documents)
                    .readAll();
            Map<String, JsonNode> objects = new TreeMap<>();
            all.stream()
                    .filter(JsonNode::isObject)
                    .forEach(one -> objects.put(
                            one.path("kind").asText() + "/"
                                    + one.at("/metadata/name").asText(),
                            one));
            return objects;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
