package io.jofka.node.proxy.produce;

import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key or the value of a record of v3, as it was sent. Not thread-safe. */
final class V3Part {
    private static final List<String> MEMBERS =
            List.of("type", "data", "schema", "schema_id", "schema_version", "subject", "subject_name_strategy");

    private final RecordPart part;
    private @Nullable EmbeddedFormat format;
    private JsonInput.@Nullable Data data;
    private @Nullable String schema;
    private int schemaId = JsonInput.ABSENT;
    private int schemaVersion = JsonInput.ABSENT;
    private @Nullable String subject;
    private SchemaChoice.@Nullable Strategy strategy;

    private V3Part(RecordPart part) {
        this.part = part;
    }

    static V3Part read(JsonInput in, RecordPart part) {
        V3Part read = new V3Part(part);
        in.object("The " + part.text(), MEMBERS, name -> read.member(in, name));
        return read;
    }

    private void member(JsonInput in, String name) {
        switch (name) {
            case "type" -> format = constant(in, name, EmbeddedFormat.values());
            case "data" -> data = in.data();
            case "schema" -> schema = in.text(name);
            case "schema_id" -> schemaId = in.number(name);
            case "schema_version" -> schemaVersion = in.number(name);
            case "subject" -> subject = in.text(name);
            default -> strategy = constant(in, name, SchemaChoice.Strategy.values());
        }
    }

    private static <E extends Enum<E>> @Nullable E constant(JsonInput in, String name, E[] all) {
        String text = in.text(name);
        return text == null
                ? null
                : Stream.of(all)
                        .filter(one -> one.name().equals(text))
                        .findFirst()
                        .orElseThrow(() ->
                                JsonInput.malformed("'" + name + "' must be one of " + Arrays.toString(all) + "."));
    }

    JsonInput.@Nullable Data data() {
        return data;
    }

    /** Null unless it is a format without a schema. */
    @Nullable
    EmbeddedFormat plainFormat() {
        return format == null || format.schemaType().isPresent() ? null : format;
    }

    /** Empty if no schema is needed. Throws a problem if the members contradict each other. */
    Optional<SchemaChoice> schemaChoice() {
        boolean namesSchema = schema != null
                || schemaId != JsonInput.ABSENT
                || schemaVersion != JsonInput.ABSENT
                || subject != null
                || strategy != null;
        if (plainFormat() != null) {
            if (namesSchema) {
                throw JsonInput.malformed(
                        "The " + part.text() + " has the type " + format + ", which has no schema or subject.");
            }
            return Optional.empty();
        }
        return data == null && !namesSchema
                ? Optional.empty()
                : Optional.of(new SchemaChoice(
                        part,
                        format == null ? null : format.schemaType().orElseThrow(),
                        schema,
                        schemaId,
                        schemaVersion,
                        subject,
                        Objects.requireNonNullElse(strategy, SchemaChoice.Strategy.TOPIC_NAME)));
    }
}
