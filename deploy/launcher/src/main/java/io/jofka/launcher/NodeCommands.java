package io.jofka.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that run a class of the node's jar. Each returns its shell code. */
record NodeCommands(Installation installation) {
    static final String MAIN_CLASS = "io.jofka.node.boot.Main";

    private static final String HEAP_IN_CLUSTER = "512m";
    private static final String SECURE = "--secure";

    /** {@code up} without the options of a cluster. */
    String up(List<String> arguments) throws IOException {
        List<String> settings = settings(arguments);
        Optional<Path> cache = prepareStart();
        if (arguments.contains(SECURE)) {
            settings.addAll(secureSettings("secure-node", settings));
        }
        return node(new JvmOptions(installation).ofNode(JvmOptions.DEFAULT_HEAP, cache), settings, MAIN_CLASS);
    }

    /** Each node of a cluster is started this way, and gets a line of input once its pid has been noted. */
    String runNode(Path settingsFile) throws IOException {
        List<String> settings = new ArrayList<>(Files.readAllLines(settingsFile));
        settings.removeAll(List.of(""));
        return "read -r _\n" + node(optionsInCluster(), settings, "io.jofka.node.boot.launcher.DetachedNode")
                + " </dev/null";
    }

    String printOptions() throws IOException {
        return ShellCode.print(optionsInCluster());
    }

    String checkConfig(List<String> arguments) throws IOException {
        List<String> settings = settings(arguments);
        prepare();
        if (arguments.contains(SECURE)) {
            settings.addAll(secureSettings("secure-options", settings));
        }
        return ShellCode.exec(tool("boot.ConfigCheckCommand", settings, List.of()));
    }

    String createCertificates(List<String> arguments) throws IOException {
        new CheckoutBuild(installation).updateNode();
        return ShellCode.exec(tool("boot.CertificateCommand", List.of(), arguments));
    }

    /** Its Kafka client may need a plug-in to log in. */
    String importKafka(List<String> arguments) throws IOException {
        new CheckoutBuild(installation).updateNode();
        return ShellCode.exec(
                tool(installation.nodeClassPath(), "kafka.migration.ImportCommand", List.of(), arguments));
    }

    /** A command for a cluster that starts nodes. */
    String start(String command, List<String> arguments) throws IOException {
        var _ = prepareStart();
        return ShellCode.exec(clusterTool(command, List.of(), arguments));
    }

    /** Another command for a cluster. It works even if the sources of a checkout do not compile now. */
    String control(String command, List<String> arguments) throws IOException {
        if (!installation.nodeJar().toFile().isFile()) {
            new CheckoutBuild(installation).updateNode();
        }
        return ShellCode.exec(clusterTool(command, List.of(), arguments));
    }

    /** {@code raft recover}, with the settings of a node or its id in a cluster. */
    String recover(List<String> arguments) throws IOException {
        if (!Commands.asksForHelp(arguments) && arguments.stream().anyMatch(word -> word.matches("[0-9][^=]*"))) {
            new CheckoutBuild(installation).updateNode();
            return ShellCode.exec(clusterTool("recover", List.of(), arguments));
        }
        List<String> options = settings(List.of());
        options.addAll(
                List.of(JvmOptions.UNSAFE_ACCESS, "-Dlauncher.recover=" + installation.launcher() + " raft recover"));
        prepare();
        return ShellCode.exec(tool("boot.RecoverCommand", options, arguments));
    }

    /** The system properties of a single node: those of {@code JOFKA_OPTS}, and its arguments. */
    private List<String> settings(List<String> arguments) {
        List<String> settings =
                JvmOptions.startingWith(installation.environment().words("JOFKA_OPTS"), "-D");
        for (String argument : arguments) {
            if (argument.indexOf('=') > 0 && !argument.startsWith("-")) {
                settings.add("-D" + argument);
            } else if (!argument.equals(SECURE)) {
                System.err.println(Usage.of(installation));
                throw new CommandFailure("'" + argument + "' is not of the form key=value");
            }
        }
        return settings;
    }

    private List<String> secureSettings(String command, List<String> settings) throws IOException {
        ProgramOutput printed = ProgramOutput.of(Environment.command(clusterTool(command, settings, List.of()))
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        if (!printed.succeeded()) {
            // it has printed the reason
            System.exit(1);
        }
        return JvmOptions.startingWith(printed.text().lines().toList(), "-D");
    }

    private void prepare() throws IOException {
        Environment environment = installation.environment();
        // mistakes are named before a build, and before a node is stopped for a restart
        var _ = HeapSize.parse(environment.get("JOFKA_HEAP", JvmOptions.DEFAULT_HEAP));
        var _ = installation.nodeClassPath();
        new CheckoutBuild(installation).updateNode();
        // people expect the variables of other launchers to count
        for (String name : List.of("KAFKA_HEAP_OPTS", "KAFKA_OPTS", "JAVA_OPTS")) {
            if (!environment.get(name).isEmpty()) {
                System.err.println("note: " + name + " has no effect; use JOFKA_HEAP and JOFKA_OPTS");
            }
        }
    }

    /** Returns the startup cache. A start never creates it: that takes longer than the cache saves in several starts. */
    private Optional<Path> prepareStart() throws IOException {
        prepare();
        StartupCache cache = StartupCache.ofNode(installation);
        Optional<Path> found = cache.find();
        if (found.isEmpty() && cache.isEnabled() && !new CheckoutBuild(installation).isFrozen()) {
            System.err.println("note: nodes start faster after you have run '" + installation.launcher()
                    + (installation.isCheckout() ? " build'" : " cache' once"));
        }
        return found;
    }

    private List<String> optionsInCluster() throws IOException {
        return new JvmOptions(installation)
                .ofNode(HEAP_IN_CLUSTER, StartupCache.ofNode(installation).find());
    }

    private String node(List<String> options, List<String> settings, String mainClass) {
        List<String> command = new ArrayList<>(List.of(Installation.java()));
        command.addAll(options);
        command.addAll(installation.environment().words("JOFKA_OPTS"));
        command.addAll(settings);
        command.addAll(List.of("-cp", installation.nodeClassPath(), mainClass));
        return ShellCode.exec(command);
    }

    private List<String> clusterTool(String command, List<String> options, List<String> arguments) {
        List<String> all = new ArrayList<>(
                List.of(installation.script().toString(), installation.launcher(), installation.cluster(), command));
        all.addAll(arguments);
        return tool("boot.launcher.Launcher", options, all);
    }

    /** @param name of a class below {@code io.jofka.node} */
    private List<String> tool(String name, List<String> options, List<String> arguments) {
        return tool(installation.nodeJar().toString(), name, options, arguments);
    }

    private List<String> tool(String classPath, String name, List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(Installation.java()));
        command.addAll(new JvmOptions(installation).smallCollector());
        command.add(JvmOptions.QUICK_COMPILER);
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, "io.jofka.node." + name));
        command.addAll(arguments);
        return command;
    }
}
