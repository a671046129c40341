package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A schema and its place in the subjects of a topic, at one revision of the registry. Thread-safe. */
final class TopicSchema {
    final int id;
    final SchemaType type;
    /** Whether a subject of the topic has it, possibly soft-deleted. */
    final boolean belongsToTopic;
    /** Whether the topic accepts some of its record names. */
    final boolean isLive;
    /** Whether the topic accepts all of them. */
    final boolean isAllLive;

    private final List<String> subjects;
    private final Set<String> liveSubjects = new HashSet<>(2);
    private final SchemaCatalog catalog;
    /** Weak, so that the catalog's cache alone limits the memory. */
    private volatile WeakReference<@Nullable ParsedSchema> parsed = new WeakReference<>(null);

    TopicSchema(SchemaCatalog catalog, TopicRule rule, int id, SchemaType type) {
        this.catalog = catalog;
        this.id = id;
        this.type = type;
        subjects = rule.hasOneSubject()
                ? List.of(rule.subject())
                : catalog.parsed(id).map(ParsedSchema::recordNames).orElse(List.of()).stream()
                        .map(rule::subject)
                        .toList();
        boolean belongs = false;
        for (Version version : catalog.usages(id)) {
            for (String subject : subjects) {
                // a link has moved the schema there, and records of the topic still have it
                if (version.subject().equals(subject) || version.subject().equals(RegistryState.lost(subject, id))) {
                    belongs = true;
                    if (!version.deleted()) {
                        liveSubjects.add(subject);
                    }
                }
            }
        }
        belongsToTopic = belongs;
        isLive = !liveSubjects.isEmpty();
        isAllLive = isLive && liveSubjects.size() == subjects.size();
    }

    /** The versions in the topic's subjects that have this type, including this one; oldest first. */
    List<Version> versions() {
        return subjects.stream()
                .flatMap(subject -> catalog.versions(subject).stream())
                .filter(version -> catalog.type(version.id()).equals(Optional.of(type)))
                .toList();
    }

    boolean isLiveIn(String subject) {
        return liveSubjects.contains(subject);
    }

    ParsedSchema parsed() {
        ParsedSchema known = parsed.get();
        if (known == null) {
            known = catalog.parsed(id).orElseThrow(() -> new InvalidValue("Schema " + id + " was deleted."));
            parsed = new WeakReference<>(known);
        }
        return known;
    }
}
