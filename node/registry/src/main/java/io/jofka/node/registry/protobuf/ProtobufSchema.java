package io.jofka.node.registry.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.jofka.api.json.Utf8;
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
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A {@code .proto} file with its imports. */
public final class ProtobufSchema implements ParsedSchema {
    private final ProtoFiles.Linked file;
    private final MessageTypes types;
    private final MessageIndexes messages;

    private ProtobufSchema(ProtoFiles.Linked file) {
        this.file = file;
        types = new MessageTypes(new Symbols(List.of(file.descriptor())));
        messages = new MessageIndexes(file.descriptor(), types);
    }

    /** Parses {@code .proto} text or a base64 {@code FileDescriptorProto}; throws only {@link InvalidSchema}. */
    public static ParsedSchema parse(SchemaSource source) {
        return new ProtobufSchema(ProtoFiles.link(source));
    }

    @Override
    public String text() {
        return file.text();
    }

    @Override
    public String text(String format) {
        return format.equalsIgnoreCase("serialized") ? base64(file.descriptor().toProto()) : text();
    }

    @Override
    public String canonical() {
        return base64(CanonicalDescriptor.of(file.descriptor().toProto()))
                + file.undefined().stream().sorted().map(line -> "\n" + line).collect(Collectors.joining());
    }

    private static String base64(FileDescriptorProto descriptor) {
        return Base64.getEncoder().encodeToString(descriptor.toByteArray());
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer, boolean readerIsNewer, boolean lenient) {
        return new ProtobufCompatibility(readerIsNewer).compare(messages, ((ProtobufSchema) writer).messages);
    }

    @Override
    public boolean keepsMeaningOf(ParsedSchema older, VersionPath path, @Nullable String message, JsonOutline value) {
        return new ProtobufEquivalence()
                .isEquivalent(((ProtobufSchema) older).messages.named(message), messages.named(message), value);
    }

    @Override
    public List<String> recordNames() {
        return messages.names();
    }

    @Override
    public Optional<String> recordName(byte[] data, int from, int to) {
        return Optional.of(messages.read(new WireReader(data, from), to).name());
    }

    @Override
    public void check(byte[] data, int from, int to) {
        var in = new WireReader(data, from);
        new WireCheck(in, types).message(messages.read(in, to), to, 1);
    }

    @Override
    public void toJson(byte[] data, int from, int to, JsonView view, JsonOut out) {
        var in = new WireReader(data, from);
        new WireToJson(in, to, types, view, out).write(messages.read(in, to));
    }

    @Override
    public Columns columns(@Nullable String message) {
        return ProtobufFields.columns(messages.named(message));
    }

    @Override
    public Optional<SchemaFields> fields(String recordName, Set<String> known) {
        return Optional.ofNullable(messages.find(recordName)).map(message -> ProtobufFields.of(message, known));
    }

    @Override
    public void toJsonAs(VersionPath path, byte[] data, int from, int to, JsonView view, JsonOut out) {
        var in = new WireReader(data, from);
        MessageType written = messages.read(in, to);
        List<@Nullable MessageType> versions = new ArrayList<>();
        path.steps().forEach(step -> versions.add(((ProtobufSchema) step.schema()).messages.find(written.name())));
        versions.set(path.size() - 1, ((ProtobufSchema) path.reader()).messages.named("." + written.name()));
        new WireToJson(in, to, types, view, out)
                .writeAs(
                        written,
                        new MessageLineage(path, versions, !view.version().isAuto()));
    }

    @Override
    public byte[] fromJson(byte[] json, int from, int to, @Nullable String message, boolean coerce) {
        String text = decode(json, from, to);
        MessageType type = messages.named(message);
        var out = new WireWriter(to - from);
        MessageIndexes.write(type, out);
        JsonToWire.write(text, type, types, coerce, out);
        return out.toArray();
    }

    @Override
    public byte[] fromStandardJson(byte[] json, int from, int to) {
        MessageType type = messages.named(null);
        var out = new WireWriter(to - from);
        MessageIndexes.write(type, out);
        JsonToWire.writeStandard(decode(json, from, to), type, types, out);
        return out.toArray();
    }

    private static String decode(byte[] json, int from, int to) {
        int start = Utf8.start(json, from, to);
        if (start < 0 || !Utf8.isValid(json, start, to)) {
            throw new InvalidValue("The JSON is not valid UTF-8.");
        }
        return new String(json, start, to - start, UTF_8);
    }

    @Override
    public String example(@Nullable String message) {
        return ProtobufExample.of(messages.named(message));
    }
}
