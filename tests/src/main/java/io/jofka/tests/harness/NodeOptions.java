package io.jofka.tests.harness;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Options for starting a node.
 *
 * @param name used in the name of the log file
 * @param data data folder
 * @param restPort port of the REST listener
 * @param kafkaPort port of the Kafka listener
 * @param heapMiB maximum heap size
 * @param jvm more JVM options
 * @param properties more settings, passed as {@code -Dkey=value}
 * @param environment variables to add to those of this process
 * @param startWithin deadline for the ready line
 * @param quick whether the node starts with {@link StartCache}
 */
public record NodeOptions(
        String name,
        Path data,
        int restPort,
        int kafkaPort,
        int heapMiB,
        List<String> jvm,
        Map<String, String> properties,
        Map<String, String> environment,
        Duration startWithin,
        boolean quick) {
    private static final int USUAL_HEAP_MIB = 256;

    public NodeOptions {
        jvm = List.copyOf(jvm);
        properties = Map.copyOf(properties);
        environment = Map.copyOf(environment);
    }

    /** Options with a new data folder, free ports, and a heap of 256 MiB. */
    public static NodeOptions fresh(String name) {
        return new NodeOptions(
                name,
                Folders.temporary(name),
                Ports.free(),
                Ports.free(),
                USUAL_HEAP_MIB,
                List.of(),
                Map.of(),
                Map.of(),
                Duration.ofMinutes(3),
                true);
    }

    /** Starts the node without {@link StartCache}, for measurements. */
    public NodeOptions withAllCompilers() {
        return new NodeOptions(
                name, data, restPort, kafkaPort, heapMiB, jvm, properties, environment, startWithin, false);
    }

    public NodeOptions withData(Path other) {
        return new NodeOptions(
                name, other, restPort, kafkaPort, heapMiB, jvm, properties, environment, startWithin, quick);
    }

    public NodeOptions withHeap(int otherMiB) {
        return new NodeOptions(
                name, data, restPort, kafkaPort, otherMiB, jvm, properties, environment, startWithin, quick);
    }

    public NodeOptions withJvm(String... arguments) {
        List<String> all = new ArrayList<>(jvm);
        all.addAll(List.of(arguments));
        return new NodeOptions(
                name, data, restPort, kafkaPort, heapMiB, all, properties, environment, startWithin, quick);
    }

    public NodeOptions withProperty(String key, String value) {
        Map<String, String> all = new LinkedHashMap<>(properties);
        all.put(key, value);
        return new NodeOptions(name, data, restPort, kafkaPort, heapMiB, jvm, all, environment, startWithin, quick);
    }

    public NodeOptions withEnvironment(Map<String, String> variables) {
        return new NodeOptions(
                name, data, restPort, kafkaPort, heapMiB, jvm, properties, variables, startWithin, quick);
    }

    /**
     * Lets the nodes of a cluster wait longer for each other, so that a busy machine does not change leaders. A killed node is
     * still noticed at once, since its port refuses connections.
     */
    public NodeOptions withLongSessions() {
        return withProperty("jofka.controller.session", "8s").withProperty("jofka.controller.fetch", "4s");
    }

    /** Whether an option applies only to a JVM of its own. */
    boolean needsProcess() {
        return heapMiB != USUAL_HEAP_MIB || !jvm.isEmpty() || !environment.isEmpty() || !quick;
    }

    /** All settings that these options name. */
    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("jofka.data-dir", data.toString());
        settings.put("server.port", Integer.toString(restPort));
        settings.put("jofka.kafka.port", Integer.toString(kafkaPort));
        settings.putAll(properties);
        return settings;
    }

    /** Defaults that earlier builds do not know: replicas stay where a test finds them, unless it sets the mode. */
    Map<String, String> testDefaults() {
        return properties.containsKey("server.cluster.peers") ? Map.of("jofka.balance.mode", "propose") : Map.of();
    }

    /** In the mode {@code observe}, a node serves clients without TLS on the same port. */
    URI restForClients(URI announced) {
        return "observe".equals(properties.get("jofka.security.mode"))
                ? URI.create(announced.toString().replace("https:", "http:"))
                : announced;
    }

    public NodeOptions within(Duration deadline) {
        return new NodeOptions(name, data, restPort, kafkaPort, heapMiB, jvm, properties, environment, deadline, quick);
    }
}
