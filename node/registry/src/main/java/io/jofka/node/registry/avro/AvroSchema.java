package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.JsonFault;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.JsonOutline;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** An Avro schema with the types that it references. */
public final class AvroSchema implements ParsedSchema {

    private final AvroType root;
    private final String text;
    private final List<String> importNames;
    private final int defaultBytes;

    private AvroSchema(SchemaSource source) {
        AvroText.Parsed parsed = AvroText.parse(source);
        Map<String, AvroType> named = new LinkedHashMap<>();
        root = AvroType.of(parsed.schema(), named, 0);
        AvroDefaults defaults = new AvroDefaults();
        named.forEach((name, type) ->
                defaults.encode(type, !source.imported() && !parsed.referenced().containsKey(name)));
        defaultBytes = defaults.bytes();

        text = parsed.text();
        importNames = source.imports().stream()
                .map(SchemaSource.Import::name)
                .sorted()
                .toList();
    }

    /** @throws InvalidSchema if the text is not a valid schema or exceeds a limit */
    public static ParsedSchema parse(SchemaSource source) {
        return new AvroSchema(source);
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String text(String format) {
        return format.equalsIgnoreCase("resolved") ? root.schema.toString() : text;
    }

    @Override
    public String canonical() {
        return AvroText.canonical(root.schema, false) + String.join("\n", importNames);
    }

    /** Generated classes contain the types that they reference, so references do not count here. */
    @Override
    public String lookupForm() {
        return AvroText.canonical(root.schema, true);
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer, boolean readerIsNewer, boolean lenient) {
        return new AvroCompatibility(readerIsNewer).compare(root, ((AvroSchema) writer).root);
    }

    @Override
    public boolean keepsMeaningOf(ParsedSchema older, VersionPath path, @Nullable String message, JsonOutline value) {
        return new AvroEquivalence().isEquivalent(lineage(path), value);
    }

    @Override
    public Optional<String> changedDefault(ParsedSchema older, VersionPath path, JsonOutline value, boolean isRow) {
        return ChangedDefaults.usedBy(value, lineage(path), isRow).findFirst();
    }

    private static AvroLineage lineage(VersionPath path) {
        return new AvroLineage(
                path, version -> ((AvroSchema) path.steps().get(version).schema()).root);
    }

    @Override
    public List<String> recordNames() {
        return root.branches().stream()
                .filter(type -> type.kind == Schema.Type.RECORD)
                .map(AvroType::name)
                .toList();
    }

    @Override
    public Optional<String> recordName(byte[] data, int from, int to) {
        AvroType type =
                root.kind == Schema.Type.UNION ? root.children[new AvroInput(data, from, to).index(root)] : root;
        return type.kind == Schema.Type.RECORD ? Optional.of(type.name()) : Optional.empty();
    }

    @Override
    public void check(byte[] data, int from, int to) {
        check(input(data, from, to));
    }

    private void check(AvroInput in) {
        in.check(root, 0);
        in.expectEnd();
    }

    @Override
    public void toJson(byte[] data, int from, int to, JsonView view, JsonOut out) {
        AvroInput in = input(data, from, to);
        new AvroToJson(in, out, maxOutput(to - from), view).value(root, view.fields(), 0);
        in.expectEnd();
    }

    @Override
    public Optional<Property> property(String path, Map<String, Integer> mapDepths) {
        return AvroFields.find(root, path)
                .map(field -> new Property(
                        Optional.ofNullable(field.defaultData()).map(data -> {
                            JsonOut out = new JsonOut(data.length + 2);
                            new AvroToJson(
                                            new AvroInput(data, 0, data.length),
                                            out,
                                            maxOutput(data.length),
                                            JsonView.PLAIN)
                                    .value(field.type(), null, 0);
                            return new String(out.array(), 0, out.length(), StandardCharsets.UTF_8);
                        }),
                        field.defaultData() == null,
                        field.type().branches().stream().anyMatch(branch -> branch.kind == Schema.Type.NULL)));
    }

    @Override
    public Columns columns(@Nullable String message) {
        return root.branches().stream()
                .filter(type -> type.kind == Schema.Type.RECORD
                        && (message == null || type.name().equals(message)))
                .map(AvroFields::columns)
                .reduce(Columns.NONE, Columns::or);
    }

    @Override
    public Optional<SchemaFields> fields(String recordName, Set<String> known) {
        return root.branches().stream()
                .filter(type -> type.kind == Schema.Type.RECORD && type.name().equals(recordName))
                .findFirst()
                .map(AvroFields::of);
    }

    @Override
    public void toJsonAs(VersionPath path, byte[] data, int from, int to, JsonView view, JsonOut out) {
        AvroInput in = input(data, from, to);
        new AvroProjection(in, out, maxOutput(to - from) + ((AvroSchema) path.reader()).defaultBytes, view)
                .value(lineage(path), "", 0);
        in.expectEnd();
    }

    @Override
    public byte[] fromJson(byte[] json, int from, int to, @Nullable String message, boolean coerce) {
        byte[] data = encode(
                to - from,
                out -> new JsonToAvro(json, from, to, out, coerce)
                        .document(message == null ? root : branch(message, json, from, to, out), 0));
        check(data, 0, data.length);
        return data;
    }

    @Override
    public byte[] fromStandardJson(byte[] json, int from, int to) {
        byte[] data = encode(
                to - from, out -> JsonToAvro.ofStandardJson(json, from, to, out).document(root, 0));
        AvroInput in = input(data, 0, data.length);
        in.acceptsAnyUuid = true;
        check(in);
        return data;
    }

    private byte[] encode(int jsonBytes, Consumer<AvroOutput> write) {
        AvroOutput out = new AvroOutput(jsonBytes, maxOutput(jsonBytes) + defaultBytes);
        try {
            write.accept(out);
        } catch (JsonFault fault) {
            throw new InvalidValue("Invalid JSON at byte " + fault.position() + ": " + fault.getMessage() + ".");
        }
        return stripBytesLength(out.removeTail(0));
    }

    /** Selects a record of a top-level union, unless the JSON names it too. Returns the type that is left to write. */
    private AvroType branch(String name, byte[] json, int from, int to, AvroOutput out) {
        int wanted = root.kind == Schema.Type.UNION ? root.indexOf(name) : -1;
        if (wanted < 0 || root.union().branchOfWrapper(json, from, to) == wanted) {
            return root;
        }
        out.number(wanted);
        return root.children[wanted];
    }

    /** Kafka's serializers omit the length of top-level bytes. */
    private byte[] stripBytesLength(byte[] avro) {
        return root.kind == Schema.Type.BYTES
                ? Arrays.copyOfRange(avro, new AvroInput(avro, 0, avro.length).bytes(root), avro.length)
                : avro;
    }

    /** Reverses {@link #stripBytesLength}. */
    private AvroInput input(byte[] data, int from, int to) {
        if (root.kind != Schema.Type.BYTES) {
            return new AvroInput(data, from, to);
        }
        AvroOutput out = new AvroOutput(to - from, Long.MAX_VALUE);
        out.number(to - from);
        out.raw(data, from, to);
        byte[] avro = out.removeTail(0);
        return new AvroInput(avro, 0, avro.length);
    }

    /** Names and defaults come from the schema, so a small input could otherwise produce any amount of output. */
    private static long maxOutput(int inputBytes) {
        return Math.min((64 << 10) + 256L * inputBytes, MAX_EXPANSION + 6L * inputBytes);
    }

    @Override
    public String example(@Nullable String message) {
        try {
            byte[] data = stripBytesLength(AvroExample.of(root));
            JsonOut out = new JsonOut(data.length);
            toJson(data, 0, data.length, JsonView.PLAIN, out);
            return new String(out.array(), 0, out.length(), UTF_8);
        } catch (InvalidValue noSmallValue) {
            return "{}";
        }
    }
}
