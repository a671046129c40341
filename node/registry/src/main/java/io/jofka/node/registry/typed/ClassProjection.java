package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.catalog.SchemasById;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Converts the records of one schema version to the JSON that a client's class expects. */
final class ClassProjection {
    private final ParsedSchema written;

    /** For the fields that a record of a JSON Schema lacks, and for those with aliases. */
    private final Map<String, String> defaults = new HashMap<>();

    private final Map<String, Integer> mapDepths = new HashMap<>();
    private final Map<String, String> aliases;
    private final boolean isExact;
    private final Optional<VersionPath> conversion;

    /** @param recordName empty if the format does not fix the fields of the data */
    ClassProjection(
            SchemaCatalog catalog,
            TopicSchema schema,
            String recordName,
            ClassFields fields,
            Predicate<String> mayDescribe) {
        written = schema.parsed();
        aliases = fields.aliases();
        List<Version> readable = schema.versions().stream()
                .filter(version -> catalog.mayRead(version.id(), mayDescribe))
                .toList();
        if (recordName.isEmpty()) {
            int own = readable.stream().map(Version::id).toList().indexOf(schema.id);
            if (own >= 0) {
                defaults.putAll(firstDefaults(
                        new VersionTree(catalog, readable)
                                .path(schema.id, readable.getLast())
                                .trustedSchemas(),
                        fields,
                        aliases,
                        mapDepths));
            }
            isExact = false;
            conversion = Optional.empty();
            return;
        }
        ClassBinding binding = new ClassBinding(catalog, readable, fields);
        ClassBinding.VersionMatch fit = binding.forReading(
                schema.id,
                recordName,
                schema.type == SchemaType.AVRO && written.recordNames().size() == 1);
        mapDepths.putAll(fit.fields().mapDepths());
        aliases.forEach((alias, field) -> List.of(alias, field)
                .forEach(path -> written.property(path, mapDepths)
                        .flatMap(ParsedSchema.Property::defaultJson)
                        .ifPresent(json -> defaults.put(path, json))));
        written.fields(recordName, fields.names())
                .ifPresent(own -> aliases.forEach((alias, field) -> {
                    if (own.types().containsKey(alias) && own.types().containsKey(field)) {
                        List.of(alias, field)
                                .forEach(path -> own.unsetSymbol(path).ifPresent(json -> defaults.put(path, json)));
                    }
                }));
        isExact = fit.match().otherFields() == 0;
        boolean isAsWritten = fit.version().id() == schema.id
                && (schema.type != SchemaType.AVRO || fit.match().incompatibleFields() == 0);
        conversion = isAsWritten ? Optional.empty() : Optional.of(conversion(catalog, schema, fit));
    }

    /** Applies later field renames and the earliest defaults to JSON from before its topic became typed. Its values stay as they are. */
    static FieldRules forUntyped(List<ParsedSchema> versions, ClassFields fields) {
        Map<String, String> renames = new HashMap<>();
        Map<String, Integer> depths = new HashMap<>();
        SchemaFields previous = new SchemaFields();
        for (ParsedSchema version : versions) {
            SchemaFields own = version.recordNames().stream()
                    .min(Comparator.comparing(
                            name -> !ClassFields.lastName(name).equals(fields.className())))
                    .flatMap(name -> version.fields(name, fields.names()))
                    .orElseGet(SchemaFields::new);
            Map<String, String> step = own.renamesAfter(previous);
            renames.replaceAll((_, name) -> fields.types().containsKey(name) ? name : step.getOrDefault(name, name));
            step.forEach(renames::putIfAbsent);
            depths.putAll(own.mapDepths());
            previous = own;
        }
        renames.values().retainAll(fields.types().keySet());
        renames.entrySet().removeIf(rename -> rename.getKey().equals(rename.getValue()));
        renames.putAll(fields.aliases());
        return new FieldRules(
                firstDefaults(versions, fields, renames, depths),
                Map.of(),
                FieldRules.KEEPS_NULLS,
                depths,
                renames,
                Map.of());
    }

    /**
     * The JSON for the fields that a record lacks, and for their other names. The first default under any name counts, so that a
     * later one does not change stored records.
     */
    private static Map<String, String> firstDefaults(
            List<ParsedSchema> versions, ClassFields fields, Map<String, String> renames, Map<String, Integer> depths) {
        Map<String, String> first = new HashMap<>();
        for (ParsedSchema version : versions) {
            Stream.concat(fields.types().keySet().stream(), renames.keySet().stream())
                    .forEach(path -> version.property(path, depths)
                            .flatMap(ParsedSchema.Property::defaultJson)
                            .ifPresent(json -> List.of(path, renames.getOrDefault(path, path))
                                    .forEach(name -> first.putIfAbsent(name, json))));
        }
        return first;
    }

    private static VersionPath conversion(SchemaCatalog catalog, TopicSchema schema, ClassBinding.VersionMatch fit) {
        String subject = fit.version().subject();
        List<Version> versions = new ArrayList<>(schema.versions());
        versions.removeIf(version -> !version.subject().equals(subject));
        if (schema.belongsToTopic && versions.stream().noneMatch(version -> version.id() == schema.id)) {
            // a link has moved it out of the subject, so it is related to no other version
            versions.add(new Version(subject, Integer.MAX_VALUE, schema.id, true, true, false, 0));
        }
        return new VersionTree(catalog, versions).path(schema.id, fit.version());
    }

    static ParsedSchema parsed(SchemasById catalog, Version version) {
        return catalog.parsed(version.id()).orElseThrow(() -> SchemaLookup.metadataBehind("schema " + version.id()));
    }

    /** Whether the class has all fields of the JSON. */
    boolean isExact() {
        return isExact;
    }

    void write(WireFormat data, JsonView view, JsonOut out) {
        int start = out.length();
        if (conversion.isPresent()) {
            written.toJsonAs(conversion.get(), data.array, data.from, data.to, view, out);
        } else {
            written.toJson(data.array, data.from, data.to, view, out);
        }
        new FieldRules(defaults, Map.of(), FieldRules.KEEPS_NULLS, mapDepths, aliases, Map.of()).applyFrom(start, out);
    }
}
