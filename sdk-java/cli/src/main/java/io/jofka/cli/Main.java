package io.jofka.cli;

import io.jofka.api.TextFiles;
import io.jofka.api.VisibleText;
import io.jofka.api.fault.Problem;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Profile;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.SocketTransport;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The command line: options that all commands share, and how commands end. Use one instance per run. */
@Command(
        name = "jofka",
        description = "Use and manage a Jofka cluster.",
        synopsisSubcommandLabel = "COMMAND",
        sortOptions = false)
final class Main {
    static final Map<String, Supplier<Object>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.put("topic", TopicCommands::new);
        COMMANDS.put("produce", ProduceCommand::new);
        COMMANDS.put("consume", ConsumeCommand::new);
        COMMANDS.put("search", SearchCommand::new);
        COMMANDS.put("get", GetCommand::new);
        COMMANDS.put("schema", SchemaCommands::new);
        COMMANDS.put("group", GroupCommands::new);
        COMMANDS.put("queue", QueueCommands::new);
        COMMANDS.put("schedule", ScheduleCommands::new);
        COMMANDS.put("transaction", TransactionCommands::new);
        COMMANDS.put("streams", StreamsCommands::new);
        COMMANDS.put("node", NodeCommands::new);
        COMMANDS.put("raft", RaftCommands::new);
        COMMANDS.put("config", ConfigCommands::new);
        COMMANDS.put("user", UserCommands::new);
        COMMANDS.put("acl", AclCommands::new);
        COMMANDS.put("quota", QuotaCommands::new);
        COMMANDS.put("events", EventsCommand::new);
        COMMANDS.put("backup", BackupCommand::new);
        COMMANDS.put("restore", RestoreCommand::new);
        COMMANDS.put("tier", TierCommands::new);
        COMMANDS.put("link", LinkCommands::new);
        COMMANDS.put("import", ImportCommands::new);
        COMMANDS.put("perf", PerfCommands::new);
        COMMANDS.put("completion", CompletionCommand::new);
    }

    private final InputStream in;
    private final PrintStream printed;
    private final PrintStream err;
    private final Interruption interruption = new Interruption();
    private final Set<String> notes = new HashSet<>();
    private @Nullable JofkaClient client;

    @Option(
            names = {"-s", "--server"},
            scope = ScopeType.INHERIT,
            paramLabel = "ADDRESS",
            defaultValue = "${env:JOFKA_SERVER:-}",
            description = "REST address of a node, or several separated by commas; any available node is used. "
                    + "With a login or --cacert, an address without http:// uses https. "
                    + "Default: the environment variable JOFKA_SERVER, or http://localhost:8080.")
    private String server = "";

    @Option(
            names = "--cacert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:JOFKA_CACERT:-}",
            description = "Certificate authorities to trust, in PEM."
                    + " Default: the environment variable JOFKA_CACERT, or the authorities of the JVM.")
    private String authorities = "";

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "table|json",
            defaultValue = "table",
            description = "Output format; use json in scripts.")
    private Output.Format format = Output.Format.table;

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "SECONDS",
            defaultValue = "30",
            converter = Seconds.class,
            description = "How long to try to find an available node, also as 90s or 5m; default: 30.")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = {"-u", "--user"},
            scope = ScopeType.INHERIT,
            paramLabel = "USER",
            defaultValue = "${env:JOFKA_USER:-}",
            description = "User to log in as. Default: the environment variable JOFKA_USER.")
    private String user = "";

    @Option(
            names = "--password-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:JOFKA_PASSWORD_FILE}",
            description = "File with the password of the user. Default: the environment variables JOFKA_PASSWORD_FILE"
                    + " or JOFKA_PASSWORD, or a prompt.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--profile",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${env:JOFKA_PROFILE:-}",
            description = "File in ~/.jofka/profiles with the settings above that are not given; see docs/use/cli.md."
                    + " Default: the environment variable JOFKA_PROFILE.")
    private String profile = "";

    /** Used only by picocli. */
    @SuppressWarnings("UnusedVariable")
    @Option(
            names = {"-h", "--help"},
            scope = ScopeType.INHERIT,
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    private Suggestions suggestions = new Suggestions(CommandLine.Model.CommandSpec.create());

    Main(InputStream in, PrintStream out, PrintStream err) {
        this.in = in;
        this.printed = out;
        this.err = err;
    }

    public static void main(String[] arguments) {
        // System.out would flush after every line
        PrintStream out = new PrintStream(new StandardOutput(), false, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        Main main = new Main(System.in, out, err);
        int exit = main.interruption.runWithShutdownHook(() -> main.run(arguments));
        System.exit(exit);
    }

    /** Runs a command line and returns its exit code. */
    int run(String... arguments) {
        CommandLine line = commands(arguments);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setUsageHelpAutoWidth(true);
        // 'queue work' passes its arguments on to a program, for which @FILE may have a meaning of its own
        line.setExpandAtFiles(!List.of(arguments).containsAll(List.of("queue", "work")));
        line.setOut(new PrintWriter(printed, true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(err, true, StandardCharsets.UTF_8));
        line.setParameterExceptionHandler((failure, given) -> handleUsageError(failure));
        line.setExecutionExceptionHandler((failure, command, given) -> handleFailure(failure));
        line.setExecutionStrategy(this::execute);
        try {
            return line.execute(arguments);
        } finally {
            if (client != null) {
                client.close();
            }
            printed.flush();
        }
    }

    private int execute(ParseResult parsed) {
        suggestions = new Suggestions(parsed.asCommandLineList().getLast().getCommandSpec());
        try {
            for (String argument : parsed.expandedArgs()) {
                // the JVM replaces what it cannot decode
                Usage.rejectIf(
                        argument.contains("\ufffd"),
                        "argument '" + argument
                                + "' is not in the encoding of the locale; use UTF-8, with LC_ALL=C.UTF-8");
            }
            Usage.rejectRepeatedNames(parsed);
            boolean isLocal = parsed.hasSubcommand()
                    && parsed.subcommand().commandSpec().name().equals("completion");
            for (String option : List.of(
                    "--server", "--cacert", "--output", "--timeout", "--user", "--password-file", "--profile")) {
                Usage.rejectIf(isLocal && Usage.isGiven(parsed, option), "completion has no use for " + option);
            }
            Usage.rejectIf(
                    Usage.isGiven(parsed, "--password-file")
                            && user.isEmpty()
                            && (profile.isEmpty()
                                    || Profile.read(profile).user().isEmpty()),
                    "--password-file needs --user");
            Usage.rejectIf(
                    Usage.isGiven(parsed, "--cacert") && server.startsWith("http://") && !server.contains("https://"),
                    "--cacert needs an address with https");
        } catch (IllegalArgumentException e) {
            return error(e.getMessage(), ExitCode.USAGE);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Registers only the command that is called, since each one slows down the start; registers all if there is no such
     * command.
     */
    CommandLine commands(String... called) {
        CommandLine line = new CommandLine(this);
        String first = called.length > 0 ? called[0] : "";
        COMMANDS.forEach((name, command) -> {
            if (name.equals(first) || !COMMANDS.containsKey(first)) {
                line.addSubcommand(name, with(command.get(), called.length > 1 ? called[1] : ""));
            }
        });
        return line;
    }

    /** Registers only the subcommand that is called, or all if there is none with that name. */
    private static CommandLine with(Object group, String called) {
        CommandLine line = new CommandLine(group);
        List<Method> methods = CommandLine.getCommandMethods(group.getClass(), null);
        boolean known = methods.stream().anyMatch(method -> name(method).equals(called));
        methods.stream()
                .filter(method -> !known || name(method).equals(called))
                .forEach(method -> line.addSubcommand(name(method), new CommandLine(method)));
        return line;
    }

    /** Turns {@code removeMember} into {@code remove-member}. */
    private static String name(Method method) {
        return method.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private int handleUsageError(ParameterException failure) {
        String command = failure.getCommandLine().getCommandSpec().qualifiedName();
        return error(failure.getMessage() + ". Try '" + command + " --help'.", ExitCode.USAGE);
    }

    private int handleFailure(Exception failure) throws Exception {
        return switch (failure) {
            case Output.ClosedException gone -> ExitCode.CLOSED.number();
            case StoppedException stopped -> error(stopped.getMessage(), stopped.code());
            case UnknownOutcomeException silent
            when silent.isOfRead() ->
                error(errorMessage(silent) + " Is this the REST port, and not Kafka's?", ExitCode.UNREACHABLE);
            case JofkaException rejected -> {
                warn(rejected);
                yield ExitCode.of(rejected).number();
            }
            case InterruptedException stopped -> ExitCode.INTERRUPTED.number();
            case IllegalArgumentException wrong -> error(wrong.getMessage(), ExitCode.USAGE);
            case IOException file -> error(TextFiles.describe(file), ExitCode.INPUT);
            case UncheckedIOException file ->
                error(
                        file.getCause() == null ? file.getMessage() : TextFiles.describe(file.getCause()),
                        ExitCode.INPUT);
            default -> throw failure;
        };
    }

    /** A problem may list choices, each on an indented line. */
    void warn(JofkaException failure) {
        List<String> lines = errorMessage(failure).lines().toList();
        warn(lines.isEmpty() ? "" : lines.getFirst());
        lines.stream()
                .skip(1)
                .takeWhile(line -> failure instanceof ProblemException && line.startsWith("  "))
                .forEach(this::warn);
    }

    /** Describes a failure for the user. */
    String errorMessage(JofkaException failure) {
        return failure instanceof ProblemException rejected
                ? errorMessage(rejected.problem())
                : String.valueOf(failure.getMessage());
    }

    private String errorMessage(Problem problem) {
        String place = problem.errors().isEmpty()
                ? ""
                : " " + problem.errors().getFirst().detail();
        String[] lines = (problem.detail() + (problem.detail().contains(place.strip()) ? "" : place)).split("\n", 2);
        return lines[0] + suggestions.sentence(problem.suggestions()) + " (" + problem.code() + ")"
                + (lines.length > 1 ? "\n" + lines[1] : "");
    }

    Suggestions suggestions() {
        return suggestions;
    }

    private int error(@Nullable String message, ExitCode code) {
        warn(String.valueOf(message).lines().findFirst().orElse(""));
        return code.number();
    }

    JofkaClient client() {
        if (client == null) {
            client = new JofkaClient(config());
        }
        return client;
    }

    private ClientConfig config() {
        Connection connection = new Connection(server, authorities, user, Optional.ofNullable(passwordFile));
        // the launcher in the container of a node names the profile for that node
        String name = profile.isEmpty() && server.isEmpty() ? System.getProperty("jofka.default-profile", "") : profile;
        return connection
                .with(name.isEmpty() ? Profile.NONE : Profile.read(name))
                .timeout(timeout());
    }

    /** For requests that the client has no method for. The caller closes it. */
    Nodes nodes() {
        return nodes(config());
    }

    static Nodes nodes(ClientConfig config) {
        SocketTransport transport = new SocketTransport(
                config.connectTimeout(), config.tls().orElse(null), config.credentials()::authorization);
        return new Nodes(transport, config.nodes(), config.timeout());
    }

    /** How long to try to find an available node. */
    Duration timeout() {
        return timeout;
    }

    Admin admin() {
        return client().admin();
    }

    Output out() {
        return new Output(printed, format);
    }

    InputStream in() {
        return in;
    }

    /** For messages that are not part of the result. */
    PrintStream err() {
        return err;
    }

    Interruption interruption() {
        return interruption;
    }

    Progress progress() {
        return new Progress(err, Terminal.isStderrTerminal());
    }

    /** Prints a line to standard error. */
    void warn(String line) {
        err.println("jofka: " + VisibleText.of(line));
    }

    /** Tells the user what may not be as expected; the command goes on. Prints each note once. */
    void note(String line) {
        if (notes.add(line)) {
            progress().clear();
            err.println("note: " + VisibleText.of(line));
        }
    }
}
