package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code jofka certs}: creates certificates for the nodes and users of a cluster. Exit codes: 0, 1 if it failed, 2 for its usage. */
public final class CertificateCommand {
    private static final Pattern NODE = Pattern.compile("(\\d{1,9})(?:=([A-Za-z0-9.:*_-]+(?:,[A-Za-z0-9.:*_-]+)*))?");
    private static final Pattern CLUSTER = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]{0,63}");
    private static final String USAGE = """
        usage: jofka certs FOLDER [NODE[=NAME,...]]... [--user USER]...
                           [--admin] [--cluster ID] [--renew | --replace-ca]

        Creates a certificate authority in FOLDER, and for each node a folder for its setting jofka.tls.dir.
        What exists is kept, unless it lacks a name. Certificates are valid for a year.
        A folder that has had an authority never gets a new one: it needs its files ca.p12 and ca.password.

          NODE          id of a node, with the host names and addresses at which clients reach it:
                        1=kafka-1.example.com,10.0.0.5 (localhost, 127.0.0.1 and ::1 are always added)
          --user USER   creates USER.pem with a key and a certificate, with which a client logs in
          --admin       creates the first user, admin: admin.password with a new password, and users, the file for
                        jofka.security.bootstrap-file
          --cluster ID  jofka.cluster.id of the nodes (default: that of the folder, or jofka)
          --renew       replaces the certificates of these nodes and users; running nodes use the new ones within 10 seconds
          --replace-ca  replaces the certificate authority without a pause, in three steps: call it three times and do what it prints after each
        """;

    private CertificateCommand() {}

    /** The parsed command line. */
    private record Options(
            Path directory,
            Map<Integer, List<String>> nodes,
            List<String> users,
            boolean admin,
            String cluster,
            Change change) {}

    private enum Change {
        ADD,
        RENEW,
        REPLACE_AUTHORITY
    }

    public static void main(String[] args) {
        System.exit(run(List.of(args), System.out, System.err));
    }

    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(USAGE);
            return 0;
        }
        try {
            create(read(arguments), out);
            return 0;
        } catch (IllegalArgumentException e) {
            err.println("jofka: " + e.getMessage());
            err.print(USAGE);
            return 2;
        } catch (IOException | GeneralSecurityException | StartFailure e) {
            err.println("jofka: the certificates cannot be created: "
                    + (e instanceof IOException file ? TextFiles.describe(file) : e.getMessage()));
            return 1;
        }
    }

    private static Options read(List<String> arguments) {
        Deque<String> left = new ArrayDeque<>(arguments);
        String directory = "";
        String cluster = "";
        boolean admin = false;
        Change change = Change.ADD;
        List<String> users = new ArrayList<>();
        Map<Integer, List<String>> nodes = new LinkedHashMap<>();
        while (!left.isEmpty()) {
            String next = left.removeFirst();
            if (next.equals("--renew") || next.equals("--replace-ca")) {
                change = change(change, next);
            } else if (next.equals("--admin")) {
                admin = true;
            } else if (next.equals("--cluster")) {
                cluster = left.isEmpty() ? "" : left.removeFirst();
                if (!CLUSTER.matcher(cluster).matches()) {
                    throw new IllegalArgumentException(
                            "--cluster needs an id of letters, digits, dots, dashes and underscores");
                }
            } else if (next.equals("--user")) {
                users.add(left.isEmpty() ? "" : left.removeFirst());
                if (!USER.matcher(users.getLast()).matches()) {
                    throw new IllegalArgumentException(
                            "--user needs a name of letters, digits, dots, dashes, underscores and @");
                }
            } else if (next.startsWith("-")) {
                throw new IllegalArgumentException("unknown option " + next);
            } else if (directory.isEmpty()) {
                directory = next;
            } else {
                Matcher node = NODE.matcher(next);
                if (!node.matches()) {
                    throw new IllegalArgumentException("'" + next + "' is not of the form NODE or NODE=NAME,...");
                }
                String names = node.group(2);
                nodes.computeIfAbsent(Integer.valueOf(node.group(1)), _ -> new ArrayList<>())
                        .addAll(names == null ? List.of() : List.of(names.split(",", -1)));
            }
        }
        if (directory.isEmpty()
                || (nodes.isEmpty() && users.isEmpty() && !admin && change != Change.REPLACE_AUTHORITY)) {
            throw new IllegalArgumentException("a folder and at least one node or user are required");
        }
        return new Options(Path.of(directory), nodes, users, admin, cluster, change);
    }

    private static Change change(Change before, String option) {
        if (before != Change.ADD) {
            throw new IllegalArgumentException("use only one of --renew and --replace-ca");
        }
        return option.equals("--renew") ? Change.RENEW : Change.REPLACE_AUTHORITY;
    }

    private static void create(Options options, PrintStream out) throws IOException, GeneralSecurityException {
        if (options.change() != Change.ADD && !CertificateDirectory.hasAuthority(options.directory())) {
            throw new IllegalArgumentException(
                    options.directory() + " has no certificate authority (ca.p12); a new one would not be trusted");
        }
        if (options.change() == Change.REPLACE_AUTHORITY && !options.users().isEmpty()) {
            throw new IllegalArgumentException("--user cannot be combined with --replace-ca; renew users after step 2");
        }
        CertificateDirectory certificates =
                new CertificateDirectory(options.directory(), options.cluster(), Instant.now());
        out.println(options.directory().resolve("ca.crt") + "  for clients: curl --cacert, JOFKA_CACERT");
        if (options.admin()) {
            boolean added = AdminUserFiles.create(options.directory());
            out.println(options.directory().resolve(AdminUserFiles.PASSWORD) + "  password of the user "
                    + AdminUserFiles.NAME + (added ? "" : " (kept)"));
        }
        if (options.change() == Change.REPLACE_AUTHORITY) {
            // a node that was left out would be refused by the others
            CertificateDirectory.nodes(options.directory())
                    .forEach(node -> options.nodes().putIfAbsent(node, List.of()));
            out.println(
                    switch (certificates.replaceAuthority(options.nodes())) {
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
        boolean renew = options.change() == Change.RENEW;
        for (Map.Entry<Integer, List<String>> node : options.nodes().entrySet()) {
            boolean added = certificates.addNode(node.getKey(), node.getValue(), renew);
            out.println(options.directory().resolve("node-" + node.getKey()) + "  jofka.tls.dir of node "
                    + node.getKey() + (added ? "" : " (kept)"));
        }
        for (String user : options.users()) {
            boolean added = certificates.addUser(user, renew);
            out.println(options.directory().resolve(user + ".pem") + "  key and certificate of user " + user
                    + (added ? "" : " (kept)"));
        }
    }
}
