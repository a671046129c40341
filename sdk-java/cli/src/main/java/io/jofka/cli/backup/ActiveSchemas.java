package io.jofka.cli.backup;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.RegisteredSchema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The schemas that typed topics will accept after a restore has added its own. Not thread-safe. */
final class ActiveSchemas {
    private final RegistryReader cluster;
    private final List<RegisteredSchema> added;
    /** The subjects that have a schema, by its id and by its GUID. */
    private final Map<String, Set<String>> subjects = new HashMap<>();

    private boolean isLoaded;

    ActiveSchemas(RegistryReader cluster, List<RegisteredSchema> added) {
        this.cluster = cluster;
        this.added = added;
    }

    /** Returns why the topic would reject the schema id of this key or value. Does not decode the data. */
    Optional<String> rejection(String topic, Map<String, String> configs, LogRecord record, String part) {
        String id =
                configs.getOrDefault("schema." + part, "off").strip().equals("off") ? null : SchemaIds.of(record, part);
        if (id == null) {
            return Optional.empty();
        }
        if (id.isEmpty()) {
            return Optional.of("a " + part + " has no schema id");
        }
        String strategy = configs.getOrDefault("schema.subjects", "topic").strip();
        boolean hasOneSubject = strategy.equals("topic");
        String own = topic + "-" + part;
        boolean isActive = hasOneSubject
                ? subjectsOf(id).contains(own)
                : subjectsOf(id).stream().anyMatch(subject -> SchemaSelection.isOwn(subject, topic, strategy));
        return isActive
                ? Optional.empty()
                : Optional.of("schema " + id + " is not an active version of "
                        + (hasOneSubject ? "the subject " + own : "a subject for schema.subjects=" + strategy));
    }

    /** Reads the registry on first use, since only a typed topic that exists needs it. */
    private Set<String> subjectsOf(String id) {
        if (!isLoaded) {
            Stream.concat(cluster.activeVersions().stream(), added.stream())
                    .filter(schema -> !schema.deleted())
                    .forEach(schema -> SchemaIds.of(schema)
                            .forEach(name -> subjects.computeIfAbsent(name, unused -> new HashSet<>())
                                    .add(schema.subject())));
            isLoaded = true;
        }
        return subjects.getOrDefault(id, Set.of());
    }
}
