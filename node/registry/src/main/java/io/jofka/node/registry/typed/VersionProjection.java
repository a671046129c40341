package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shows the values of one version with the field names and defaults of the version that a reader has asked for.
 *
 * @param defaults those of a JSON Schema
 */
record VersionProjection(int id, VersionPath path, FieldRules defaults) {
    /** @param recordName selects the subject, if the schema is in several */
    static VersionProjection of(SchemaCatalog catalog, TopicSchema written, String recordName, VersionPin pin) {
        List<Version> all = written.versions();
        Version own = all.stream()
                .filter(version -> version.id() == written.id)
                .max(Comparator.comparing(version -> version.subject().endsWith(recordName)))
                .orElseThrow(() -> new InvalidValue("readerVersion does not apply to schema " + written.id
                        + ", which is in no subject of the topic."));
        List<Version> versions = all.stream()
                .filter(version -> version.subject().equals(own.subject()))
                .toList();
        Version wanted = (pin.number() > 0
                        ? versions.stream().filter(version -> version.number() == pin.number())
                        : VersionSelection.usable(catalog.versions(own.subject()), pin).stream())
                .filter(versions::contains)
                .findFirst()
                .orElseThrow(() -> new InvalidValue(
                        "Subject '" + own.subject() + "' has no " + written.type + " schema with this readerVersion."));
        VersionPath path = new VersionTree(catalog, versions).path(written.id, wanted);
        Map<String, String> defaults = new HashMap<>();
        Map<String, Integer> mapDepths = new HashMap<>();
        // the default nearest to the record's own version counts, so that a later one does not change stored records
        for (ParsedSchema version : path.trustedSchemas()) {
            version.propertyDefaults().forEach(defaults::putIfAbsent);
        }
        defaults.keySet()
                .removeIf(name -> path.reader().property(name, mapDepths).isEmpty());
        List<VersionPath.Step> steps = (path.isReaderOlder() ? path.reversed() : path).steps();
        for (int i = 1; i < steps.size(); i++) {
            if (written.type == SchemaType.AVRO && steps.get(i).link() == VersionPath.Link.GAP) {
                requireNoHiddenRename(
                        fields(steps.get(i - 1).schema(), recordName),
                        fields(steps.get(i).schema(), recordName));
            }
        }
        return new VersionProjection(
                wanted.id(), path, new FieldRules(defaults, Map.of(), FieldRules.KEEPS_NULLS, mapDepths));
    }

    ParsedSchema reader() {
        return path.reader();
    }

    private static SchemaFields fields(ParsedSchema schema, String recordName) {
        return schema.fields(
                        schema.recordNames().size() == 1 ? schema.recordNames().getFirst() : recordName, Set.of())
                .orElseGet(SchemaFields::new);
    }

    /** The alias that connects two fields may have been in a version that no longer exists. */
    private static void requireNoHiddenRename(SchemaFields before, SchemaFields after) {
        for (String path : before.types().keySet()) {
            if (!after.types().containsKey(path)
                    && after.formerNames().keySet().stream().noneMatch(former -> (path + ".").startsWith(former + "."))
                    && !before.types().keySet().containsAll(after.types().keySet())) {
                throw new InvalidValue("A permanently deleted version may have renamed '" + path
                        + "'. Read this record without readerVersion.");
            }
        }
    }

    void write(ParsedSchema written, WireFormat data, JsonView view, JsonOut out) {
        int start = out.length();
        if (path.size() == 1) {
            written.toJson(data.array, data.from, data.to, view, out);
        } else {
            written.toJsonAs(path, data.array, data.from, data.to, view, out);
        }
        defaults.applyFrom(start, out);
    }
}
