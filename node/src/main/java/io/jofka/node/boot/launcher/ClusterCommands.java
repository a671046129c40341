package io.jofka.node.boot.launcher;

import io.jofka.node.boot.ConfigCheckCommand;
import io.jofka.node.boot.RecoverCommand;
import io.jofka.node.boot.ShellText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands for a cluster that exists: status, start, restart, stop, kill, pause, resume, down and raft recover. */
record ClusterCommands(LocalCluster cluster) {
    static ClusterCommands of(LocalCluster cluster) throws IOException {
        if (!cluster.exists()) {
            throw new LauncherFailure("there is no cluster in " + cluster.directory() + "; create one with "
                    + cluster.script().name() + " up --nodes 3");
        }
        return new ClusterCommands(cluster);
    }

    /**
     * Runs {@link RecoverCommand} with the settings of a node, and returns its exit code.
     *
     * @param namesDirectory whether the commands that it suggests need {@code --dir}
     */
    int recover(int id, boolean acceptsLoss, boolean namesDirectory) throws IOException {
        LocalNode node = node(id);
        new NodeVariables(node, System.getenv()).requireSame(Map.of());
        String script = cluster.script().name();
        String dir = namesDirectory ? " --dir " + ShellText.quote(cluster.directory()) : "";
        List<String> words = java(
                RecoverCommand.class,
                Stream.concat(
                                node.options().stream(),
                                Stream.of(
                                        "--sun-misc-unsafe-memory-access=allow",
                                        "-D" + RecoverCommand.TYPED + "=" + script + " raft recover " + node.id() + dir,
                                        "-D" + RecoverCommand.START + "=" + script + " up " + sizeOptions() + dir))
                        .toList());
        if (acceptsLoss) {
            words.add("--accept-loss");
        }
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            return node.command(words).inheritIO().start().onExit().join().exitValue();
        }
    }

    /** The options with which {@code up} has created the cluster. */
    private String sizeOptions() throws IOException {
        List<LocalNode> nodes = cluster.nodes();
        long controllers = nodes.stream()
                .filter(node -> node.id() >= ClusterStart.FIRST_CONTROLLER_ID)
                .count();
        return controllers == 0
                ? "--nodes " + nodes.size()
                : "--controllers " + controllers + " --brokers " + (nodes.size() - controllers);
    }

    /** The words that run a class of this jar; its arguments can be added. */
    private static List<String> java(Class<?> main, List<String> options) {
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        words.addAll(options);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        return words;
    }

    void signal(int id, String signal) throws IOException {
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            node(id).signal(signal);
        }
    }

    /** @param id null for all nodes */
    void stop(@Nullable Integer id, boolean wipes) throws IOException {
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            stop(id == null ? cluster.running() : List.of(node(id)));
            if (wipes) {
                cluster.delete();
            }
        }
    }

    private LocalNode node(int id) throws IOException {
        List<LocalNode> nodes = cluster.nodes();
        return nodes.stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow(() ->
                        new LauncherFailure("there is no node " + id + "; the nodes are: " + LocalCluster.ids(nodes)));
    }

    /** Signals all nodes first: the last one would have no node to hand its leadership over to. */
    private static void stop(List<LocalNode> nodes) throws IOException {
        for (LocalNode node : nodes) {
            if (!node.isRunning()) {
                System.err.println("node " + node.id() + " does not run");
            }
            node.terminate();
        }
        for (LocalNode node : nodes) {
            node.awaitExit();
        }
    }

    void start(int id, Map<String, String> given, boolean restarts) throws IOException {
        LocalNode node = node(id);
        Map<String, String> settings = LocalNode.withAbsoluteFile(given);
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            Optional<RunningProcess> process = node.process();
            if (process.isPresent() && !restarts) {
                throw new LauncherFailure("node " + node.id() + " is already running (pid "
                        + process.get().pid() + ")");
            }
            new NodeVariables(node, System.getenv()).requireSame(settings);
            if (process.isPresent() || !settings.isEmpty()) {
                requireValid(node, settings);
                node.change(settings);
            }
            if (restarts) {
                stop(List.of(node));
            }
            node.start();
        }
        // without the lock, so that another launcher can start the controllers that this node waits for
        if (!cluster.awaitReady(node)) {
            throw LocalCluster.exited(node);
        }
        cluster.printWarnings();
    }

    /** A mistake must neither stop a node that runs nor be stored. */
    private static void requireValid(LocalNode node, Map<String, String> settings) throws IOException {
        List<String> words = java(ConfigCheckCommand.class, node.optionsWith(settings));
        words.add("--quiet");
        Script.Result checked = Script.run(node.command(words));
        if (!checked.succeeded()) {
            throw new LauncherFailure(checked.output().replaceFirst("^jofka: ", ""));
        }
        for (String key : List.of("server.port", "jofka.kafka.port")) {
            String port = settings.getOrDefault(key, "");
            if (port.matches("[1-9][0-9]{0,4}")
                    && !port.equals(node.setting(key))
                    && ClusterStart.isTaken(Integer.parseInt(port))) {
                throw new LauncherFailure("port " + port + " is in use; choose another " + key);
            }
        }
    }
}
