package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A worker of Kafka Connect. */
public final class ConnectWorker implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    /** What a worker answers while it starts and rebalances. */
    private static final Set<Integer> NOT_READY = Set.of(404, 409, 503);

    private final KafkaProgram program;
    private final URI rest;

    private ConnectWorker(KafkaProgram program, URI rest) {
        this.program = program;
        this.rest = rest;
    }

    /** Workers of the same group share connectors. The folder gets the settings. */
    public static ConnectWorker start(String group, String bootstrap, Path folder, String... more) throws IOException {
        URI rest = URI.create("http://127.0.0.1:" + Ports.free());
        List<String> settings = new ArrayList<>(List.of(
                "bootstrap.servers=" + bootstrap,
                "group.id=" + group,
                "key.converter=org.apache.kafka.connect.storage.StringConverter",
                "value.converter=org.apache.kafka.connect.storage.StringConverter",
                "offset.flush.interval.ms=500",
                // scanning all classes for plugins takes many seconds
                "plugin.discovery=service_load",
                "session.timeout.ms=6000",
                "heartbeat.interval.ms=500",
                "listeners=" + rest));
        for (String what : List.of("offset", "config", "status")) {
            settings.add(what + ".storage.topic=" + group + "-" + what);
            settings.add(what + ".storage.replication.factor=3");
        }
        settings.addAll(List.of(more));
        Path file = Files.write(folder.resolve(group + ".properties"), settings);
        String worker = "org.apache.kafka.connect.cli.ConnectDistributed";
        return new ConnectWorker(KafkaProgram.start(group, worker, file.toString()), rest);
    }

    /** Creates a connector with one task, as soon as the worker is ready. */
    public void connector(String name, Map<String, Object> config) {
        var spec = Rest.JSON.createObjectNode().put("name", name);
        var settings = spec.putObject("config").put("tasks.max", "1");
        config.forEach((key, value) -> settings.put(key, value.toString()));
        HttpRequest request = HttpRequest.newBuilder(rest.resolve("/connectors"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(spec.toString()))
                .build();
        String[] answer = {""};
        try (HttpClient client = HttpClient.newHttpClient()) {
            Await.until(DEADLINE, () -> "connector " + name + ": " + answer[0] + ", " + program, () -> {
                try {
                    var response = client.send(request, BodyHandlers.ofString());
                    answer[0] = response.body();
                    assertThat(answer[0], response.statusCode() == 201 || NOT_READY.contains(response.statusCode()));
                    return response.statusCode() == 201;
                } catch (ConnectException starting) {
                    return false;
                } catch (IOException | InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
        }
    }

    /** Sends SIGKILL. */
    public void kill() {
        program.kill();
    }

    @Override
    public String toString() {
        return program.toString();
    }

    @Override
    public void close() {
        program.close();
    }
}
