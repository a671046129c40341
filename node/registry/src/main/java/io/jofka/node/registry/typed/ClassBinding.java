package io.jofka.node.registry.typed;

import io.jofka.api.fault.Fault;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.catalog.SchemasById;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a client's class relates to the versions of an Avro or Protobuf schema. Unless the client names it, its own version is the oldest that has all its
 * fields, the fewest with another type, and the fewest others. Values are read as they were written, if necessary with the
 * field names and defaults of that version. Its Protobuf message is the one with its name, or the only one that had its fields first.
 */
final class ClassBinding {
    private static final Comparator<VersionMatch> BEST_FIRST = Comparator.<VersionMatch>comparingInt(
                    fit -> fit.match().missing().size())
            .thenComparingInt(fit -> fit.match().incompatibleFields())
            .thenComparingInt(fit -> fit.match().otherTypes())
            .thenComparingInt(fit -> fit.match().otherFields())
            .thenComparing(fit -> fit.version().withdrawn());

    private final ClassFields fields;
    /** Oldest version first. */
    private final List<VersionMatch> fits = new ArrayList<>();

    /** A record or message of one version. */
    record VersionMatch(Version version, String recordName, SchemaFields fields, FieldMatch match) {
        boolean isComplete() {
            return match.missing().isEmpty();
        }
    }

    /** @param versions oldest first */
    ClassBinding(SchemasById catalog, List<Version> versions, ClassFields fields) {
        this.fields = fields;
        for (Version version : versions) {
            catalog.parsed(version.id()).ifPresent(schema -> add(version, schema));
        }
        for (int i = 1; i < fits.size(); i++) {
            if (catalog.type(fits.get(i).version().id()).equals(Optional.of(SchemaType.AVRO))) {
                fits.get(i).fields().numberAfter(fits.get(i - 1).fields());
            }
        }
    }

    private void add(Version version, ParsedSchema schema) {
        for (String name : schema.recordNames()) {
            schema.fields(name, fields.names())
                    .ifPresent(own ->
                            fits.add(new VersionMatch(version, name, own, FieldMatch.of(own.types(), fields.types()))));
        }
    }

    /** False for schemas without records, such as a string. */
    boolean hasRecords() {
        return !fits.isEmpty();
    }

    /**
     * The class's own version, and the later ones in which its names mean the same fields; oldest first.
     *
     * @param hasMessages whether the records of a version are different kinds of messages
     */
    List<VersionMatch> fromOwnVersion(boolean hasMessages) {
        Optional<String> message = hasMessages ? Optional.of(message()) : Optional.empty();
        List<VersionMatch> usable = completeMatches()
                .filter(fit -> !fit.version().deleted()
                        && message.map(fit.recordName()::equals).orElse(true))
                .toList();
        return findClassVersion(usable)
                .map(own -> usable.subList(usable.indexOf(own), usable.size()).stream()
                        .filter(later -> later.fields()
                                .hasSameNumbers(own.fields(), fields.types().keySet()))
                        .toList())
                .orElse(List.of());
    }

    private String message() {
        List<VersionMatch> complete = completeMatches().toList();
        List<String> first = complete.stream()
                .filter(fit -> fit.version().equals(complete.getFirst().version()))
                .map(VersionMatch::recordName)
                .toList();
        return namedAsClass().orElseGet(() -> {
            if (first.size() > 1) {
                throw new ProblemException(
                        Fault.INVALID_BODY,
                        "The messages " + first.get(0) + " and " + first.get(1)
                                + " both have the fields of the class. Give the class the name of its message.");
            }
            return first.getFirst();
        });
    }

    private Optional<String> namedAsClass() {
        return completeMatches()
                .map(VersionMatch::recordName)
                .filter(name -> name.substring(name.lastIndexOf('.') + 1).equals(fields.className()))
                .findFirst();
    }

    /** The version as which to read a record. An Avro schema with one record may have renamed it. */
    VersionMatch forReading(int id, String recordName, boolean isOnlyRecord) {
        boolean isOfClass =
                isOnlyRecord || namedAsClass().map(recordName::equals).orElse(true);
        List<VersionMatch> usable = completeMatches()
                .filter(fit -> isOfClass && (isOnlyRecord || fit.recordName().equals(recordName)))
                .toList();
        VersionMatch own = findClassVersion(usable)
                .orElseThrow(() ->
                        new InvalidValue("The record is a " + recordName + ", which the class does not describe."));
        return usable.stream()
                .filter(written -> written.version().id() == id
                        && written.match().incompatibleFields() <= own.match().incompatibleFields()
                        && written.fields()
                                .hasSameNumbers(own.fields(), fields.types().keySet()))
                .findFirst()
                .orElse(own);
    }

    /** Throws a problem if no record has all fields of the class, which is not the fault of any record. */
    private Stream<VersionMatch> completeMatches() {
        List<VersionMatch> allowed = fits.stream()
                .filter(fit -> fields.allowsVersion(fit.version().number()))
                .toList();
        VersionMatch nearest = allowed.reversed().stream().min(BEST_FIRST).orElseThrow(() -> unknownVersion(fields));
        if (!nearest.isComplete()) {
            throw new ProblemException(
                    Fault.INVALID_BODY,
                    "Subject '" + nearest.version().subject() + "' does not have all fields of the class. Version "
                            + nearest.version().number() + " lacks '"
                            + Parameters.abbreviate(nearest.match().missing().getFirst())
                            + "'. Register the schema of the class, or have its mapper rename or ignore the field."
                            + (fields.aliases().isEmpty()
                                    ? ""
                                    : " One version must have all fields under their own names, not their aliases. Add and rename fields in separate deployments."));
        }
        return allowed.stream().filter(VersionMatch::isComplete);
    }

    static ProblemException unknownVersion(ClassFields fields) {
        return new ProblemException(
                Fault.INVALID_BODY,
                "The subject of the topic has no version " + fields.version() + ", which the serde names.");
    }

    /** Throws a problem if a name of the class has meant two fields, and the class is not exactly one version. */
    private Optional<VersionMatch> findClassVersion(List<VersionMatch> usable) {
        Optional<VersionMatch> best = usable.stream().min(BEST_FIRST);
        for (VersionMatch other : usable) {
            VersionMatch own = best.orElseThrow();
            if (own.match().otherFields() > 0
                    && other.match().incompatibleFields() <= own.match().incompatibleFields()
                    && !other.fields()
                            .hasSameNumbers(own.fields(), fields.types().keySet())) {
                throw new ProblemException(
                        Fault.INVALID_BODY,
                        "The names in the class mean different fields in the versions "
                                + own.version().number() + " and "
                                + other.version().number() + " of subject '"
                                + own.version().subject()
                                + "'. Name the version of the class with Serde.json(...).withSchemaVersion.");
            }
        }
        return best;
    }
}
