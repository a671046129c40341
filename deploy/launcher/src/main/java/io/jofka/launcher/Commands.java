package io.jofka.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses what runs for the arguments of the launcher.
 *
 * @param terminal the streams that are connected to a terminal
 */
record Commands(Installation installation, String terminal) {
    /** Does what has to come first, such as a build, and returns the shell code for the rest. */
    String run(List<String> arguments) throws IOException {
        if (arguments.isEmpty()) {
            return help();
        }
        String command = arguments.getFirst();
        List<String> rest = after(1, arguments);
        if (command.equals("--dir") && rest.size() > 1) {
            List<String> reordered = new ArrayList<>(arguments);
            reordered.addFirst(reordered.remove(2));
            return run(reordered);
        }
        NodeCommands node = new NodeCommands(installation);
        return switch (rest.isEmpty() ? command : command + " " + rest.getFirst()) {
            case "--version", "-V" -> version();
            case "import kafka" -> node.importKafka(after(2, arguments));
            case "config check" -> asksForHelp(rest) ? help() : node.checkConfig(after(2, arguments));
            case "raft recover" -> node.recover(after(2, arguments));
            default ->
                CliCommand.accepts(arguments)
                        ? new CliCommand(installation, terminal).run(arguments)
                        : run(command, rest);
        };
    }

    private String run(String command, List<String> arguments) throws IOException {
        if (!installation.isCheckout() && List.of("build", "test", "release").contains(command)) {
            throw new CommandFailure("'" + command + "' needs a clone of the source; this is a release");
        }
        NodeCommands node = new NodeCommands(installation);
        return switch (command) {
            case "certs" -> node.createCertificates(arguments);
            case "start", "restart" -> node.start(command, arguments);
            case "status", "stop", "kill", "pause", "resume", "down" -> node.control(command, arguments);
            case "test" -> new TestCommand(installation).run(arguments);
            default -> asksForHelp(arguments) ? help() : runWithoutHelp(command, arguments);
        };
    }

    private String runWithoutHelp(String command, List<String> arguments) throws IOException {
        NodeCommands node = new NodeCommands(installation);
        return switch (command) {
            case "up" -> isForCluster(arguments) ? node.start(command, arguments) : node.up(arguments);
            case "run-node" -> node.runNode(Path.of(arguments.getFirst()));
            case "options", "version", "cache" -> {
                requireNone(command, arguments);
                yield command.equals("options") ? node.printOptions() : command.equals("cache") ? cache() : version();
            }
            case "build" -> {
                new CheckoutBuild(installation).build(arguments);
                yield "";
            }
            case "install" -> install(arguments);
            case "release" -> release(arguments);
            case "help", "-h", "--help" -> help();
            default -> {
                System.err.println(Usage.of(installation));
                throw new CommandFailure("unknown command '" + command + "'");
            }
        };
    }

    private String help() {
        return ShellCode.print(List.of(Usage.of(installation)));
    }

    private String version() throws IOException {
        return ShellCode.quote(Installation.java()) + " -version\n"
                + ShellCode.print(List.of("Jofka " + installation.version()));
    }

    private String cache() throws IOException {
        CheckoutBuild build = new CheckoutBuild(installation);
        build.updateNode();
        Path ofNode = StartupCache.ofNode(installation).create();
        build.updateCli();
        var _ = StartupCache.ofCli(installation).create();
        return ShellCode.print(List.of(ofNode.toString()));
    }

    private String install(List<String> arguments) throws IOException {
        if (installation.isCheckout()) {
            new CheckoutBuild(installation).installLibraries(arguments);
        } else {
            new LibraryArchive(installation).install(arguments);
        }
        return "";
    }

    private String release(List<String> arguments) {
        new Maven(installation).require();
        List<String> command = new ArrayList<>(
                List.of(installation.home().resolve("deploy/release/build").toString()));
        command.addAll(arguments);
        return ShellCode.exec(command);
    }

    /** Scripts add the directory of their cluster to every command. */
    private static void requireNone(String command, List<String> arguments) {
        boolean isDirectory = (arguments.size() == 2 && arguments.getFirst().equals("--dir"))
                || (arguments.size() == 1 && arguments.getFirst().startsWith("--dir="));
        if (!arguments.isEmpty() && !isDirectory) {
            throw new CommandFailure(command + " takes no arguments");
        }
    }

    private static boolean isForCluster(List<String> arguments) {
        List<String> options = JvmOptions.startingWith(arguments, "--");
        options.removeAll(List.of("--secure"));
        return !options.isEmpty();
    }

    static boolean asksForHelp(List<String> arguments) {
        return arguments.contains("--help") || arguments.contains("-h");
    }

    private static List<String> after(int count, List<String> arguments) {
        return arguments.subList(count, arguments.size());
    }
}
