package io.jofka.node.boot.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node of a local cluster. Its folder has the files {@code settings}, {@code variables}, {@code pid}, {@code node.log} and {@code data}. */
record LocalNode(int id, Path directory, Script script) {
    private static final int STOP_TIMEOUT_S = 45;
    private static final int LOG_TAIL_BYTES = 4 << 20;

    /** The JVM options in the file {@code settings}, one a line. */
    List<String> options() throws IOException {
        return LauncherFiles.read(directory.resolve("settings"))
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** The stored options, in which these settings replace those of the same keys. */
    List<String> optionsWith(Map<String, String> settings) throws IOException {
        List<String> options = new ArrayList<>(options());
        settings.forEach((key, value) -> {
            options.removeIf(option -> option.startsWith("-D" + key + "="));
            options.add("-D" + key + "=" + value);
        });
        return options;
    }

    void change(Map<String, String> settings) throws IOException {
        LauncherFiles.write(directory.resolve("settings"), String.join("\n", optionsWith(settings)) + "\n");
    }

    /** Empty if the setting is not stored. */
    String setting(String key) throws IOException {
        String value = "";
        for (String option : options()) {
            if (option.startsWith("-D" + key + "=")
                    || (value.isEmpty() && option.startsWith("-D" + SecurityDirectory.DEFAULT + key + "="))) {
                value = option.substring(option.indexOf('=') + 1);
            }
        }
        return value;
    }

    int port(String key) throws IOException {
        String port = setting(key);
        if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new LauncherFailure(key + " of node " + id + " is not a port; see " + directory.resolve("settings"));
        }
        return Integer.parseInt(port);
    }

    URI rest() throws IOException {
        // a settings file may have turned on TLS
        boolean hasTls = isSet("jofka.tls.dir")
                || (isSet("jofka.config") && lastReadyLine().startsWith("ready rest=https"));
        return URI.create((hasTls ? "https" : "http") + "://127.0.0.1:" + port("server.port"));
    }

    boolean isSet(String key) throws IOException {
        return !setting(key).isEmpty()
                || !System.getenv().getOrDefault(NodeVariables.nameOf(key), "").isEmpty();
    }

    Path log() {
        return directory.resolve("node.log");
    }

    private String lastReadyLine() throws IOException {
        if (!Files.exists(log())) {
            return "";
        }
        try (Stream<String> lines = Files.lines(log(), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("ready rest=")).reduce("", (_, last) -> last);
        }
    }

    List<String> recentLog() throws IOException {
        if (!Files.exists(log())) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(Math.max(0, Files.size(log()) - LOG_TAIL_BYTES));
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    /** The pid file also has the start time, so that a reused pid is never signalled. */
    Optional<RunningProcess> process() throws IOException {
        Matcher noted = Pattern.compile("([0-9]{1,18}) (\\S+)")
                .matcher(LauncherFiles.read(directory.resolve("pid")).strip());
        return noted.matches()
                ? RunningProcess.find(Long.parseLong(noted.group(1)))
                        .filter(found -> found.startTime().equals(noted.group(2)))
                : Optional.empty();
    }

    boolean isRunning() throws IOException {
        return process().isPresent();
    }

    /** Nodes run in their own folders, so the settings file gets an absolute path. */
    static Map<String, String> withAbsoluteFile(Map<String, String> settings) {
        Map<String, String> changed = new LinkedHashMap<>(settings);
        changed.computeIfPresent("jofka.config", (_, file) -> absolute(file));
        return changed;
    }

    private static String absolute(String file) {
        return file.isEmpty() ? file : Path.of(file).toAbsolutePath().toString();
    }

    /** A command in the folder of the node, with its environment. */
    ProcessBuilder command(List<String> words) {
        ProcessBuilder command = new ProcessBuilder(words).directory(directory.toFile());
        for (String name : List.of("JOFKA_CONFIG", "JOFKA_CACHE_DIR", "JOFKA_PLUGIN_DIR")) {
            command.environment().computeIfPresent(name, (_, file) -> absolute(file));
        }
        return command;
    }

    /** The node ignores the signals of the terminal, since it takes a moment to leave it as a {@link DetachedNode}. */
    void start() throws IOException {
        new NodeVariables(this, System.getenv()).remember();
        Process process = command(List.of(
                        "sh",
                        "-c",
                        "trap '' HUP INT; exec sh \"$0\" run-node settings",
                        script.file().toString()))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .redirectErrorStream(true)
                .start();
        // the node starts only after this line of input, so that no later command can miss it if the launcher is killed
        // now
        try (OutputStream input = process.getOutputStream()) {
            RunningProcess started = RunningProcess.find(process.pid()).orElseThrow(() -> LocalCluster.exited(this));
            LauncherFiles.write(directory.resolve("pid"), started.pid() + " " + started.startTime() + "\n");
            input.write('\n');
        }
    }

    void signal(String name) throws IOException {
        long pid = process()
                .orElseThrow(() -> new LauncherFailure("node " + id + " does not run"))
                .pid();
        if (!send(name, pid)) {
            throw new LauncherFailure("node " + id + " (pid " + pid + ") cannot be signalled");
        }
    }

    private static boolean send(String signal, long pid) throws IOException {
        return Script.run(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid))
                .succeeded();
    }

    /** Asks the node to stop, if it runs. */
    void terminate() throws IOException {
        Optional<RunningProcess> running = process();
        if (running.isPresent() && send("CONT", running.get().pid())) {
            var _ = send("TERM", running.get().pid());
        }
    }

    void awaitExit() throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_TIMEOUT_S);
        for (Optional<RunningProcess> running = process(); running.isPresent(); running = process()) {
            if (System.nanoTime() - deadline > 0) {
                throw new LauncherFailure(
                        "node " + id + " (pid " + running.get().pid() + ") does not stop; kill it with " + script.name()
                                + " kill " + id + ", which loses no acknowledged records");
            }
            Script.pause();
        }
    }
}
