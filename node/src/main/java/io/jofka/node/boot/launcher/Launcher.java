package io.jofka.node.boot.launcher;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the commands of the launcher's script for clusters and for {@code --secure}. Exit codes: 0, or 1 with a message. */
public final class Launcher {
    private Launcher() {}

    /** @param args the script's file and its name, the default folder of the cluster, a command and its arguments */
    public static void main(String[] args) {
        try {
            Script script = new Script(Path.of(args[0]), args[1]);
            Arguments arguments = Arguments.parse(List.of(args).subList(4, args.length));
            run(
                    script,
                    args[3],
                    arguments,
                    new LocalCluster(
                            Path.of(arguments.options().getOrDefault("--dir", args[2]))
                                    .toAbsolutePath()
                                    .normalize(),
                            script));
        } catch (LauncherFailure e) {
            fail(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            fail(TextFiles.describe(e));
        }
    }

    private static void fail(String message) {
        System.err.println("jofka: " + message);
        System.exit(1);
    }

    private static void run(Script script, String command, Arguments arguments, LocalCluster cluster)
            throws IOException {
        switch (command) {
            case "up" -> new ClusterStart(cluster, arguments).run();
            case "recover" -> System.exit(new ClusterCommands(cluster).recover(arguments));
            case "secure-node" -> print(SecurityDirectory.secureSingleNode(script));
            case "secure-options" -> print(SecurityDirectory.settingsOfSingleNode(script));
            default -> new ClusterCommands(cluster).run(command, arguments);
        }
    }

    private static void print(Map<String, String> settings) {
        settings.forEach((key, value) -> System.out.println("-D" + key + "=" + value));
    }
}
