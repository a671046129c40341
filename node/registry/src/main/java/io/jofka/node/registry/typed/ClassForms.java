package io.jofka.node.registry.typed;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the JSON of a class is completed and checked for one version, so that the version stores it unchanged or rejects it. */
final class ClassForms {
    private static final int MAX_DIGITS = 400;
    private static final Pattern OFFSET = Pattern.compile("[+-](?!00:00)\\d\\d:\\d\\d");

    private ClassForms() {}

    /** Tries to write each value also under its aliases, then without them, since an alias may have another type. */
    static List<FieldRules> ofJsonSchema(ParsedSchema schema, ClassFields fields) {
        Map<String, String> copies = fields.aliasesIf(
                (alias, _) -> schema.property(alias, new HashMap<>()).isPresent());
        return Stream.of(copies, Map.<String, String>of())
                .distinct()
                .flatMap(names -> Stream.of(false, true)
                        .map(omits -> nullRules(schema, fields, omits).withCopies(names)))
                .toList();
    }

    /**
     * An absent property reads as its default, so a null is written even if the mapper leaves it out.
     *
     * @param omitsForbidden a class cannot leave a field out, and a JSON Schema may allow that rather than null
     */
    private static FieldRules nullRules(ParsedSchema schema, ClassFields fields, boolean omitsForbidden) {
        Map<String, Integer> mapDepths = new HashMap<>();
        Map<String, String> nulls = new HashMap<>();
        fields.types()
                .forEach((path, type) -> schema.property(path, mapDepths)
                        .flatMap(ParsedSchema.Property::defaultJson)
                        .filter(json -> !json.equals("null") && type.endsWith(SchemaFields.NULLABLE))
                        .ifPresent(_ -> nulls.put(path, "null")));
        Predicate<String> omitsNull = path -> schema.property(path, new HashMap<>())
                .map(property -> !property.isRequired() && !property.isNullable() && !nulls.containsKey(path))
                .orElse(fields.types().containsKey(path));
        Map<String, String> absent = new HashMap<>(nulls);
        Map<String, Consumer<String>> checks = new HashMap<>();
        fields.types()
                .forEach((path, type) -> schema.property(path, mapDepths)
                        .flatMap(ParsedSchema.Property::defaultJson)
                        .filter(json -> !json.matches("null|false|-?0(\\.0*)?|\"\"|\\[]|\\{}"))
                        .ifPresent(_ -> requireWritten(path, type, absent, checks)));
        return new FieldRules(absent, checks, omitsForbidden ? omitsNull : FieldRules.KEEPS_NULLS, mapDepths);
    }

    /** Keeps a version from changing values: Avro would store its default for a null that a mapper leaves out. */
    static FieldRules ofRecord(ClassBinding.VersionMatch target, ClassFields fields, boolean isProtobuf) {
        Map<String, String> types = target.fields().types();
        Map<String, String> nulls = new HashMap<>();
        Map<String, Consumer<String>> checks = new HashMap<>();
        Map<String, String> copies = fields.aliasesIf((alias, field) -> types.containsKey(alias)
                && FieldMatch.notNull(types.get(alias)).equals(FieldMatch.notNull(types.getOrDefault(field, ""))));
        Map<String, String> written = new HashMap<>(fields.types());
        copies.forEach((alias, field) -> written.put(alias, written.getOrDefault(field, SchemaFields.ANY)));
        written.forEach((path, ofClass) -> {
            String declared = types.get(path);
            if (declared == null || !isInObjects(path, types)) {
                return;
            }
            if (!isProtobuf && ofClass.endsWith(SchemaFields.NULLABLE) && declared.endsWith(SchemaFields.NULLABLE)) {
                nulls.put(path, "null");
            }
            if (declared.startsWith("time") && ofClass.startsWith("time")) {
                checks.put(path, json -> requireStorableTime(path, json));
            }
            boolean zeroesNull = isProtobuf
                    && ofClass.endsWith(SchemaFields.NULLABLE)
                    && declared.matches("text|bytes|int|long|float|double|boolean|enum=[^?\\[]*")
                    && !target.fields().mapDepths().containsKey(path);
            boolean mayRound = declared.matches("(float|double).*")
                    && ofClass.matches(
                            declared.startsWith("float") ? "(decimal|long|int|double).*" : "(decimal|long|int).*");
            if (zeroesNull || mayRound) {
                checks.put(path, json -> {
                    if (json.equals("null")
                            ? zeroesNull
                            : (mayRound && isRounded(json, declared.startsWith("float")))) {
                        throw new InvalidValue("The " + declared.replaceAll("\\W.*", "") + " field '"
                                + Parameters.abbreviate(path) + "' cannot store " + Parameters.abbreviate(json)
                                + " unchanged."
                                + (json.equals("null") ? " Declare it as optional." : ""));
                    }
                });
            }
            if (target.fields().nonZeroDefaults().contains(path)) {
                requireWritten(path, ofClass, nulls, checks);
            }
        });
        return new FieldRules(
                        nulls, checks, FieldRules.KEEPS_NULLS, target.fields().mapDepths())
                .withCopies(copies);
    }

    /** A mapper may leave out 0, false and empty values, and the default would then take their place. */
    private static void requireWritten(
            String path, String ofClass, Map<String, String> absent, Map<String, Consumer<String>> checks) {
        if (!ofClass.endsWith(SchemaFields.NULLABLE)
                && !ofClass.equals(FieldMatch.OPTIONAL)
                && !ofClass.equals(SchemaFields.ANY)) {
            absent.put(path, "null");
            checks.merge(
                    path,
                    json -> {
                        if (json.equals("null")) {
                            throw new InvalidValue(
                                    "The mapper has left out '" + Parameters.abbreviate(path)
                                            + "', whose default in the schema is not 0, false or empty. Have it write the field; in Jackson, remove NON_DEFAULT or NON_EMPTY.");
                        }
                    },
                    Consumer::andThen);
        }
    }

    private static void requireStorableTime(String path, String json) {
        boolean isNumber = !json.startsWith("\"") && !json.equals("null");
        if (isNumber || OFFSET.matcher(json).find()) {
            throw new InvalidValue(
                    "The time field '" + Parameters.abbreviate(path) + "' cannot store " + Parameters.abbreviate(json)
                            + (isNumber
                                    ? ", whose unit is unknown. Have the mapper write times as text; in Jackson, disable WRITE_DATES_AS_TIMESTAMPS."
                                    : " with its offset. Send an Instant, or a time in UTC."));
        }
    }

    private static boolean isRounded(String json, boolean isFloat) {
        try {
            String stored =
                    isFloat ? Float.toString(Float.parseFloat(json)) : Double.toString(Double.parseDouble(json));
            return json.length() > MAX_DIGITS || new BigDecimal(stored).compareTo(new BigDecimal(json)) != 0;
        } catch (NumberFormatException judgedByTheFormat) {
            return false;
        }
    }

    /** Whether no union is above a field, so that its path tells where it is. */
    private static boolean isInObjects(String path, Map<String, String> types) {
        return parents(path).stream()
                .allMatch(parent -> types.getOrDefault(parent, "").startsWith(SchemaFields.OBJECT));
    }

    private static List<String> parents(String path) {
        return IntStream.range(0, path.length())
                .filter(at -> path.charAt(at) == '.')
                .mapToObj(dot -> path.substring(0, dot))
                .toList();
    }
}
