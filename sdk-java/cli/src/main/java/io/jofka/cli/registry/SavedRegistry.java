package io.jofka.cli.registry;

import io.jofka.api.model.RegisteredSchema;
import java.util.List;
import java.util.Map;

/**
 * The content of a schema registry, stored as {@code schemas.json}.
 *
 * @param maxId the highest id that it has issued
 * @param deletedIds permanently deleted schemas: the id, the GUID's hash code and a hash of the schema, separated by colons
 */
public record SavedRegistry(
        List<RegisteredSchema> versions, List<Settings> settings, int maxId, List<String> deletedIds) {
    static final SavedRegistry EMPTY = new SavedRegistry(List.of(), List.of(), 0, List.of());
    static final String GLOBAL = "";
    static final String MODE = "mode";

    /**
     * The members of a subject's own configuration, and its mode.
     *
     * @param subject empty for the global settings, of which only those are listed that differ from their defaults
     */
    public record Settings(String subject, Map<String, Object> values) {}

    /** Names a version. */
    record SubjectVersion(String subject, int version) {
        static SubjectVersion of(RegisteredSchema schema) {
            return new SubjectVersion(schema.subject(), schema.version());
        }

        static List<SubjectVersion> referencedBy(RegisteredSchema schema) {
            return schema.references().stream()
                    .map(to -> new SubjectVersion(to.subject(), to.version()))
                    .toList();
        }

        @Override
        public String toString() {
            return "version " + version + " of " + subject;
        }
    }

    boolean isEmpty() {
        return equals(EMPTY);
    }

    static RegisteredSchema copy(RegisteredSchema of, String subject, boolean deleted) {
        return new RegisteredSchema(
                subject,
                of.version(),
                of.id(),
                of.guid(),
                of.schemaType(),
                of.schema(),
                of.references(),
                of.metadata(),
                of.ruleSet(),
                deleted,
                of.withdrawn(),
                of.parentVersion());
    }

    /** For example "3 schema versions of 1 subject". */
    static String summary(List<RegisteredSchema> versions) {
        return count(versions, "schema version") + " of "
                + count(
                        versions.stream()
                                .map(RegisteredSchema::subject)
                                .distinct()
                                .toList(),
                        "subject");
    }

    private static String count(List<?> items, String noun) {
        return items.size() + " " + noun + (items.size() == 1 ? "" : "s");
    }
}
