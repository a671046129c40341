package io.jofka.cli.registry;

import io.jofka.api.model.RegisteredSchema;
import io.jofka.cli.registry.SavedRegistry.Settings;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads a whole schema registry: Jofka's, or any other with Confluent's API. Sends only GET requests. */
public final class RegistryReader {
    private static final Map<String, Object> DEFAULTS = Map.of(
            "compatibility",
            "BACKWARD",
            "compatibilityPolicy",
            "STRICT",
            "normalize",
            false,
            SavedRegistry.MODE,
            "READWRITE");
    private static final Set<String> SETTINGS = Set.of(
            "compatibility",
            "compatibilityPolicy",
            "compatibilityGroup",
            "normalize",
            "defaultMetadata",
            "overrideMetadata",
            "defaultRuleSet",
            "overrideRuleSet",
            SavedRegistry.MODE);
    private static final String CONTEXT = ":.";
    private static final String MAX_ID = "/schemas/max-id";

    private final Nodes nodes;
    private final Set<String> unsupported = new LinkedHashSet<>();

    public RegistryReader(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Sentences about what the registry has but Jofka cannot take. */
    public List<String> unsupported() {
        return List.copyOf(unsupported);
    }

    /**
     * Reads Jofka's registry; empty if the node has none.
     *
     * @param complete whether to fail instead of leaving out subjects that the user may not describe
     */
    Optional<SavedRegistry> readCluster(boolean complete) {
        return find("/schemas?deleted=true&complete=" + complete).map(all -> {
            List<Settings> settings = new ArrayList<>();
            addSettings(settings, SavedRegistry.GLOBAL, values(SavedRegistry.GLOBAL));
            names(get("/subjects?configured=true&complete=" + complete))
                    .forEach(subject -> addSettings(settings, subject, values(subject)));
            HttpResponse ids = get(MAX_ID + "?deleted=true");
            List<String> deleted = Json.items(Json.rawMembers(ids.text()).getOrDefault("deleted", "[]")).stream()
                    .map(String::valueOf)
                    .toList();
            return new SavedRegistry(
                    withReferences(Json.readAll(all.text(), RegisteredSchema.class)), settings, maxId(ids), deleted);
        });
    }

    /** A user may read what a visible schema references, even in subjects that lists leave out. */
    private List<RegisteredSchema> withReferences(List<RegisteredSchema> listed) {
        List<RegisteredSchema> all = new ArrayList<>(listed);
        Set<SavedRegistry.SubjectVersion> known =
                listed.stream().map(SavedRegistry.SubjectVersion::of).collect(Collectors.toCollection(HashSet::new));
        for (int i = 0; i < all.size(); i++) {
            for (SavedRegistry.SubjectVersion place : SavedRegistry.SubjectVersion.referencedBy(all.get(i))) {
                if (known.add(place)) {
                    all.add(get(path("/subjects", place.subject()) + "/versions/" + place.version() + "?deleted=true")
                            .as(RegisteredSchema.class));
                }
            }
        }
        return all;
    }

    /** Reads any registry. {@code progress} gets each subject. */
    public SavedRegistry read(Consumer<String> progress) {
        Set<String> subjects = subjects();
        boolean isJofka = nodes.call(request(MAX_ID), problem -> true).text().startsWith("{\"maxId\"");
        return isJofka ? readCluster(true).orElseThrow() : readOther(subjects, progress);
    }

    /** Not every registry lists all schemas at once, or says which versions are soft-deleted. */
    private SavedRegistry readOther(Set<String> subjects, Consumer<String> progress) {
        find("/contexts").ifPresent(all -> names(all).forEach(this::addContext));
        Map<String, Object> global = values(SavedRegistry.GLOBAL);
        List<Settings> settings = new ArrayList<>();
        addSettings(settings, SavedRegistry.GLOBAL, global);
        List<RegisteredSchema> versions = new ArrayList<>();
        for (String subject : subjects) {
            if (subject.startsWith(CONTEXT)) {
                addContext(subject.split(":", 3)[1]);
                continue;
            }
            progress.accept(subject);
            versions.addAll(versions(subject));
            Map<String, Object> own = values(subject);
            // some registries answer with the global mode for every subject
            own.remove(SavedRegistry.MODE, global.get(SavedRegistry.MODE));
            addSettings(settings, subject, own);
        }
        int highest = versions.stream().mapToInt(RegisteredSchema::id).max().orElse(0);
        int issued = versions.isEmpty()
                ? 0
                : find("/schemas/ids/" + highest + "?fetchMaxId=true")
                        .map(RegistryReader::maxId)
                        .orElse(0);
        return new SavedRegistry(versions, settings, Math.max(highest, issued), List.of());
    }

    private void addContext(String name) {
        if (!name.equals(".")) {
            unsupported.add("the context " + name + " with its subjects: Jofka has only the default context.");
        }
    }

    /** A registry may limit the length of a list, or ignore the offset. */
    private Set<String> subjects() {
        Set<String> all = new TreeSet<>();
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = all.addAll(names(get("/subjects?deleted=true&offset=" + all.size())));
        }
        return all;
    }

    private List<RegisteredSchema> versions(String subject) {
        String path = "/subjects/" + HttpRequest.encoded(subject) + "/versions";
        // in this order, a version that is registered meanwhile is not taken for a deleted one
        Optional<List<String>> all = find(path + "?deleted=true").map(RegistryReader::names);
        Set<String> live = Set.copyOf(find(path).map(RegistryReader::names).orElse(List.of()));
        List<RegisteredSchema> versions = new ArrayList<>();
        for (String number : all.orElse(List.of())) {
            find(path + "/" + HttpRequest.encoded(number) + "?deleted=true")
                    .ifPresentOrElse(
                            found -> versions.add(SavedRegistry.copy(
                                    found.as(RegisteredSchema.class), subject, !live.contains(number))),
                            () -> unsupported.add("version " + number + " of " + subject
                                    + ": the registry lists it, but does not return it."));
        }
        if (all.isEmpty() && find(path("/config", subject)).isEmpty()) {
            unsupported.add("the subject " + subject + ": the registry lists it, but returns no versions.");
        }
        return versions;
    }

    /** The configuration, with the names that change it, and the mode. */
    private Map<String, Object> values(String subject) {
        Map<String, Object> values = new TreeMap<>();
        for (String kind : List.of("/config", "/mode")) {
            find(path(kind, subject))
                    .ifPresent(found -> Json.members(found.body()).forEach((name, value) -> {
                        if (value != null) {
                            values.put(name.equals("compatibilityLevel") ? "compatibility" : name, value);
                        }
                    }));
        }
        return values;
    }

    private void addSettings(List<Settings> settings, String subject, Map<String, Object> values) {
        Map<String, Object> kept = new TreeMap<>();
        values.forEach((name, value) -> {
            if (!SETTINGS.contains(name) || (name.equals(SavedRegistry.MODE) && value.equals("FORWARD"))) {
                if (!value.equals(false)) {
                    unsupported.add(describe(name + "=" + value, subject) + ": Jofka does not have it.");
                }
            } else if (!subject.isEmpty() || !value.equals(DEFAULTS.get(name))) {
                kept.put(name, value);
            }
        });
        if (!kept.isEmpty()) {
            settings.add(new Settings(subject, kept));
        }
    }

    static String describe(String setting, String subject) {
        return subject.isEmpty() ? "the global setting " + setting : "the setting " + setting + " of " + subject;
    }

    static String path(String kind, String subject) {
        return subject.isEmpty() ? kind : kind + "/" + HttpRequest.encoded(subject);
    }

    private static int maxId(HttpResponse response) {
        return Json.members(response.body()).get("maxId") instanceof Long id ? id.intValue() : 0;
    }

    private static List<String> names(HttpResponse list) {
        return Json.items(list.text()).stream().map(String::valueOf).toList();
    }

    private HttpResponse get(String path) {
        return nodes.call(request(path));
    }

    private Optional<HttpResponse> find(String path) {
        return Optional.of(nodes.call(request(path), problem -> problem.status() == 404))
                .filter(HttpResponse::isOk);
    }

    private static HttpRequest request(String path) {
        return HttpRequest.get(path).header("Accept", "application/json");
    }
}
