package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Shows the values of one version with the field names and defaults of the version that a reader has asked for.
 *
 * @param history the versions from the older of the two to the newer
 * @param defaults those of a JSON Schema
 */
record VersionProjection(int id, ParsedSchema reader, List<ParsedSchema> history, FieldRules defaults) {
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
        Version wanted = VersionSelection.usable(catalog.versions(own.subject()), pin).stream()
                .filter(versions::contains)
                .findFirst()
                .orElseThrow(() -> new InvalidValue(
                        "Subject '" + own.subject() + "' has no " + written.type + " schema with this readerVersion."));
        int from = versions.indexOf(own);
        int to = versions.indexOf(wanted);
        List<Version> range = versions.subList(Math.min(from, to), Math.max(from, to) + 1);
        List<ParsedSchema> history = history(catalog, versions, from, to);
        ParsedSchema reader = to < from ? history.getFirst() : history.getLast();
        Map<String, String> defaults = new HashMap<>();
        Map<String, Integer> mapDepths = new HashMap<>();
        // the default nearest to the record's own version counts, so that a later one does not change stored records
        for (ParsedSchema version : to < from ? history.reversed() : history) {
            version.propertyDefaults().forEach(defaults::putIfAbsent);
        }
        defaults.keySet().removeIf(path -> reader.property(path, mapDepths).isEmpty());
        for (int i = 1; i < range.size(); i++) {
            if (written.type == SchemaType.AVRO
                    && range.get(i).number() > range.get(i - 1).number() + 1) {
                requireNoHiddenRename(
                        fields(ClassProjection.parsed(catalog, range.get(i - 1)), recordName),
                        fields(ClassProjection.parsed(catalog, range.get(i)), recordName));
            }
        }
        return new VersionProjection(
                wanted.id(), reader, history, new FieldRules(defaults, Map.of(), FieldRules.KEEPS_NULLS, mapDepths));
    }

    /**
     * The schemas on the path between two of these versions, from the older to the newer. Withdrawn versions are a side branch of the
     * version before them, so a path that begins there first leads back to that version.
     */
    static List<ParsedSchema> history(SchemaCatalog catalog, List<Version> versions, int one, int other) {
        int first = Math.min(one, other);
        int last = Math.max(one, other);
        int lastBase = base(versions, last);
        IntStream back = lastBase < first
                ? IntStream.of(first)
                : IntStream.iterate(first, at -> at >= Math.max(0, base(versions, first)), at -> at - 1);
        IntStream forward = IntStream.rangeClosed(first + 1, last)
                .filter(at -> at > lastBase || !versions.get(at).withdrawn());
        return IntStream.concat(back, forward)
                .mapToObj(at -> ClassProjection.parsed(catalog, versions.get(at)))
                .toList();
    }

    /** The index of the last version up to this one that is not withdrawn, or -1. */
    private static int base(List<Version> versions, int index) {
        int at = index;
        while (at >= 0 && versions.get(at).withdrawn()) {
            at--;
        }
        return at;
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
        if (history.size() == 1) {
            written.toJson(data.array, data.from, data.to, view, out);
        } else {
            written.toJsonAs(reader, history, data.array, data.from, data.to, view, out);
        }
        defaults.applyFrom(start, out);
    }
}
