package io.jofka.tests.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The server of another queue on loopback, used only for comparisons. {@code tests/bench/queues} installs the programs. */
public final class QueueServer implements AutoCloseable {
    private final Path folder = Folders.temporary("peer");
    private final int port = Ports.free();
    private final List<ServerProcess> processes = new ArrayList<>();

    private QueueServer() {}

    /** @param system bullmq, for a Redis that flushes every write; rabbitmq; or nats */
    public static QueueServer start(String system) {
        QueueServer server = new QueueServer();
        String port = Integer.toString(server.port);
        String data = server.folder.toString();
        switch (system) {
            case "bullmq" ->
                server.launch(
                        "Ready to accept",
                        Map.of(),
                        "redis-server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        port,
                        "--dir",
                        data,
                        "--save",
                        "",
                        "--appendonly",
                        "yes",
                        "--appendfsync",
                        "always");
            case "nats" ->
                server.launch(
                        "Server is ready", Map.of(), "nats-server", "-a", "127.0.0.1", "-p", port, "-js", "-sd", data);
            case "rabbitmq" -> server.launchRabbit();
            default -> throw new IllegalArgumentException(system);
        }
        return server;
    }

    /** With its own port mapper, which Erlang would otherwise start as a daemon and leave behind. */
    private void launchRabbit() {
        String mapper = Integer.toString(Ports.free());
        launch("epmd running", Map.of(), "epmd", "-d", "-address", "127.0.0.1", "-port", mapper);
        launch(
                "Server startup complete",
                Map.ofEntries(
                        Map.entry("HOME", folder.toString()),
                        Map.entry("ERL_EPMD_PORT", mapper),
                        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                        Map.entry("RABBITMQ_NODENAME", "bench@localhost"),
                        Map.entry("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"),
                        Map.entry("RABBITMQ_NODE_PORT", Integer.toString(port)),
                        Map.entry("RABBITMQ_DIST_PORT", Integer.toString(Ports.free())),
                        Map.entry("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
                        Map.entry("RABBITMQ_MNESIA_BASE", folder.toString()),
                        Map.entry("RABBITMQ_LOGS", "-"),
                        // the script then replaces itself with the server
                        Map.entry("RUNNING_UNDER_SYSTEMD", "true")),
                "rabbitmq-server");
    }

    private void launch(String ready, Map<String, String> environment, String... command) {
        processes.add(ServerProcess.start(command[0], List.of(command), environment, line -> line.contains(ready)));
        processes.getLast().awaitReady(Duration.ofMinutes(2));
    }

    public int port() {
        return port;
    }

    public long pid() {
        return processes.getLast().pid();
    }

    @Override
    public void close() {
        processes.reversed().forEach(ServerProcess::kill);
        Folders.delete(folder);
    }
}
