package io.jofka.node.boot;

import static com.google.common.base.Preconditions.checkArgument;

import io.jofka.api.TextFiles;
import io.jofka.node.commandline.CommandLines;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code jofka certs}: creates certificates for the nodes and users of a cluster. Exit codes: 0, 1 if it failed, 2 for its usage. */
@Command(
        name = "jofka certs",
        sortOptions = false,
        sortSynopsis = false,
        description = {
            "Creates a certificate authority in FOLDER, and for each node a folder for its setting jofka.tls.dir.",
            "What exists is kept, unless it lacks a name. Certificates are valid for a year.",
            "A folder that has had an authority never gets a new one: it needs its files ca.p12 and ca.password."
        })
public final class CertificateCommand implements Callable<Integer> {
    private static final Pattern NODE = Pattern.compile("(\\d{1,9})(?:=([A-Za-z0-9.:*_-]+(?:,[A-Za-z0-9.:*_-]+)*))?");
    private static final Pattern CLUSTER = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]{0,63}");

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Parameters(index = "0", paramLabel = "FOLDER", description = "The folder of the certificate authority.")
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Parameters(
            index = "1..*",
            paramLabel = "NODE[=NAME,...]",
            description = "The id of a node, with the host names and addresses at which clients reach it:"
                    + " 1=kafka-1.example.com,10.0.0.5. localhost, 127.0.0.1 and ::1 are always added.")
    List<String> nodeArguments = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "Creates USER.pem with a key and a certificate, with which a client logs in.")
    List<String> users = new ArrayList<>();

    @Option(
            names = "--admin",
            description = "Creates the first user, admin: admin.password with a new password, and users, the file for"
                    + " jofka.security.bootstrap-file.")
    boolean admin;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description = "jofka.cluster.id of the nodes (default: that of the folder, or jofka).")
    @Nullable
    String cluster;

    @Option(
            names = "--renew",
            description =
                    "Replaces the certificates of these nodes and users. Running nodes use the new ones within 10 seconds.")
    boolean renews;

    @Option(
            names = "--replace-ca",
            description = "Replaces the certificate authority without a pause, in three steps: call it three times,"
                    + " and do what it prints after each.")
    boolean replacesAuthority;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    private CertificateCommand() {}

    public static void main(String[] args) {
        System.exit(CommandLines.of(new CertificateCommand()).execute(args));
    }

    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return CommandLines.of(new CertificateCommand())
                .setOut(new PrintWriter(out, true, out.charset()))
                .setErr(new PrintWriter(err, true, err.charset()))
                .execute(arguments.toArray(String[]::new));
    }

    @Override
    public Integer call() {
        try {
            validate();
            create(nodes(), command.commandLine().getOut());
            return 0;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        } catch (IOException | GeneralSecurityException | StartFailure e) {
            command.commandLine()
                    .getErr()
                    .println("jofka: the certificates cannot be created: "
                            + (e instanceof IOException file ? TextFiles.describe(file) : e.getMessage()));
            return 1;
        }
    }

    private void validate() throws IOException {
        checkArgument(
                !directory.toString().isEmpty()
                        && (!nodeArguments.isEmpty() || !users.isEmpty() || admin || replacesAuthority),
                "a folder and at least one node or user are required");
        checkArgument(
                cluster == null || CLUSTER.matcher(cluster).matches(),
                "--cluster needs an id of letters, digits, dots, dashes and underscores");
        checkArgument(
                users.stream().allMatch(USER.asMatchPredicate()),
                "--user needs a name of letters, digits, dots, dashes, underscores and @");
        checkArgument(!renews || !replacesAuthority, "use only one of --renew and --replace-ca");
        checkArgument(
                !(renews || replacesAuthority) || CertificateDirectory.hasAuthority(directory),
                "%s has no certificate authority (ca.p12); a new one would not be trusted",
                directory);
        checkArgument(
                !replacesAuthority || users.isEmpty(),
                "--user cannot be combined with --replace-ca; renew users after step 2");
    }

    private Map<Integer, List<String>> nodes() {
        Map<Integer, List<String>> nodes = new LinkedHashMap<>();
        for (String argument : nodeArguments) {
            Matcher node = NODE.matcher(argument);
            checkArgument(node.matches(), "'%s' is not of the form NODE or NODE=NAME,...", argument);
            String names = node.group(2);
            nodes.computeIfAbsent(Integer.valueOf(node.group(1)), _ -> new ArrayList<>())
                    .addAll(names == null ? List.of() : List.of(names.split(",", -1)));
        }
        return nodes;
    }

    private void create(Map<Integer, List<String>> nodes, PrintWriter out)
            throws IOException, GeneralSecurityException {
        CertificateDirectory certificates =
                new CertificateDirectory(directory, cluster == null ? "" : cluster, Instant.now());
        out.println(directory.resolve("ca.crt") + "  for clients: curl --cacert, JOFKA_CACERT");
        if (admin) {
            boolean added = AdminUserFiles.create(directory);
            out.println(directory.resolve(AdminUserFiles.PASSWORD) + "  password of the user " + AdminUserFiles.NAME
                    + (added ? "" : " (kept)"));
        }
        if (replacesAuthority) {
            // a node that was left out would be refused by the others
            CertificateDirectory.nodes(directory).forEach(node -> nodes.putIfAbsent(node, List.of()));
            out.println(
                    switch (certificates.replaceAuthority(nodes)) {
                        case BOTH_TRUSTED ->
                            "Step 1 of 3: nodes and clients get to know a new certificate authority. Give ca.crt to all"
                                    + " clients and restart those that read it only once. Then repeat the command.";
                        case NEW_IN_USE ->
                            "Step 2 of 3: the nodes have certificates of the new authority. Renew those of users"
                                    + " (--user USER --renew). Then repeat the command.";
                        case OLD_REMOVED -> "Step 3 of 3: the old authority is not accepted any more.";
                    });
            return;
        }
        for (Map.Entry<Integer, List<String>> node : nodes.entrySet()) {
            boolean added = certificates.addNode(node.getKey(), node.getValue(), renews);
            out.println(directory.resolve("node-" + node.getKey()) + "  jofka.tls.dir of node " + node.getKey()
                    + (added ? "" : " (kept)"));
        }
        for (String user : users) {
            boolean added = certificates.addUser(user, renews);
            out.println(directory.resolve(user + ".pem") + "  key and certificate of user " + user
                    + (added ? "" : " (kept)"));
        }
    }
}
