package io.jofka.node.boot.launcher;

import io.jofka.node.boot.ConfigCheckCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The commands for a cluster that exists: status, start, restart, stop, kill, pause, resume and down. */
record ClusterCommands(LocalCluster cluster) {
    void run(String command, Arguments arguments) throws IOException {
        arguments.allow(command, command.equals("down") ? Set.of("--wipe") : Set.of());
        List<String> words = arguments.words();
        int maxWords = switch (command) {
            case "status", "down" -> 0;
            case "start", "restart" -> Integer.MAX_VALUE;
            default -> 1;
        };
        if (words.size() > maxWords) {
            throw new LauncherFailure(command + " has too many arguments: " + String.join(" ", words));
        }
        if (!cluster.exists()) {
            throw new LauncherFailure("there is no cluster in " + cluster.directory() + "; create one with "
                    + cluster.script().name() + " up --nodes 3");
        }
        switch (command) {
            case "status" -> cluster.printStatus();
            case "start", "restart" -> start(node(words), arguments.settings(1), command.equals("restart"));
            default -> {
                try (ClusterLock _ = new ClusterLock(cluster.directory())) {
                    signal(command, arguments);
                }
            }
        }
    }

    private void signal(String command, Arguments arguments) throws IOException {
        List<String> words = arguments.words();
        switch (command) {
            case "kill" -> node(words).signal("KILL");
            case "pause" -> node(words).signal("STOP");
            case "resume" -> node(words).signal("CONT");
            case "stop", "down" -> stop(words.isEmpty() ? cluster.running() : List.of(node(words)));
            default -> throw new LauncherFailure("unknown command '" + command + "'");
        }
        if (arguments.has("--wipe")) {
            cluster.delete();
        }
    }

    private LocalNode node(List<String> words) throws IOException {
        List<LocalNode> nodes = cluster.nodes();
        String id = words.isEmpty() ? "" : words.getFirst();
        String problem = id.isEmpty()
                ? "a node id is missing"
                : id.matches("[0-9]+") ? "there is no node " + id : "'" + id + "' is not a node id";
        return nodes.stream()
                .filter(node -> Integer.toString(node.id()).equals(id))
                .findFirst()
                .orElseThrow(() -> new LauncherFailure(problem + "; the nodes are: " + LocalCluster.ids(nodes)));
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

    private void start(LocalNode node, Map<String, String> settings, boolean restarts) throws IOException {
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            Optional<LocalNode.Running> process = node.process();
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
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        words.addAll(node.optionsWith(settings));
        words.addAll(
                List.of("-cp", System.getProperty("java.class.path"), ConfigCheckCommand.class.getName(), "--quiet"));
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
