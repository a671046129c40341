package io.jofka.tests.harness;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node of this project as a real process. Its log is in {@code tests/target/nodes}. {@link #close} kills it and
 * deletes its data folder. It never outlives this JVM.
 */
public final class NodeProcess implements Server, TestNode {
    private static final Pattern READY = Pattern.compile("\\bready rest=(\\S+) kafka=([^\\s/]+)");

    /** JVM options that every node needs. */
    static final List<String> JVM =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    private final NodeOptions options;
    private final ServerProcess server;
    private final URI rest;
    private final String kafka;
    private final Rest api;

    private NodeProcess(NodeOptions options, ServerProcess server, URI rest, String kafka) {
        this.options = options;
        this.server = server;
        this.rest = rest;
        this.kafka = kafka;
        this.api = new Rest(rest);
    }

    /** Starts a node with an empty data folder and waits for its ready line. */
    public static NodeProcess start(String name) {
        return start(NodeOptions.fresh(name));
    }

    /** Starts a node and waits for its ready line. */
    public static NodeProcess start(NodeOptions options) {
        return start(options, jar());
    }

    /** Starts a node of another build, whose libraries must be in the folder of the jar. */
    public static NodeProcess start(NodeOptions options, Path jar) {
        return ready(options, launch(options, jar));
    }

    /** Starts a node with the launcher of an unpacked distribution. */
    public static NodeProcess startByLauncher(NodeOptions options, Path launcher) {
        List<String> command = new ArrayList<>(List.of(launcher.toString(), "up"));
        command.addAll(settings(options));
        Map<String, String> environment = new HashMap<>(options.environment());
        environment.put("JOFKA_HEAP", options.heapMiB() + "m");
        environment.put("JOFKA_OPTS", String.join(" ", options.jvm()));
        return ready(options, ServerProcess.start(options.name(), command, environment, NodeProcess::isReady));
    }

    private static NodeProcess ready(NodeOptions options, ServerProcess server) {
        String line = server.awaitReady(options.startWithin());
        Matcher match = READY.matcher(line);
        if (!match.find()) {
            throw new IllegalStateException(line);
        }
        return new NodeProcess(options, server, options.restForClients(URI.create(match.group(1))), match.group(2));
    }

    /** Starts a node that cannot become ready, and returns without waiting for it. */
    public static NodeProcess startIncomplete(NodeOptions options) {
        return new NodeProcess(
                options,
                launch(options, jar()),
                URI.create("http://127.0.0.1:" + options.restPort()),
                "127.0.0.1:" + options.kafkaPort());
    }

    /** Starts a node that must fail to start, and returns its log. */
    public static String startRefused(NodeOptions options, Duration deadline) {
        return startRefused(options, jar(), deadline);
    }

    /** The same with another build. */
    public static String startRefused(NodeOptions options, Path jar, Duration deadline) {
        ServerProcess server = launch(options, jar);
        Await.until(deadline, () -> "the node exits; " + server.tail(), () -> !server.alive());
        return server.tail();
    }

    private static ServerProcess launch(NodeOptions options, Path jar) {
        // the test runner counts these lines
        System.out.println("Starting the node process " + options.name());
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + options.heapMiB() + "m");
        command.addAll(JVM);
        // the cache is that of the build under test
        if (options.quick() && jar.equals(jar())) {
            command.addAll(StartCache.options(jar));
        }
        if (jar.equals(jar())) {
            options.testDefaults().forEach((key, value) -> command.add("-D" + key + "=" + value));
        }
        command.addAll(options.jvm());
        settings(options).forEach(setting -> command.add("-D" + setting));
        command.add("-jar");
        command.add(jar.toString());
        return ServerProcess.start(options.name(), command, options.environment(), NodeProcess::isReady);
    }

    private static boolean isReady(String line) {
        return READY.matcher(line).find();
    }

    private static List<String> settings(NodeOptions options) {
        return options.settings().entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    /** JVM options that start the build under test quickly, for nodes that a launcher starts. */
    public static List<String> quickStart() {
        return StartCache.options(jar());
    }

    /** The build under test. */
    public static Path jar() {
        String given = System.getProperty("jofka.node.jar");
        Path jar = given == null ? Folders.root().resolve("node/target/jofka-node.jar") : Path.of(given);
        if (!Files.exists(jar)) {
            throw new AssertionError("no node at " + jar + ": build it first (mvn -DskipTests package)");
        }
        return jar.toAbsolutePath().normalize();
    }

    @Override
    public String name() {
        return options.name();
    }

    @Override
    public URI rest() {
        return rest;
    }

    @Override
    public Rest api() {
        return api;
    }

    @Override
    public String kafka() {
        return kafka;
    }

    @Override
    public long pid() {
        return server.pid();
    }

    @Override
    public NodeOptions options() {
        return options;
    }

    @Override
    public boolean alive() {
        return server.alive();
    }

    /** Time from the start of the process to its ready line. */
    public Duration readyAfter() {
        return server.readyAfter();
    }

    public ProcessFigures figures() {
        return ProcessFigures.of(pid());
    }

    @Override
    public Path logFile() {
        return server.log();
    }

    @Override
    public void kill() {
        server.kill();
    }

    /** Sends SIGTERM and returns the exit code. */
    public int terminate() {
        return server.terminate(Duration.ofSeconds(60));
    }

    @Override
    public void stop() {
        terminate();
    }

    /** Sends SIGSTOP, which suspends the process with its sockets open. */
    public void pause() {
        server.signal("STOP");
    }

    /** Sends SIGQUIT, which makes the JVM write its threads and their locks to the log. */
    public void dumpThreads() {
        server.signal("QUIT");
    }

    /** Sends SIGCONT. */
    public void resume() {
        server.signal("CONT");
    }

    @Override
    public NodeProcess again() {
        return start(options);
    }

    @Override
    public void close() {
        server.kill();
        Folders.delete(options.data());
    }
}
