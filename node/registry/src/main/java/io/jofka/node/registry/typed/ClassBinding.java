package io.jofka.node.registry.typed;

import io.jofka.api.fault.Fault;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.ClassFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The versions of an Avro or Protobuf schema that describe a client's class: they have all its fields, the fewest with another type,
 * and the fewest others. They depend on no record, and a later version displaces them only if it describes the class better.
 */
final class ClassBinding {
    /** The type of a field that only some subclasses have. */
    private static final String OPTIONAL = "optional";

    private static final Comparator<Fit> BEST_FIRST = Comparator.<Fit>comparingInt(
                    fit -> fit.missing().size())
            .thenComparingInt(Fit::otherTypes)
            .thenComparingInt(Fit::otherFields);

    /** Oldest version first. */
    private final List<Fit> fits = new ArrayList<>();

    /** How well a record or message of one version describes the class. */
    record Fit(Version version, String recordName, List<String> missing, int otherTypes, int otherFields) {}

    /** @param versions oldest first */
    ClassBinding(SchemaCatalog catalog, List<Version> versions, ClassFields fields) {
        for (Version version : versions) {
            catalog.parsed(version.id()).ifPresent(schema -> add(version, schema, fields));
        }
    }

    private void add(Version version, ParsedSchema schema, ClassFields fields) {
        for (String name : schema.recordNames()) {
            schema.fields(name, fields.names())
                    .ifPresent(own -> fits.add(fit(version, name, own.types(), fields.types())));
        }
    }

    private static Fit fit(Version version, String name, Map<String, String> schema, Map<String, String> type) {
        List<String> missing = new ArrayList<>();
        int otherTypes = 0;
        for (Map.Entry<String, String> field : type.entrySet()) {
            String path = field.getKey();
            String declared = schema.get(path);
            if (declared != null) {
                otherTypes += differs(declared, field.getValue()) ? 1 : 0;
            } else if (!path.isEmpty() && !field.getValue().equals(OPTIONAL) && !isInsideValue(path, schema)) {
                missing.add(path);
            }
        }
        int otherFields = (int) schema.keySet().stream()
                .filter(path -> !type.containsKey(path) && !isInsideValue(path, type))
                .count();
        return new Fit(version, name, missing, otherTypes, otherFields);
    }

    /** Whether the other side has something else than an object with fields above this path. */
    private static boolean isInsideValue(String path, Map<String, String> other) {
        return Stream.iterate(parent(path), above -> true, ClassBinding::parent)
                .limit(path.chars().filter(next -> next == '.').count() + 1)
                .map(other::get)
                .anyMatch(type ->
                        type != null && !List.of(SchemaFields.OBJECT, "union").contains(plain(type)));
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }

    private static String plain(String type) {
        return type.endsWith(SchemaFields.NULLABLE) ? type.substring(0, type.length() - 1) : type;
    }

    private static boolean differs(String declared, String ofClass) {
        if (List.of(SchemaFields.ANY, OPTIONAL).contains(plain(ofClass))) {
            return false;
        }
        boolean losesNull = declared.endsWith(SchemaFields.NULLABLE) && !ofClass.endsWith(SchemaFields.NULLABLE);
        return losesNull || !List.of(SchemaFields.ANY, plain(ofClass)).contains(plain(declared));
    }

    /** False for schemas without records, such as a string. */
    boolean hasRecords() {
        return !fits.isEmpty();
    }

    /** The versions to write with, oldest first. */
    List<Fit> forWriting() {
        return best(fits.stream().filter(fit -> !fit.version().deleted()).toList());
    }

    /** The version as which to read a record: its own if that is as good as any, otherwise the oldest. Empty for another kind of record. */
    Optional<Fit> forReading(int id, String recordName, boolean isOnlyRecord) {
        List<Fit> best = best(fits.stream()
                .filter(fit -> isOnlyRecord || fit.recordName().equals(recordName))
                .toList());
        return best.stream()
                .filter(fit -> fit.version().id() == id)
                .findFirst()
                .or(() -> best.stream().findFirst());
    }

    /** Throws a problem if the class fits no record at all, which is not the fault of any record. */
    private List<Fit> best(List<Fit> some) {
        Fit nearest = fits.reversed().stream().min(BEST_FIRST).orElseThrow();
        if (!nearest.missing().isEmpty()) {
            throw new ProblemException(
                    Fault.INVALID_BODY,
                    "No version of subject '" + nearest.version().subject() + "' has all fields of the class. Version "
                            + nearest.version().number() + " lacks '"
                            + Parameters.shown(nearest.missing().getFirst())
                            + "'. Register the schema of the class, or have its mapper rename or ignore the field.");
        }
        Optional<Fit> first =
                some.stream().filter(fit -> fit.missing().isEmpty()).min(BEST_FIRST);
        return some.stream()
                .filter(fit -> first.isPresent() && BEST_FIRST.compare(fit, first.get()) == 0)
                .toList();
    }
}
