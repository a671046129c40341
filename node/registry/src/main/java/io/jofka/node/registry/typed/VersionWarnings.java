package io.jofka.node.registry.typed;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.catalog.SchemasById;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells whoever registers a schema for a typed topic that plain JSON will not use it, and which setting changes that. */
public record VersionWarnings(ClusterImage image, SchemaCatalog catalog, String subject) {
    /** Serializers register their schema at every start, which must stay quick in a long history. */
    private static final int MAX_COMPARED_VERSIONS = 50;

    private static final int NO_ID = -1;

    /** The stored schemas, and one that has no id yet. */
    private record WithProposal(SchemasById stored, SchemaType type, ParsedSchema schema) implements SchemasById {
        @Override
        public Optional<SchemaType> type(int id) {
            return id == NO_ID ? Optional.of(type) : stored.type(id);
        }

        @Override
        public Optional<ParsedSchema> parsed(int id) {
            return id == NO_ID ? Optional.of(schema) : stored.parsed(id);
        }
    }

    public List<String> ofVersion(int number) {
        return warnings(catalog, catalog.versions(subject), number);
    }

    /** @param number that the schema would get */
    public List<String> ofProposal(int number, SchemaType type, ParsedSchema schema) {
        List<Version> versions = new ArrayList<>(catalog.versions(subject));
        int parent = catalog.latest(subject).map(Version::number).orElse(0);
        versions.add(new Version(subject, number, NO_ID, false, true, false, parent));
        return warnings(new WithProposal(catalog, type, schema), versions, number);
    }

    private List<String> warnings(SchemasById schemas, List<Version> versions, int number) {
        List<Version> live = VersionSelection.usable(versions, VersionPin.AUTO);
        if (live.size() < 2 || live.stream().noneMatch(version -> version.number() == number)) {
            return List.of();
        }
        List<TopicRule> rules = TypedTopics.rulesFor(image, subject)
                // a subject that is named after a record is taken for one of values
                .filter(rule -> rule.hasOneSubject() || rule.part() == RecordPart.VALUE)
                .map(rule -> new TopicRule("", rule.part(), "", "", rule.version()))
                .distinct()
                .toList();
        return rules.stream()
                .flatMap(rule -> warning(schemas, versions, rule, number).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> warning(SchemasById schemas, List<Version> versions, TopicRule rule, int number) {
        String setting = "schema." + rule.part().text() + ".version";
        int newest =
                VersionSelection.usable(versions, VersionPin.AUTO).getLast().number();
        if (!rule.version().isAuto()) {
            int pinned = rule.version().equals(VersionPin.LATEST)
                    ? newest
                    : rule.version().number();
            return Optional.of("Plain JSON will not use version " + number + ", because the topic's setting " + setting
                            + " selects version " + pinned + ".")
                    .filter(_ -> pinned != number);
        }
        if (rule.part() == RecordPart.KEY) {
            return Optional.of("Plain JSON keys will not use version " + number
                            + " if an older one accepts them, so that they stay in"
                            + " their partitions. Setting " + setting + "=" + number
                            + " on the topic would move them. The keys of an SDK class"
                            + " that fits this version better do move, unless withSchemaVersion names their version.")
                    .filter(_ -> VersionSelection.usable(versions, VersionPin.AUTO)
                                    .getFirst()
                                    .number()
                            < number);
        }
        if (number < newest) {
            return Optional.of("Plain JSON will not use version " + number
                    + " if a newer one accepts it with the same meaning. To use it"
                    + " for all values, delete the newer versions, or set " + setting + "=" + number
                    + " on the topic.");
        }
        List<Version> recent = versions.subList(Math.max(0, versions.size() - MAX_COMPARED_VERSIONS), versions.size());
        return VersionSelection.of(schemas, RecordPart.VALUE, recent, VersionPin.AUTO, null)
                .flatMap(VersionSelection::keeperOfOldMeaning)
                .flatMap(id -> recent.stream()
                        .filter(version -> version.id() == id && !version.deleted())
                        .findFirst())
                .map(older -> "Plain JSON will not use version " + number + " for values that version " + older.number()
                        + " accepts with other types, field numbers or defaults. To use it for all values, set "
                        + setting
                        + "=latest on the topic.");
    }
}
