package io.jofka.cli.registry;

import io.jofka.api.RegistryReader;
import io.jofka.api.model.Finding;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads another registry and sends it in parts to the node, which decides. Call read, check and run. Not thread-safe. */
public final class RegistryImport {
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

    /** Sends only GET requests. {@code progress} gets each subject. */
    public void read(Nodes from, Consumer<String> progress) {
        RegistryReader reader = new RegistryReader(path -> find(from, path), new LinkedHashSet<>());
        Set<String> subjects = reader.subjects();
        Map<String, Object> ids = reader.members("/schemas/max-id?deleted=true");
        boolean isJofka = ids.containsKey("maxId");
        // fails instead of leaving out subjects that the user may not describe
        subjects.addAll(isJofka ? reader.names("/subjects?configured=true&complete=true") : List.of());
        reader.names("/contexts").forEach(reader::addContext);
        subjects.add("");
        Object globalMode = reader.members("/mode").get("mode");
        for (String subject : subjects) {
            progress.accept(subject);
            Map<String, Object> values = reader.config(subject);
            Map<Integer, Boolean> numbers = subject.isEmpty() ? Map.of() : reader.versions(subject);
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
                bytes += Json.write(version).length;
            }
            List<?> settings = List.of(Map.of("subject", subject, "values", values));
            parts.add(new HashMap<>(Map.of("subject", subject, "versions", some, "settings", settings)));
        }
        int highest = versions.values().stream()
                .mapToInt(one -> one.get("id") instanceof Number id ? id.intValue() : 0)
                .max()
                .orElse(0);
        int maxId = Math.max(highest, reader.maxId(highest));
        List<Object> deleted = RegistryReader.items(ids.getOrDefault("deleted", List.of()));
        // first, so that clients that register meanwhile get none of the imported ids
        for (int first = 0; first == 0 || first < deleted.size(); first += PART_ITEMS) {
            List<Object> some = deleted.subList(first, Math.min(deleted.size(), first + PART_ITEMS));
            parts.addFirst(new HashMap<>(Map.of("maxId", maxId, "deletedIds", some)));
        }
        reader.unsupported()
                .forEach(what -> findings.add(Finding.note("schema-unsupported", "", "Cannot import " + what, "")));
    }

    /** Jofka's own operation may get any answer from another registry. */
    private static Optional<Object> find(Nodes from, String path) {
        HttpResponse response = from.call(
                HttpRequest.get(path).header("Accept", "application/json"),
                problem -> path.startsWith("/schemas/max-id")
                        || (problem.status() == 404 && !path.startsWith("/subjects?")));
        return Optional.of(response)
                .filter(found -> found.isOk()
                        && (!path.startsWith("/schemas/max-id") || found.text().startsWith("{")))
                .map(found -> Json.value(found.text()));
    }

    /** Changes nothing, and keeps only the parts that would. */
    public List<Finding> check(Nodes to) {
        parts.removeIf(part -> {
            Plan plan = send(to, part, true);
            part.put("revive", plan.revive());
            added.addAll(plan.versions());
            findings.addAll(plan.findings());
            return plan.changes().isEmpty();
        });
        return List.copyOf(findings);
    }

    /** {@code progress} gets each subject. */
    public void run(Nodes to, Consumer<String> progress) throws IOException {
        for (Map<String, Object> part : parts) {
            progress.accept(String.valueOf(part.getOrDefault("subject", "")));
            for (Finding finding : send(to, part, false).findings()) {
                if (finding.blocks() || (finding.code().equals("schema-unsupported") && !findings.contains(finding))) {
                    throw new IOException(finding.message());
                }
            }
        }
    }

    /** A part includes all that its versions reference. */
    private Plan send(Nodes to, Map<String, Object> part, boolean isDryRun) {
        List<Object> names = RegistryReader.items(part.getOrDefault("versions", List.of()));
        for (int i = 0; i < names.size(); i++) {
            RegistryReader.items(versions.getOrDefault(names.get(i), Map.of()).getOrDefault("references", List.of()))
                    .stream()
                    .map(reference -> Json.read(Json.write(reference), Version.class))
                    .filter(name -> !names.contains(name))
                    .forEach(names::add);
        }
        Map<String, Object> body = new HashMap<>(part);
        body.put(
                "versions",
                names.stream()
                        .map(name -> versions.getOrDefault(name, Map.of()))
                        .filter(one -> !one.isEmpty())
                        .toList());
        return to.call(HttpRequest.of("POST", "/schemas/imports?dryRun=" + isDryRun)
                        .json(body)
                        .asRepeatable())
                .as(Plan.class);
    }

    /** The versions that are added. */
    public List<Version> added() {
        return List.copyOf(added);
    }
}
