package io.jofka.node.boot.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.boot.CertificateCommand;
import io.jofka.node.boot.CertificateDirectory;
import io.jofka.node.boot.ConfigCheckCommand;
import io.jofka.node.boot.RequiredSecurity;
import io.jofka.node.boot.ShellText;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code up --secure} makes: certificates, the first user and settings for clients.
 *
 * @param host to which clients connect, as in a URL
 */
record SecurityDirectory(Path directory, String host, Script script) {
    /** The prefix of a setting that any other source overrides. */
    static final String DEFAULT = "launcher.default.";

    private static final String PEER_TLS = "jofka.peer.tls";

    private static final Path OF_SINGLE_NODE = Path.of("security").toAbsolutePath();
    private static final List<String> FILES = List.of(
            "ca.crt",
            "ca.p12",
            "next-ca.p12",
            "ca.password",
            "admin.password",
            "users",
            "mode",
            "protect-typed-topics",
            "profile",
            "client.properties",
            "kcat.conf");

    /** Prepares the folder for the node that has the same settings as this process, and returns its further settings. */
    static Map<String, String> secureSingleNode(Script script) throws IOException {
        System.setProperty(DEFAULT + "jofka.security.mode", "enforce");
        Settings settings = ConfigCheckCommand.settingsOrExit();
        int id = settings.integer("server.node-id");
        int restPort = settings.integer("server.port");
        int kafkaPort = settings.integer("jofka.kafka.port");
        String address = settings.text("server.address");
        boolean isLocal =
                Set.of("0.0.0.0", "::", "[::]", "127.0.0.1", "localhost").contains(address);
        SecurityDirectory security = new SecurityDirectory(
                OF_SINGLE_NODE, isLocal ? "localhost" : address.contains(":") ? "[" + address + "]" : address, script);
        List<String> certificates = new ArrayList<>(List.of(id + (isLocal ? "" : "=" + address)));
        String cluster = settings.text("jofka.cluster.id");
        boolean encryptsPeers = !cluster.isEmpty()
                && !(settings.isSet(PEER_TLS) && settings.text(PEER_TLS).equals("false"));
        if (encryptsPeers) {
            certificates.addAll(List.of("--cluster", cluster));
        }
        if (settings.text("jofka.tls.dir").isEmpty()) {
            security.requireCertificate(settings, id, encryptsPeers);
        }
        security.create(certificates, restPort, kafkaPort);
        security.printConnections(restPort, kafkaPort);
        security.noteOverrides(settings, id);
        return security.settings(id, !cluster.isEmpty());
    }

    /** Fails if the node would get a certificate that its clients or the other nodes do not trust, or none at all. */
    private void requireCertificate(Settings settings, int id, boolean encryptsPeers) throws IOException {
        if (CertificateDirectory.hasKey(directory) || Files.isDirectory(ofNode(id))) {
            return;
        }
        if (CertificateDirectory.hasAuthority(directory)) {
            throw new LauncherFailure(directory + " has no certificate for node " + id + ", only for "
                    + CertificateDirectory.nodes(directory) + ". Set server.node-id, or copy node-" + id
                    + " from the folder that has ca.p12");
        }
        if (RequiredSecurity.onDisk(settings).requiresTls()) {
            throw new LauncherFailure("the node has had a certificate, but " + directory
                    + " is missing. Put it back. If it is lost, create an" + " authority with " + script.name()
                    + " certs security " + id + ", and give its ca.crt to all clients");
        }
        boolean hasOtherControllers =
                !settings.text("server.cluster.peers").strip().matches("|" + id + "@[^,]*");
        if (encryptsPeers && hasOtherControllers) {
            throw new LauncherFailure("all nodes need certificates of one authority, but " + directory
                    + " is missing. Create it once with " + script.name()
                    + " certs, and copy it to each machine (docs/operate/controllers.md)");
        }
    }

    /** Like {@link #secureSingleNode}, but creates nothing. */
    static Map<String, String> settingsOfSingleNode(Script script) throws IOException {
        if (!Files.isDirectory(OF_SINGLE_NODE)) {
            throw new LauncherFailure("--secure needs the folder security; create it with " + script.name()
                    + " certs security 1 --admin");
        }
        Settings settings = ConfigCheckCommand.settingsOrExit();
        return new SecurityDirectory(OF_SINGLE_NODE, "localhost", script)
                .settings(
                        settings.integer("server.node-id"),
                        !settings.text("jofka.cluster.id").isEmpty());
    }

    private void noteOverrides(Settings settings, int id) throws IOException {
        String keys = settings.text("jofka.tls.dir");
        String users = settings.text("jofka.security.bootstrap-file");
        String superUsers = settings.text("jofka.security.super-users");
        if (!keys.isEmpty() && !(Files.exists(Path.of(keys)) && Files.isSameFile(Path.of(keys), ofNode(id)))) {
            System.err.println("note: jofka.tls.dir=" + keys + " is set; clients need its authority instead of "
                    + shown("ca.crt"));
        }
        if (!users.isEmpty()
                && !LauncherFiles.read(Path.of(users)).equals(LauncherFiles.read(directory.resolve("users")))) {
            System.err.println("note: the first users come from " + users + ", not from " + shown("users"));
        }
        if (!superUsers.isEmpty() && !superUsers.matches(".*User:admin(?![\\w.@-]).*")) {
            System.err.println("note: admin is not among the super users " + superUsers);
        }
    }

    private Path ofNode(int id) {
        return directory.resolve("node-" + id);
    }

    /** @param certificates arguments of {@code jofka certs}, which creates only what is missing */
    void create(List<String> certificates, int restPort, int kafkaPort) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(directory.toString(), "--admin"));
        // without the key, the nodes start with the certificates that they have
        if (CertificateDirectory.hasKey(directory) || !CertificateDirectory.hasAuthority(directory)) {
            arguments.addAll(certificates);
        }
        if (CertificateCommand.run(
                        arguments, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8), System.err)
                != 0) {
            throw new LauncherFailure("--secure has failed, for the reason above");
        }
        if (!Files.exists(directory.resolve("mode"))) {
            System.err.println(
                    "note: " + directory.resolve("mode")
                            + " is missing, so by default ACLs are off and every user may do everything; write enforce into it to turn them on");
        }
        String password = LauncherFiles.read(directory.resolve("admin.password"))
                .lines()
                .findFirst()
                .orElse("");
        LauncherFiles.write(
                directory.resolve("client.properties"), """
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="%s";
                ssl.truststore.type=PEM
                ssl.truststore.location=%s/ca.crt
                """.formatted(password, escapeProperty(directory.toString())));
        LauncherFiles.write(directory.resolve("kcat.conf"), """
                metadata.broker.list=%s:%s
                security.protocol=sasl_ssl
                ssl.ca.location=%s/ca.crt
                sasl.mechanisms=SCRAM-SHA-512
                sasl.username=admin
                sasl.password=%s
                """.formatted(host, kafkaPort, directory, password));
        Files.writeString(
                directory.resolve("profile"),
                "server=https://" + host + ":" + restPort + "\nca=ca.crt\nuser=admin\npassword-file=admin.password\n");
    }

    Map<String, String> settings(int node, boolean hasPeers) throws IOException {
        Path mode = directory.resolve("mode");
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(DEFAULT + "jofka.tls.dir", ofNode(node).toString());
        if (hasPeers) {
            settings.put(DEFAULT + PEER_TLS, "true");
        }
        // folders without the file are from before ACLs existed: their users may do everything
        settings.put(
                DEFAULT + "jofka.security.mode",
                Files.exists(mode) ? LauncherFiles.read(mode).strip() : "authenticated");
        settings.put(DEFAULT + "jofka.security.super-users", "User:admin");
        settings.put(
                DEFAULT + "jofka.security.bootstrap-file",
                directory.resolve("users").toString());
        if (Files.exists(directory.resolve("protect-typed-topics"))) {
            settings.put(DEFAULT + "jofka.registry.protect-typed-topics", "true");
        }
        return settings;
    }

    List<Path> ownFiles(List<LocalNode> nodes) {
        return Stream.concat(
                        nodes.stream()
                                .flatMap(node ->
                                        Stream.of("tls.p12", "tls.password").map(ofNode(node.id())::resolve)),
                        FILES.stream().map(directory::resolve))
                .toList();
    }

    void delete(List<LocalNode> nodes) throws IOException {
        // only --secure makes this file; without it, the certificates are the user's
        if (Files.exists(directory.resolve("kcat.conf"))) {
            for (Path file : ownFiles(nodes)) {
                Files.deleteIfExists(file);
            }
        }
        for (LocalNode node : nodes) {
            var _ = LauncherFiles.deleteIfEmpty(ofNode(node.id()));
        }
        var _ = LauncherFiles.deleteIfEmpty(directory);
    }

    /** The path of a file for a shell command, relative if it is below the current folder. */
    private String shown(String file) {
        Path current = Path.of("").toAbsolutePath();
        return ShellText.quote(
                (directory.startsWith(current) ? current.relativize(directory) : directory).resolve(file));
    }

    void printConnections(int restPort, int kafkaPort) {
        System.err.printf(
                """
                Clients log in as admin; the password is in %1$s.
                  REST     curl --cacert %2$s -u "admin:$(cat %1$s)" https://%3$s/api/v1/topics
                  Console  https://%3$s/console  (import %2$s into the browser, or accept its warning)
                  kcat     kcat -F %4$s -L
                  Kafka    kafka-topics.sh --bootstrap-server %5$s --command-config %6$s --list
                  CLI      export JOFKA_PROFILE=%7$s
                           %8$s topic list
                """,
                shown("admin.password"),
                shown("ca.crt"),
                host + ":" + restPort,
                shown("kcat.conf"),
                host + ":" + kafkaPort,
                shown("client.properties"),
                shown("profile"),
                script.name());
    }

    /** Kafka's tools read properties as ISO 8859-1. */
    private static String escapeProperty(String text) {
        return text.chars()
                .mapToObj(c -> c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
