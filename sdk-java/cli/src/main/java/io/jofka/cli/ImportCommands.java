package io.jofka.cli;

import io.jofka.api.RegistryReader;
import io.jofka.api.model.Finding;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Profile;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Reads another registry and sends it in parts to the node, which decides. Runs once. */
@Command(
        name = "import",
        addMethodSubcommands = false,
        description = "Copy schemas from another registry. 'jofka import kafka' copies ACLs and quotas.")
final class ImportCommands {
    private static final String UNSUPPORTED = "schema-unsupported";
    private static final int PART_ITEMS = 100;
    private static final int PART_BYTES = 1 << 20;

    /** Names a version. */
    public record Version(String subject, int version) {}

    /** The node's plan for one part. */
    public record Plan(List<String> changes, List<Version> versions, List<Finding> findings, boolean revive) {}

    private final Map<Version, Map<String, Object>> versions = new HashMap<>();
    private final List<Map<String, Object>> parts = new ArrayList<>();
    private final Set<Version> added = new LinkedHashSet<>();
    private final Set<Finding> findings = new LinkedHashSet<>();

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
        try (Nodes from = Main.nodes(source.config().timeout(main.timeout()));
                Nodes to = main.nodes();
                Progress progress = main.progress()) {
            try {
                read(from, progress);
            } catch (JofkaException e) {
                String message = "The registry at " + source.address + " cannot be read, so nothing was imported. ";
                throw new StoppedException(
                        e.isRetriable() ? ExitCode.UNREACHABLE : ExitCode.of(e), message + main.errorMessage(e), e);
            }
            progress.show("Checking the schemas");
            check(to);
            progress.clear();
            Predicate<Finding> isLeftOut = one -> one.blocks() || one.code().equals(UNSUPPORTED);
            if (findings.stream().anyMatch(skips ? Finding::blocks : isLeftOut)) {
                findings.stream().filter(isLeftOut).forEach(one -> main.warn(one.message()));
                String hint =
                        " --skip-unsupported leaves out what Jofka cannot take, but not ids or versions that conflict.";
                throw new StoppedException(ExitCode.REFUSED, "Nothing was imported." + (skips ? "" : hint), null);
            }
            if (!isDryRun) {
                run(to, progress);
            }
        }
        findings.forEach(one -> main.warn(one.message()));
        long subjects = added.stream().map(Version::subject).distinct().count();
        if (main.out().json()) {
            main.out().json(Map.of("versions", added.size()));
        }
        String what = added.size() + (added.size() == 1 ? " schema version" : " schema versions");
        String whose = " of " + subjects + (subjects == 1 ? " subject." : " subjects.");
        main.out().printMessage((isDryRun ? "Would import " : "Imported ") + what + whose);
    }

    /** Sends only GET requests. */
    private void read(Nodes from, Progress progress) {
        RegistryReader reader = new RegistryReader(path -> find(from, path), new LinkedHashSet<>());
        Set<String> subjects = reader.subjects();
        Map<String, Object> ids = reader.members("/schemas/max-id?deleted=true");
        boolean isJofka = ids.containsKey("maxId");
        // fails instead of leaving out subjects that the user may not describe
        subjects.addAll(isJofka ? reader.names("/subjects?configured=true&complete=true") : List.of());
        reader.names("/contexts").forEach(reader::addContext);
        subjects.add("");
        Object globalMode = reader.members("/mode").get("mode");
        int highest = 0;
        for (String subject : subjects) {
            progress.show("Reading " + subject);
            Map<String, Object> values = reader.config(subject);
            Map<Integer, Boolean> numbers = reader.versions(subject);
            if (!isJofka && !subject.isEmpty() && numbers.isEmpty() && values.isEmpty()) {
                reader.unsupported()
                        .add("the subject " + subject + ": the registry lists it, but returns no versions.");
            }
            values.putAll(reader.members(RegistryReader.path("/mode", subject)));
            // some registries answer with the global mode for every subject
            values.remove("mode", isJofka || subject.isEmpty() ? null : globalMode);
            List<Version> some = new ArrayList<>();
            int bytes = 0;
            for (Map.Entry<Integer, Boolean> one : numbers.entrySet()) {
                if (some.size() == PART_ITEMS || bytes > PART_BYTES) {
                    parts.add(new HashMap<>(Map.of("subject", subject, "versions", List.copyOf(some))));
                    some.clear();
                    bytes = 0;
                }
                Map<String, Object> version = reader.version(subject, one.getKey(), one.getValue());
                some.add(new Version(subject, one.getKey()));
                versions.put(some.getLast(), version);
                highest = Math.max(highest, version.get("id") instanceof Number id ? id.intValue() : 0);
                bytes += Json.write(version).length;
            }
            List<?> settings = List.of(Map.of("subject", subject, "values", values));
            parts.add(new HashMap<>(Map.of("subject", subject, "versions", some, "settings", settings)));
        }
        int maxId = Math.max(highest, reader.maxId(highest));
        List<Object> deleted = RegistryReader.items(ids.getOrDefault("deleted", List.of()));
        // first, so that clients that register meanwhile get none of the imported ids
        for (int first = 0; first == 0 || first < deleted.size(); first += PART_ITEMS) {
            List<Object> some = deleted.subList(first, Math.min(deleted.size(), first + PART_ITEMS));
            parts.addFirst(new HashMap<>(Map.of("maxId", maxId, "deletedIds", some)));
        }
        reader.unsupported().forEach(what -> findings.add(Finding.note(UNSUPPORTED, "", "Cannot import " + what, "")));
    }

    /** Jofka's own operation may get any answer from another registry. */
    private static Optional<Object> find(Nodes from, String path) {
        boolean isOwn = path.startsWith("/schemas/max-id");
        HttpRequest request = HttpRequest.get(path).header("Accept", "application/json");
        HttpResponse response =
                from.call(request, problem -> isOwn || (problem.status() == 404 && !path.startsWith("/subjects?")));
        boolean isFound = response.isOk() && (!isOwn || response.text().startsWith("{"));
        return Optional.ofNullable(isFound ? Json.value(response.text()) : null);
    }

    /** Changes nothing, and keeps only the parts that would. */
    private void check(Nodes to) {
        parts.removeIf(part -> {
            Plan plan = send(to, part, true);
            part.put("revive", plan.revive());
            added.addAll(plan.versions());
            findings.addAll(plan.findings());
            return plan.changes().isEmpty();
        });
    }

    private void run(Nodes to, Progress progress) {
        String rest = " Not everything is imported; repeat the command to continue.";
        try {
            for (Map<String, Object> part : parts) {
                progress.show("Importing " + part.getOrDefault("subject", ""));
                for (Finding one : send(to, part, false).findings()) {
                    if (one.blocks() || (one.code().equals(UNSUPPORTED) && !findings.contains(one))) {
                        throw new StoppedException(ExitCode.PARTLY, one.message() + rest, null);
                    }
                }
            }
        } catch (JofkaException e) {
            throw new StoppedException(ExitCode.PARTLY, main.errorMessage(e) + rest, e);
        }
    }

    /** A part includes all that its versions reference. */
    private Plan send(Nodes to, Map<String, Object> part, boolean isDryRun) {
        List<Object> names = RegistryReader.items(part.getOrDefault("versions", List.of()));
        for (int i = 0; i < names.size(); i++) {
            Object references = versions.getOrDefault(names.get(i), Map.of()).getOrDefault("references", List.of());
            RegistryReader.items(references).stream()
                    .map(reference -> Json.read(Json.write(reference), Version.class))
                    .filter(name -> !names.contains(name))
                    .forEach(names::add);
        }
        var known = names.stream().map(name -> versions.getOrDefault(name, Map.of()));
        Map<String, Object> body = new HashMap<>(part);
        body.put("versions", known.filter(one -> !one.isEmpty()).toList());
        HttpRequest request = HttpRequest.of("POST", "/schemas/imports?dryRun=" + isDryRun);
        return to.call(request.json(body).asRepeatable()).as(Plan.class);
    }
}
