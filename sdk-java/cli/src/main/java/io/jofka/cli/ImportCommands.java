package io.jofka.cli;

import io.jofka.api.model.Finding;
import io.jofka.cli.registry.RegistryImport;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Profile;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "import",
        addMethodSubcommands = false,
        description = "Copy schemas from another registry. 'jofka import kafka' copies ACLs and quotas.")
final class ImportCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** How to reach the other registry. It shares no setting with the connection to Jofka. */
    static final class Source {
        @Option(names = "--from", required = true, paramLabel = "URL", description = "Address of the registry.")
        private String address = "";

        @Option(names = "--from-user", paramLabel = "USER", description = "User or API key for the registry.")
        private String user = "";

        @Option(
                names = "--from-password-file",
                paramLabel = "FILE",
                description = "File with the password or secret of that user.")
        private Optional<Path> password = Optional.empty();

        @Option(
                names = "--from-token-file",
                paramLabel = "FILE",
                description = "File with a bearer token, instead of a user.")
        private Optional<Path> token = Optional.empty();

        @Option(
                names = "--from-cacert",
                paramLabel = "FILE",
                description = "Certificate authorities of the registry, in PEM.")
        private Optional<Path> authorities = Optional.empty();

        @Option(
                names = "--from-certificate",
                paramLabel = "FILE",
                description = "Client certificate and its key, in PEM.")
        private Optional<Path> certificate = Optional.empty();

        ClientConfig config() {
            Usage.rejectIf(address.isBlank(), "--from needs the address of a registry");
            Usage.rejectIf(
                    user.isEmpty() != password.isEmpty(), "--from-user and --from-password-file need each other");
            Usage.rejectIf(token.isPresent() && !user.isEmpty(), "--from-token-file excludes --from-user");
            Usage.rejectIf(
                    address.startsWith("http://") && (authorities.isPresent() || certificate.isPresent()),
                    "--from-cacert and --from-certificate need an address with https");
            return new Profile(address, authorities, user, password, token, certificate).config();
        }
    }

    @Command(
            description =
                    "Copy the schemas of another registry with their ids, versions and settings. Repeat it to continue or to add what is new.")
    void registry(
            @Mixin Source source,
            @Option(
                            names = "--skip-unsupported",
                            description = "Copy the rest if Jofka cannot take everything, such as contexts.")
                    boolean skips,
            @Option(names = "--dry-run", description = "Check both sides, and change nothing.") boolean isDryRun) {
        RegistryImport copy = new RegistryImport();
        List<Finding> findings;
        Predicate<Finding> stops = one -> one.blocks() || (!skips && one.code().equals("schema-unsupported"));
        try (Nodes from = Main.nodes(source.config().timeout(main.timeout()));
                Nodes to = main.nodes();
                Progress progress = main.progress()) {
            read(copy, from, source.address, progress);
            progress.show("Checking the schemas");
            findings = copy.check(to);
            progress.clear();
            if (findings.stream().anyMatch(stops)) {
                findings.stream()
                        .filter(one -> one.blocks() || one.code().equals("schema-unsupported"))
                        .forEach(one -> main.warn(one.message()));
                throw new StoppedException(
                        ExitCode.REFUSED,
                        "Nothing was imported."
                                + (skips
                                        ? ""
                                        : " --skip-unsupported leaves out what Jofka cannot take, but not ids or versions that conflict."),
                        null);
            }
            if (!isDryRun) {
                run(copy, to, progress);
            }
        }
        findings.forEach(one -> main.warn(one.message()));
        int versions = copy.added().size();
        long subjects = copy.added().stream()
                .map(RegistryImport.Version::subject)
                .distinct()
                .count();
        if (main.out().json()) {
            main.out().json(Map.of("versions", versions));
        }
        main.out()
                .printMessage((isDryRun ? "Would import " : "Imported ") + versions + " schema version"
                        + (versions == 1 ? "" : "s") + " of " + subjects
                        + (subjects == 1 ? " subject." : " subjects."));
    }

    private static void read(RegistryImport copy, Nodes from, String address, Progress progress) {
        try {
            copy.read(from, subject -> progress.show("Reading " + subject));
        } catch (JofkaException e) {
            String why = Main.errorMessage(e).replace("A gateway between this client and the node", "It");
            throw new StoppedException(
                    e.isRetriable() ? ExitCode.UNREACHABLE : ExitCode.of(e),
                    "The registry at " + address + " cannot be read, so nothing was imported. " + why,
                    e);
        }
    }

    private static void run(RegistryImport copy, Nodes to, Progress progress) {
        try {
            copy.run(to, subject -> progress.show("Importing " + subject));
        } catch (IOException | JofkaException e) {
            String why = e instanceof JofkaException rejected ? Main.errorMessage(rejected) : e.getMessage();
            throw new StoppedException(
                    ExitCode.PARTLY, why + " Not everything is imported; repeat the command to continue.", e);
        }
    }
}
