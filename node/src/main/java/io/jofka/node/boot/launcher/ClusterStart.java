package io.jofka.node.boot.launcher;

import io.jofka.node.boot.ShellText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code up --nodes N}: creates a cluster or changes its settings, and starts the nodes that are down. */
record ClusterStart(LocalCluster cluster, ClusterOptions options) {
    static final int FIRST_CONTROLLER_ID = 101;

    private static final int PORT_STEP = 10;
    private static final int MAX_FIRST_PORT = 65_000;
    private static final int MAX_BROKERS = 50;
    private static final String PEERS = "server.cluster.peers";

    private enum Port {
        REST("--rest-port", "server.port", 8080),
        KAFKA("--kafka-port", "jofka.kafka.port", 9092),
        PEER("--peer-port", "jofka.peer.port", 9190);

        final String option;
        final String key;
        final int defaultPort;

        Port(String option, String key, int defaultPort) {
            this.option = option;
            this.key = key;
            this.defaultPort = defaultPort;
        }
    }

    void run(Map<String, String> given) throws IOException {
        validate();
        Map<String, String> settings = LocalNode.withAbsoluteFile(given);
        Path supervisor = cluster.directory().resolve("supervisor");
        if (options.lab) {
            settings.put("jofka.lab.enabled", "true");
            settings.put("jofka.lab.supervisor", supervisor.toString());
        }
        try (ClusterLock _ = new ClusterLock(cluster.directory())) {
            boolean isNew = !cluster.exists();
            if (isNew) {
                create(settings);
            } else {
                change(settings);
            }
            if (options.lab) {
                writeSupervisor(supervisor);
            }
            try {
                if (options.secure) {
                    secure();
                }
                requireFreePorts();
            } catch (LauncherFailure e) {
                if (isNew) {
                    cluster.delete();
                }
                throw e;
            }
            startNodes(isNew);
        }
        cluster.printWarnings();
        cluster.printStatus();
        if (options.secure) {
            cluster.security().printConnections(lowest(Port.REST), lowest(Port.KAFKA));
        }
    }

    private int voters() {
        return options.nodes + options.controllers;
    }

    private int size() {
        return voters() + options.brokers;
    }

    private void validate() {
        for (Port port : Port.values()) {
            int first = newPort(port, 0);
            require(
                    first > 0 && first <= MAX_FIRST_PORT,
                    port.option + " must be from 1 to " + MAX_FIRST_PORT + ", since each further node adds "
                            + PORT_STEP);
        }
        require(
                options.nodes >= 0 && options.controllers >= 0 && options.brokers >= 0,
                "a number of nodes cannot be negative");
        require(
                size() > 0,
                "these options are for a cluster: add --nodes N. A single node takes settings: "
                        + cluster.script().name() + " up server.port=8081 jofka.data-dir=FOLDER");
        require(
                options.nodes == 0 || size() == options.nodes,
                "--nodes cannot be combined with --controllers or --brokers");
        require(
                (options.controllers > 0) == (options.brokers > 0),
                "--controllers and --brokers must be given together");
        require(Set.of(1, 3, 5).contains(voters()), "a cluster has 1, 3 or 5 controllers, not " + voters());
        require(options.brokers <= MAX_BROKERS, "--brokers must be at most " + MAX_BROKERS);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new LauncherFailure(message);
        }
    }

    private void create(Map<String, String> given) throws IOException {
        boolean hasBothRoles = options.nodes > 0;
        List<LocalNode> nodes = IntStream.range(0, size())
                .map(i -> hasBothRoles ? i + 1 : i < voters() ? FIRST_CONTROLLER_ID + i : i - voters() + 1)
                .mapToObj(cluster::node)
                .toList();
        // down --wipe would delete files that were there before
        List<LocalNode> all =
                Stream.concat(cluster.nodes().stream(), nodes.stream()).toList();
        Stream.concat(cluster.ownFiles(all).stream(), cluster.security().ownFiles(all).stream())
                .forEach(file -> require(
                        !Files.exists(file),
                        file + " exists, but is not part of a cluster; choose another folder with --dir"));
        String id = LocalCluster.ID_PREFIX + HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
        LauncherFiles.write(cluster.directory().resolve("id"), id + "\n");
        String peers = IntStream.range(0, voters())
                .mapToObj(i -> nodes.get(i).id() + "@127.0.0.1:" + newPort(Port.PEER, i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < nodes.size(); i++) {
            LocalNode node = nodes.get(i);
            Map<String, String> settings = new LinkedHashMap<>();
            settings.put("server.node-id", Integer.toString(node.id()));
            settings.put("server.roles", hasBothRoles ? "both" : i < voters() ? "controller" : "broker");
            for (Port port : Port.values()) {
                settings.put(port.key, Integer.toString(newPort(port, i)));
            }
            settings.put(PEERS, peers);
            settings.put("jofka.cluster.id", id);
            settings.put("jofka.data-dir", node.directory().resolve("data").toString());
            settings.putAll(given);
            node.change(settings);
        }
    }

    private Optional<Integer> given(Port port) {
        return Optional.ofNullable(
                switch (port) {
                    case REST -> options.restPort;
                    case KAFKA -> options.kafkaPort;
                    case PEER -> options.peerPort;
                });
    }

    private int newPort(Port port, int index) {
        return given(port).orElse(port.defaultPort) + PORT_STEP * index;
    }

    private int lowest(Port port) throws IOException {
        int lowest = Integer.MAX_VALUE;
        for (LocalNode node : cluster.nodes()) {
            lowest = Math.min(lowest, node.port(port.key));
        }
        return lowest;
    }

    private void change(Map<String, String> settings) throws IOException {
        String script = cluster.script().name();
        int existing = cluster.nodes().size();
        require(
                existing == size(),
                "the cluster in " + cluster.directory() + " has " + existing + " nodes, not " + size()
                        + "; remove it with " + script + " down --wipe");
        for (LocalNode node : cluster.stopped()) {
            new NodeVariables(node, System.getenv()).requireSame(settings);
        }
        String running = LocalCluster.ids(cluster.running());
        for (Port port : Port.values()) {
            int shift = given(port).isPresent() ? newPort(port, 0) - lowest(port) : 0;
            if (shift != 0) {
                require(
                        running.isEmpty(),
                        "ports can be changed only while all nodes are down; still running: " + running
                                + " (stop them with " + script + " down)");
                move(port, shift);
            }
        }
        for (LocalNode node : cluster.nodes()) {
            node.change(settings);
        }
        if (!settings.isEmpty() && !running.isEmpty()) {
            System.err.println("note: these nodes keep their old settings until you restart them (" + script
                    + " restart NODE): " + running);
        }
    }

    private void move(Port port, int shift) throws IOException {
        for (LocalNode node : cluster.nodes()) {
            node.change(Map.of(port.key, Integer.toString(node.port(port.key) + shift)));
            if (port == Port.PEER) {
                node.change(Map.of(
                        PEERS,
                        Pattern.compile(":([0-9]{1,5})(?=,|$)")
                                .matcher(node.setting(PEERS))
                                .replaceAll(old -> ":" + (Integer.parseInt(old.group(1)) + shift))));
            }
        }
    }

    /** The failure lab runs this script to resume or restart a node, which no process can do to itself. */
    private void writeSupervisor(Path file) throws IOException {
        LauncherFiles.write(
                file, """
                #!/bin/sh
                # Written by the launcher; run by the nodes' failure lab as: supervisor resume|restart NODE
                JOFKA_AS_BUILT=1 exec %s "$@" --dir %s
                """.formatted(ShellText.quote(cluster.script().file()), ShellText.quote(cluster.directory())));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private void secure() throws IOException {
        for (LocalNode node : cluster.running()) {
            require(
                    Set.of("enforce", "authenticated").contains(node.setting("jofka.security.mode"))
                            && !node.setting("jofka.tls.dir").isEmpty(),
                    "node " + node.id() + " runs without TLS or logins; stop the cluster first ("
                            + cluster.script().name() + " down)");
        }
        List<String> certificates = new ArrayList<>(List.of("--cluster", cluster.id()));
        cluster.nodes().forEach(node -> certificates.add(Integer.toString(node.id())));
        cluster.security().create(certificates, lowest(Port.REST), lowest(Port.KAFKA));
        for (LocalNode node : cluster.nodes()) {
            node.change(cluster.security().settings(node.id(), true));
        }
    }

    private void requireFreePorts() throws IOException {
        StringJoiner taken = new StringJoiner(" ");
        for (LocalNode node : cluster.stopped()) {
            IntStream.of(
                            node.port(Port.REST.key),
                            node.port(Port.KAFKA.key),
                            node.port(Port.PEER.key),
                            node.port(Port.PEER.key) + 1)
                    .filter(ClusterStart::isTaken)
                    .forEach(port -> taken.add(port + " (node " + node.id() + ")"));
        }
        require(
                taken.length() == 0,
                "these ports are taken by other programs: " + taken
                        + ".\n       Choose others with --rest-port, --kafka-port and --peer-port, the first node's ports; each further node adds 10.");
    }

    static boolean isTaken(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
            return true;
        } catch (IOException e) {
            return !(e instanceof ConnectException);
        }
    }

    private void startNodes(boolean isNew) throws IOException {
        Path settingsFile = Path.of("jofka.yaml").toAbsolutePath();
        if (Files.exists(settingsFile) && !cluster.nodes().getFirst().isSet("jofka.config")) {
            System.err.println(
                    "note: nodes of a cluster do not read jofka.yaml in the current folder; to use it, add jofka.config="
                            + settingsFile);
        }
        for (LocalNode node : cluster.stopped()) {
            node.start();
        }
        for (LocalNode node : cluster.nodes()) {
            if (!cluster.awaitReady(node)) {
                throw isNew && deleteIfNoNodeIsReady()
                        ? new LauncherFailure("the cluster could not start, for the reason above, and was removed")
                        : LocalCluster.exited(node);
            }
        }
    }

    /** A new cluster with a misspelled setting is not kept. */
    private boolean deleteIfNoNodeIsReady() throws IOException {
        for (LocalNode node : cluster.nodes()) {
            if (LocalCluster.isReady(node)) {
                return false;
            }
        }
        for (LocalNode node : cluster.nodes()) {
            node.process()
                    .flatMap(running -> ProcessHandle.of(running.pid()))
                    .ifPresent(ProcessHandle::destroyForcibly);
            node.awaitExit();
        }
        cluster.delete();
        return true;
    }
}
