package io.jofka.node.boot.launcher;

import static io.jofka.node.commandline.SettingArguments.DESCRIPTION;
import static io.jofka.node.commandline.SettingArguments.LABEL;

import io.jofka.api.TextFiles;
import io.jofka.node.commandline.CommandLines;
import io.jofka.node.commandline.SettingArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** Runs the commands of the launcher's script for clusters and for {@code --secure}. Exit codes: 0, or 1 with a message. */
@Command(scope = ScopeType.INHERIT, exitCodeOnInvalidInput = 1, sortOptions = false, sortSynopsis = false)
public final class Launcher {
    private static final String ID = "The id of a node.";

    private final Script script;
    private final String defaultDirectory;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            scope = ScopeType.INHERIT,
            description = "Where the cluster is stored. JOFKA_CLUSTER changes the default.")
    private @Nullable String directory;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Shows this help.")
    boolean help;

    Launcher(Script script, String defaultDirectory) {
        this.script = script;
        this.defaultDirectory = defaultDirectory;
    }

    /** @param args the script's file and its name, the default folder of the cluster, a command and its arguments */
    public static void main(String[] args) {
        Launcher launcher = new Launcher(new Script(Path.of(args[0]), args[1]), args[2]);
        System.exit(launcher.commandLine().execute(Arrays.copyOfRange(args, 3, args.length)));
    }

    CommandLine commandLine() {
        return CommandLines.of(this)
                .setCommandName(script.name())
                .setExecutionExceptionHandler((failure, command, _) -> {
                    command.getErr()
                            .println("jofka: "
                                    + switch (failure) {
                                        case LauncherFailure _, TypeConversionException _ -> failure.getMessage();
                                        case IOException file -> TextFiles.describe(file);
                                        default -> throw failure;
                                    });
                    return 1;
                });
    }

    private LocalCluster cluster() {
        if ("".equals(directory)) {
            throw new LauncherFailure("--dir needs a folder");
        }
        return new LocalCluster(
                Path.of(directory == null ? defaultDirectory : directory)
                        .toAbsolutePath()
                        .normalize(),
                script);
    }

    private ClusterCommands existing() throws IOException {
        return ClusterCommands.of(cluster());
    }

    @Command(description = "Creates a cluster on this machine, or starts those of its nodes that are down.")
    void up(
            @Mixin ClusterOptions options,
            @Parameters(paramLabel = LABEL, description = DESCRIPTION) @Nullable List<String> settings)
            throws IOException {
        new ClusterStart(cluster(), options).run(SettingArguments.byKey(settings));
    }

    @Command(description = "Shows the nodes of the cluster.")
    void status() throws IOException {
        existing().cluster().printStatus();
    }

    @Command(description = "Starts a node that is down.")
    void start(
            @Parameters(index = "0", paramLabel = "NODE", description = ID) int node,
            @Parameters(index = "1..*", paramLabel = LABEL, description = DESCRIPTION) @Nullable List<String> settings)
            throws IOException {
        existing().start(node, SettingArguments.byKey(settings), false);
    }

    @Command(description = "Stops a node gracefully, and starts it again.")
    void restart(
            @Parameters(index = "0", paramLabel = "NODE", description = ID) int node,
            @Parameters(index = "1..*", paramLabel = LABEL, description = DESCRIPTION) @Nullable List<String> settings)
            throws IOException {
        existing().start(node, SettingArguments.byKey(settings), true);
    }

    @Command(description = "Stops one node, or all, gracefully.")
    void stop(@Parameters(arity = "0..1", paramLabel = "NODE", description = ID) @Nullable Integer node)
            throws IOException {
        existing().stop(node, false);
    }

    @Command(description = "Stops all nodes gracefully.")
    void down(@Option(names = "--wipe", description = "Also deletes the cluster with its data.") boolean wipes)
            throws IOException {
        existing().stop(null, wipes);
    }

    @Command(description = "Kills a node immediately, as kill -9 does.")
    void kill(@Parameters(paramLabel = "NODE", description = ID) int node) throws IOException {
        existing().signal(node, "KILL");
    }

    @Command(description = "Suspends the process of a node.")
    void pause(@Parameters(paramLabel = "NODE", description = ID) int node) throws IOException {
        existing().signal(node, "STOP");
    }

    @Command(description = "Resumes the process of a node.")
    void resume(@Parameters(paramLabel = "NODE", description = ID) int node) throws IOException {
        existing().signal(node, "CONT");
    }

    /** {@link io.jofka.node.boot.RecoverCommand} has the help. */
    @Command(customSynopsis = "jofka raft recover NODE [--accept-loss] [--dir=FOLDER]")
    int recover(@Parameters(paramLabel = "NODE") int node, @Option(names = "--accept-loss") boolean acceptsLoss)
            throws IOException {
        return existing().recover(node, acceptsLoss, directory != null);
    }

    @Command(name = "secure-node")
    void secureNode() throws IOException {
        print(SecurityDirectory.secureSingleNode(script));
    }

    @Command(name = "secure-options")
    void secureOptions() throws IOException {
        print(SecurityDirectory.settingsOfSingleNode(script));
    }

    private static void print(Map<String, String> settings) {
        settings.forEach((key, value) -> System.out.println("-D" + key + "=" + value));
    }
}
