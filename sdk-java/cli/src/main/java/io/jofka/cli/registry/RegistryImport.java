package io.jofka.cli.registry;

import io.jofka.api.model.RegisteredSchema;
import io.jofka.cli.registry.SavedRegistry.Settings;
import io.jofka.cli.registry.SavedRegistry.SubjectVersion;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Adds the versions and settings that the cluster lacks. Each request is complete in itself and needs no change of the mode, so an
 * import can stop anywhere and be repeated. Call {@link #check}, then {@link #run}. Not thread-safe.
 */
public final class RegistryImport {
    /** An invalid schema, an invalid subject, and a schema over a limit. */
    private static final Set<String> NOT_ACCEPTED = Set.of("REGISTRY_42201", "REGISTRY_42208", "REGISTRY_42209");

    private static final int DELETED_PER_REQUEST = 100;

    private final Nodes nodes;
    private final SavedRegistry source;
    private final boolean skipsUnsupported;
    private final List<RegisteredSchema> versions = new ArrayList<>();
    private final List<Settings> settings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Map<String, Object>> reservations = new ArrayList<>();

    /** @param skipsUnsupported whether to leave out, with a note, the schemas that the cluster does not accept */
    public RegistryImport(Nodes nodes, SavedRegistry source, boolean skipsUnsupported) {
        this.nodes = nodes;
        this.source = source;
        this.skipsUnsupported = skipsUnsupported;
    }

    /** Returns what would stop the import. Changes nothing. */
    public List<String> check() {
        SavedRegistry here = new RegistryReader(nodes).readCluster(false).orElse(null);
        if (here == null) {
            return List.of("The cluster has no schema registry at this address. Upgrade it first.");
        }
        List<String> errors = new ArrayList<>();
        Map<SubjectVersion, RegisteredSchema> existing =
                here.versions().stream().collect(Collectors.toMap(SubjectVersion::of, Function.identity()));
        Set<String> live = here.versions().stream()
                .filter(one -> !one.deleted())
                .map(RegisteredSchema::subject)
                .collect(Collectors.toSet());
        Set<SubjectVersion> available = new HashSet<>(existing.keySet());
        for (RegisteredSchema schema : referencesFirst()) {
            SubjectVersion subjectVersion = SubjectVersion.of(schema);
            RegisteredSchema present = existing.get(subjectVersion);
            boolean revives = !schema.deleted() && !live.contains(schema.subject());
            boolean isSame = present != null
                    && present.id() == schema.id()
                    && present.spec().equals(schema.spec())
                    && (schema.guid() == null || schema.guid().equals(present.guid()));
            if ((!isSame || revives) && !isAccepted(schema, available, errors)) {
                continue;
            }
            if (present == null || revives) {
                versions.add(schema);
            } else if (present.deleted() != schema.deleted()) {
                notes.add("Unchanged: " + subjectVersion + " is "
                        + (present.deleted() ? "soft-deleted here, but live" : "live here, but soft-deleted")
                        + " in the source.");
            }
        }
        planSettings(here);
        planReservations(here, errors);
        return errors;
    }

    private void planReservations(SavedRegistry here, List<String> errors) {
        Set<String> known = Set.copyOf(here.deletedIds());
        List<String> deleted =
                source.deletedIds().stream().filter(one -> !known.contains(one)).toList();
        if (deleted.isEmpty() && source.maxId() > here.maxId()) {
            reservations.add(Map.of("maxId", source.maxId()));
        }
        for (int from = 0; from < deleted.size(); from += DELETED_PER_REQUEST) {
            List<String> some = deleted.subList(from, Math.min(deleted.size(), from + DELETED_PER_REQUEST));
            reservations.add(Map.of("maxId", source.maxId(), "deleted", some));
            try {
                send("PUT", "/schemas/max-id?import=true&dryRun=true", reservations.getLast());
            } catch (ProblemException e) {
                if (!e.problem().code().startsWith("REGISTRY_")) {
                    throw e;
                }
                errors.add(e.problem().detail());
            }
        }
    }

    /** Versions with circular references come last. */
    private List<RegisteredSchema> referencesFirst() {
        Map<SubjectVersion, RegisteredSchema> waiting = new LinkedHashMap<>();
        source.versions().forEach(schema -> waiting.put(SubjectVersion.of(schema), schema));
        List<RegisteredSchema> ordered = new ArrayList<>();
        List<RegisteredSchema> ready;
        do {
            ready = waiting.values().stream()
                    .filter(schema ->
                            SubjectVersion.referencedBy(schema).stream().noneMatch(waiting::containsKey))
                    .toList();
            ready.forEach(schema -> waiting.remove(SubjectVersion.of(schema)));
        } while (ordered.addAll(ready));
        ordered.addAll(waiting.values());
        return ordered;
    }

    private boolean isAccepted(RegisteredSchema schema, Set<SubjectVersion> available, List<String> errors) {
        Optional<SubjectVersion> missing = SubjectVersion.referencedBy(schema).stream()
                .filter(subjectVersion -> !available.contains(subjectVersion))
                .findFirst();
        if (missing.isPresent()) {
            (skipsUnsupported ? notes : errors)
                    .add(rejection(schema, "It references " + missing.get() + ", which is missing."));
            return false;
        }
        try {
            send(schema, true);
            available.add(SubjectVersion.of(schema));
            return true;
        } catch (ProblemException e) {
            if (!e.problem().code().startsWith("REGISTRY_")) {
                throw e;
            }
            (isSkipped(e) ? notes : errors).add(rejection(schema, e.problem().detail()));
            return false;
        }
    }

    private boolean isSkipped(ProblemException rejection) {
        return skipsUnsupported && NOT_ACCEPTED.contains(rejection.problem().code());
    }

    private static String rejection(RegisteredSchema schema, String reason) {
        return "Cannot import " + SubjectVersion.of(schema) + " with id " + schema.id() + ": " + reason;
    }

    private void planSettings(SavedRegistry here) {
        Map<String, Map<String, Object>> existing =
                here.settings().stream().collect(Collectors.toMap(Settings::subject, Settings::values));
        for (Settings wanted : source.settings()) {
            Map<String, Object> missing = new TreeMap<>();
            wanted.values().forEach((name, value) -> {
                Object present =
                        existing.getOrDefault(wanted.subject(), Map.of()).get(name);
                String setting = RegistryReader.describe(name, wanted.subject());
                if (present != null) {
                    if (!present.equals(value)) {
                        notes.add(
                                "Unchanged: " + setting + " is " + present + " here, but " + value + " in the source.");
                    }
                } else if (name.equals(SavedRegistry.MODE) && value.equals("IMPORT")) {
                    notes.add("Unchanged: " + setting + " is IMPORT only in the source.");
                } else {
                    missing.put(name, value);
                    if (wanted.subject().isEmpty()) {
                        notes.add("As in the source, " + setting + " becomes " + value + ".");
                    }
                }
            });
            if (!missing.isEmpty()) {
                settings.add(new Settings(wanted.subject(), missing));
            }
        }
    }

    /** {@code progress} gets the subject of each version. */
    public void run(Consumer<String> progress) throws IOException {
        // first, so that clients that register meanwhile get none of the imported ids
        reservations.forEach(body -> send("PUT", "/schemas/max-id?import=true", body));
        for (RegisteredSchema schema : List.copyOf(versions)) {
            progress.accept(schema.subject());
            try {
                send(schema, false);
            } catch (ProblemException e) {
                // a schema can be parsed only when its references are stored
                if (!isSkipped(e)) {
                    throw new IOException(rejection(schema, e.problem().detail()), e);
                }
                notes.add(rejection(schema, e.problem().detail()));
                versions.remove(schema);
            }
        }
        for (Settings one : settings) {
            Map<String, Object> config = new TreeMap<>(one.values());
            Object mode = config.remove(SavedRegistry.MODE);
            if (!config.isEmpty()) {
                send("PUT", RegistryReader.path("/config", one.subject()) + "?import=true", config);
            }
            if (mode != null) {
                send("PUT", RegistryReader.path("/mode", one.subject()), Map.of(SavedRegistry.MODE, mode));
            }
        }
    }

    private void send(RegisteredSchema schema, boolean isDryRun) {
        send(
                "POST",
                "/subjects/" + HttpRequest.encoded(schema.subject()) + "/versions?import=true&dryRun=" + isDryRun,
                schema);
    }

    private void send(String method, String path, Object body) {
        nodes.call(HttpRequest.of(method, path).json(body).asRepeatable());
    }

    /** The versions that are added. */
    List<RegisteredSchema> versions() {
        return List.copyOf(versions);
    }

    /** The number of versions that are added. */
    public int added() {
        return versions.size();
    }

    /** What is added, for example "3 schema versions of 1 subject". */
    public String summary() {
        return SavedRegistry.summary(versions);
    }

    /** Sentences about what is left out or stays different. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
