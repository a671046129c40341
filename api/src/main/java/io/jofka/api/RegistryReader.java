package io.jofka.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads a schema registry, Jofka's or any other with Confluent's API, for imports and links. Not for applications.
 *
 * @param get returns the JSON at a path as maps and lists; empty for the status 404
 * @param unsupported gets a phrase for each thing that cannot be read
 */
public record RegistryReader(Function<String, Optional<Object>> get, Set<String> unsupported) {
    /** With those that are soft-deleted. A registry may limit the length of a list, or ignore the offset. */
    public SortedSet<String> subjects() {
        SortedSet<String> all = new TreeSet<>();
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = all.addAll(names("/subjects?deleted=true&offset=" + all.size()));
        }
        all.stream().filter(name -> name.startsWith(":.")).forEach(name -> addContext(name.split(":", 3)[1]));
        all.removeIf(name -> name.startsWith(":."));
        return all;
    }

    public void addContext(String name) {
        if (!name.equals(".")) {
            unsupported.add("the context " + name + " with its subjects: Jofka has only the default context.");
        }
    }

    /** Whether each version is soft-deleted, by number. In this order, a new version is not taken for a deleted one. */
    public NavigableMap<Integer, Boolean> versions(String subject) {
        NavigableMap<Integer, Boolean> versions = new TreeMap<>();
        if (!subject.isEmpty()) {
            List<String> all = names(path("/subjects", subject) + "/versions?deleted=true");
            Set<String> live = Set.copyOf(names(path("/subjects", subject) + "/versions"));
            all.forEach(number -> versions.put(Integer.valueOf(number), !live.contains(number)));
        }
        return versions;
    }

    /** Empty if the registry does not return it. */
    public Map<String, Object> version(String subject, int number, boolean isDeleted) {
        Map<String, Object> version = members(path("/subjects", subject) + "/versions/" + number + "?deleted=true");
        if (version.isEmpty()) {
            unsupported.add(
                    "version " + number + " of " + subject + ": the registry lists it, but does not return it.");
        } else {
            version.putAll(Map.of("subject", subject, "deleted", isDeleted));
        }
        return version;
    }

    /** With the names that change it. The global one has the empty subject. */
    public Map<String, Object> config(String subject) {
        Map<String, Object> config = members(path("/config", subject));
        Optional.ofNullable(config.remove("compatibilityLevel")).ifPresent(level -> config.put("compatibility", level));
        return config;
    }

    /** The highest id that it has issued, as far as it tells. Other registries tell it only together with a schema. */
    public int maxId(int knownId) {
        Object own = members("/schemas/max-id").get("maxId");
        String withSchema = "/schemas/ids/" + Math.max(1, knownId) + "?fetchMaxId=true";
        Object told = own != null ? own : members(withSchema).get("maxId");
        return told instanceof Number id ? id.intValue() : 0;
    }

    public List<String> names(String path) {
        List<Object> items = items(get.apply(path).orElse(List.of()));
        return items.stream().map(String::valueOf).toList();
    }

    public Map<String, Object> members(String path) {
        return members(get.apply(path).orElse(Map.of()));
    }

    /** The members of a JSON object that are not null, as a new map. */
    public static Map<String, Object> members(Object json) {
        Map<String, Object> members = new TreeMap<>();
        (json instanceof Map<?, ?> map ? map : Map.of())
                .forEach((name, value) -> members.compute(name.toString(), (same, none) -> value));
        return members;
    }

    public static List<Object> items(Object json) {
        return new ArrayList<>(json instanceof Collection<?> items ? items : List.of());
    }

    public static String path(String root, String subject) {
        String encoded = URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
        return subject.isEmpty() ? root : root + "/" + encoded;
    }
}
