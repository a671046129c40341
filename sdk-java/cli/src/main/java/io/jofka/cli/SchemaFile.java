package io.jofka.cli;

import io.jofka.api.TextFiles;
import io.jofka.api.model.SchemaReference;
import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.admin.SchemaAdmin;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a subject and the file with a schema for it. */
final class SchemaFile {
    /** More than a cluster accepts. */
    private static final int MAX_BYTES = 64 << 20;

    private static final Pattern REFERENCE = Pattern.compile("(.+?)(?::(\\d{1,9}|latest))?");
    private static final Set<String> AVRO_MEMBERS = Set.of("fields", "symbols", "size", "values", "logicalType");
    private static final Set<String> JSON_MEMBERS = Set.of("$schema", "$ref", "properties", "oneOf", "anyOf", "allOf");

    /** The schema languages. */
    enum Type {
        AVRO,
        PROTOBUF,
        JSON
    }

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "For a topic, its name with -value or -key.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema; - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--type",
            paramLabel = "avro|protobuf|json",
            description = "Default: what the name or content of the file shows.")
    private @Nullable Type type;

    @Option(
            names = {"-r", "--reference"},
            paramLabel = "NAME=SUBJECT[:VERSION]",
            description = "Where to find a type, import or $ref; by default in the newest version. Can be repeated.")
    private Map<String, String> references = Map.of();

    String subject() {
        return subject;
    }

    SchemaSpec read(Main main) throws IOException {
        String text =
                file.toString().equals("-") ? TextFiles.decode(main.in().readNBytes(MAX_BYTES)) : TextFiles.read(file);
        if (text.isBlank()) {
            throw new IOException(file + ": it is empty");
        }
        return new SchemaSpec(
                (type == null ? detect(text) : type).name(),
                text,
                references.entrySet().stream()
                        .map(one -> reference(main.admin().schemas(), one.getKey(), one.getValue()))
                        .toList(),
                null,
                null);
    }

    private Type detect(String text) throws IOException {
        String name = file.toString().toLowerCase(Locale.ROOT);
        char first = text.strip().charAt(0);
        if (name.endsWith(".avsc") || first == '[' || first == '"') {
            return Type.AVRO;
        }
        if (name.endsWith(".proto") || (first != '{' && !name.endsWith(".json"))) {
            return Type.PROTOBUF;
        }
        try {
            Map<String, @Nullable Object> members = Json.members(Json.value(text));
            boolean isAvro = AVRO_MEMBERS.stream().anyMatch(members::containsKey);
            boolean isJson =
                    JSON_MEMBERS.stream().anyMatch(members::containsKey) || "object".equals(members.get("type"));
            Usage.rejectIf(isAvro == isJson, "the type of the schema is not clear; add --type avro or --type json");
            return isAvro ? Type.AVRO : Type.JSON;
        } catch (DataException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static SchemaReference reference(SchemaAdmin schemas, String name, String target) {
        Matcher parts = REFERENCE.matcher(target);
        Usage.rejectIf(
                name.isEmpty() || !parts.matches(), "a reference has the form NAME=SUBJECT or NAME=SUBJECT:VERSION");
        String version = Objects.requireNonNullElse(parts.group(2), "latest");
        return new SchemaReference(
                name,
                parts.group(1),
                version.equals("latest")
                        ? schemas.get(parts.group(1), SchemaAdmin.LATEST).version()
                        : Integer.parseInt(version));
    }
}
