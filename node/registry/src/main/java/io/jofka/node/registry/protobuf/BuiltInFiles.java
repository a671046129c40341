package io.jofka.node.registry.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that a schema can import without a reference. */
final class BuiltInFiles {
    /** References cannot replace these files: options and the JSON of well-known types depend on them. */
    static final Map<String, FileDescriptor> RUNTIME = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, file -> file));

    private static final Map<String, FileDescriptor> LOADED = new ConcurrentHashMap<>(RUNTIME);
    private static final String CONFLUENT_TYPE = "syntax = 'proto3'; package confluent.type; ";
    private static final String CONFLUENT_META = """
            syntax = "proto3"; package confluent; import "google/protobuf/descriptor.proto";
            message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
            message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; }
            extend google.protobuf.FileOptions { Meta file_meta = 1088; }
            extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
            extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
            extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
            extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
            """;

    private BuiltInFiles() {}

    static @Nullable FileDescriptor find(String path) {
        String text = LOADED.containsKey(path) ? null : text(path);
        if (text != null) {
            LOADED.putIfAbsent(path, ProtoFiles.builtIn(path, text));
        }
        return LOADED.get(path);
    }

    /** The Python and JavaScript clients call the directory "types", the Java client "type". */
    private static @Nullable String text(String path) {
        return switch (path.replace("confluent/types/", "confluent/type/")) {
            case "confluent/meta.proto" -> CONFLUENT_META;
            case "confluent/type/decimal.proto" ->
                CONFLUENT_TYPE + "message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }";
            case "confluent/type/variant.proto" ->
                CONFLUENT_TYPE + "message Variant { bytes metadata = 1; bytes value = 2; }";
            default -> path.matches("google/type/[a-z_]+\\.proto") ? resource(path) : null;
        };
    }

    /** From the jar proto-google-common-protos. */
    private static @Nullable String resource(String path) {
        try (InputStream in = BuiltInFiles.class.getResourceAsStream("/" + path)) {
            return in == null ? null : new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
