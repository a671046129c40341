package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.decode;
import static io.jofka.node.registry.protobuf.Protos.descriptor;
import static io.jofka.node.registry.protobuf.Protos.encode;
import static io.jofka.node.registry.protobuf.Protos.hex;
import static io.jofka.node.registry.protobuf.Protos.proto3;
import static io.jofka.node.registry.protobuf.Protos.rejection;
import static io.jofka.node.registry.protobuf.Protos.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.registry.format.SchemaSource.Import;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufSchemaTest {
    static final String RICH = """
            syntax = "proto2";
            package a.b;
            import "google/protobuf/descriptor.proto";
            import public "confluent/meta.proto";
            option java_package = "é\\u00e9\\303\\251" '//"';
            message Rule { optional int32 min = 1; repeated string tags = 2; optional Rule next = 3; }
            extend google.protobuf.FieldOptions { optional Rule rule = 50000; }
            message M {
              option (confluent.message_meta) = { doc: "d", params: [{key: "k", value: "v"}] };
              optional double d = 010 [default = 1e+3, (rule).min = -0x10, (rule).tags = "x"]; /* c */ optional E e = 1;
              optional bytes b = 2 [default = "\\377\\0", json_name = "B", (rule) = { next { min: 1 } }];
              message Before {}
              map<string, Rule> by_name = 3;
              oneof choice { group G = 4 { required uint64 u = 1 [default = 18446744073709551615]; } float f = 5 [default = -inf]; }
              message After {}
              enum E { option allow_alias = true; X = -1; Y = -1 [deprecated = true]; reserved 5 to max; reserved "Z"; }
              reserved 20 to 30, 40;
              extensions 100 to max;
            }
            extend M { repeated sint32 more = 100 [packed = true]; }
            service S { rpc Call(stream M) returns (M.After) { option deprecated = true; } }
            """;

    @Test
    void theProjectsOwnFilesGiveTheDescriptorsThatProtocGenerated() throws Exception {
        Map<FileDescriptor, String> files = new LinkedHashMap<>();
        for (String module : List.of("storage", "cluster", "broker")) {
            try (Stream<Path> paths = Files.list(Path.of("..", module, "src/main/protobuf"))) {
                for (Path path : paths.toList()) {
                    files.put(generated(path), Files.readString(path));
                }
            }
        }
        assertThat(files.size(), greaterThan(8));
        Import[] imports = files.entrySet().stream()
                .map(file -> new Import(file.getKey().getName(), file.getValue()))
                .toArray(Import[]::new);
        files.forEach((file, text) -> assertSameAsProtoc(file, text, imports));
    }

    private static FileDescriptor generated(Path path) throws Exception {
        String javaPackage = Files.readString(path).replaceFirst("(?s).*java_package = \"(.*?)\".*", "$1.");
        String name = javaPackage
                + Symbols.camelCase("_" + path.getFileName().toString().replace(".proto", ""));
        boolean clashes = Protos.class.getResource("/" + name.replace('.', '/') + "OuterClass.class") != null;
        return (FileDescriptor) Class.forName(clashes ? name + "OuterClass" : name)
                .getMethod("getDescriptor")
                .invoke(null);
    }

    /** Generated code has no default JSON names. */
    private static void assertSameAsProtoc(FileDescriptor file, String text, Import... imports) {
        ParsedSchema parsed = schema(text, imports);
        String ours =
                descriptor(parsed).toBuilder().setName(file.getName()).build().toString();
        assertThat(ours.replaceAll(" +json_name: .*\n", ""), is(file.toProto().toString()));
        assertThat(schema(Protos.base64(file.toProto()), imports).canonical(), is(parsed.canonical()));
    }

    @Test
    void literalsAndOptionsAreReadAsProtocReadsThem() {
        FileDescriptorProto file = descriptor(schema(RICH));
        DescriptorProto message = file.getMessageType(1);
        assertThat(file.getOptions().getJavaPackage(), is("ééé//\""));
        assertThat(message.getField(0).getNumber(), is(8));
        assertThat(message.getField(0).getDefaultValue(), is("1000"));
        assertThat(message.getField(0).getOptions().toByteArray(), is(hex("82b518 0e 08f0ffffffffffffffff01 120178")));
        assertThat(message.getField(2).getDefaultValue(), is("\\377\\000"));
        assertThat(message.getEnumType(0).getReservedRange(0).getEnd(), is(Integer.MAX_VALUE));
        assertThat(
                message.getNestedTypeList().stream()
                        .map(DescriptorProto::getName)
                        .toList(),
                contains("Before", "ByNameEntry", "G", "After"));
    }

    @Test
    void textIsKeptAndADescriptorIsPrintedWithoutLoss() {
        ParsedSchema original = schema(RICH);
        assertThat(original.text("unknown"), is(RICH));
        String printed = schema(original.text("serialized")).text();
        assertThat(printed, containsString("\n  map<string, .a.b.Rule> by_name = 3;\n"));
        assertThat(descriptor(schema(printed)), is(descriptor(original)));
    }

    @Test
    void theCanonicalFormNeverChanges() {
        assertThat(
                schema(RICH + "option (x).y = { b: [1, 'z'] a: C };")
                        .canonical()
                        .hashCode(),
                is(-378746755));
    }

    @Test
    void theTextOfTheJavaSerializerEqualsTheSourceFile() {
        ParsedSchema source =
                proto3("package p; message M { oneof o { int32 a = 1; } map<string, M> m = 2; optional bool b = 3; }");
        ParsedSchema printed = proto3("""
                package p;
                message M {
                  repeated .p.M.MEntry m = 2 [json_name = "m"];
                  optional bool b = 3;
                  oneof o { int32 a = 1; }
                  message MEntry { option map_entry = true; string key = 1; .p.M value = 2; }
                }""");
        assertThat(printed.canonical(), is(source.canonical()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message A {} message B {} | message B {} message A {}
            message A { int32 a = 1; } | message A { optional int32 a = 1; }
            message A { int32 a = 1; } | message A { int32 a = 1 [json_name = "b"]; }
            option go_package = "a"; | option go_package = "b";
            option (undefined).a = 1; | option (undefined).a = 2;
            """)
    void schemasWithAnotherMeaningDiffer(String one, String other) {
        assertThat(proto3(one).canonical(), not(proto3(other).canonical()));
    }

    @Test
    void builtInFilesNeedNoReferenceButCanBeOne() {
        var files = new ArrayList<>(BuiltInFiles.RUNTIME.values());
        files.add(com.google.type.DateTimeProto.getDescriptor());
        for (FileDescriptor file : files) {
            String stored = schema(Protos.base64(file.toProto())).text();
            String user = "import '%s'; message M { optional %s f = 1; }"
                    .formatted(file.getName(), file.getMessageTypes().getFirst().getFullName());
            ParsedSchema referring = schema(user, new Import(file.getName(), stored));
            assertThat(referring.canonical(), is(schema(user).canonical()));
            assertThat(referring.example(null), is(schema(user).example(null)));
        }
        for (String directory : List.of("type", "types")) {
            ParsedSchema user = proto3(
                    "import 'confluent/" + directory + "/decimal.proto'; message M { confluent.type.Decimal d = 1; }");
            assertThat(encode(user, "{'d':{'value':'AQ==','scale':2}}"), is(hex("00 0a05 0a0101 1802")));
        }
    }

    @Test
    void aFileThatOnlyReExportsAnotherHasItsMessages() {
        assertThat(
                proto3("import public 'google/protobuf/descriptor.proto';")
                        .recordNames()
                        .getFirst(),
                is("google.protobuf.FileDescriptorSet"));
        assertThat(
                proto3("import public 'a';", new Import("a", "package p; message A {}"))
                        .recordNames(),
                contains("p.A"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message M { int32 a = 1 } | line 1, column
            message M { Nope a = 1; } | M.a: "Nope" is not defined
            message M { int32 a = 1; int32 b = 1; } | M.b: Field number 1 has already been used
            message M { int32 a = 0; } | must be positive
            message M { int32 a = 19000; } | M.a: The numbers 19000
            message M { int32 a = 536870912; } | M.a: The highest
            message M { int32 a = 1; reserved "a"; } | M.a: The name is reserved
            message M { reserved 1 to 5, 5; } | overlaps
            message M { int32 a_b = 1; int32 aB = 2; } | same JSON name
            message M { int32 a = 1 [default = 1]; } | Defaults are not allowed
            message M { int32 a = 1 [pakced = true]; } | FieldOptions has no field pakced
            message M { int32 a = 1 [deprecated = 7]; } | 7 is not a value of type bool
            message M { map<float, M> a = 1; } | A map key must be
            message M { oneof o { map<int32, M> a = 1; } } | A oneof cannot contain maps
            message M { oneof o {} } | A oneof needs a field
            message M { option map_entry = true; } | A map entry must be
            message M { extensions 1; } | not allowed in proto3
            message M {} extend M { optional group G = 1 {} } | cannot be a group
            enum E { A = 1; } | first value must be 0
            enum E { A = 0; B = 0; } | allow_alias
            enum E { A = 0; } enum F { A = 0; } | already defined
            option features.field_presence = EXPLICIT; | features need editions
            package a..b; | The package must be
            import "money.proto"; | "money.proto" is missing
            import "google/type/../api/http.proto"; | is missing
            /* open | comment is not closed
            """)
    void anInvalidSchemaNamesPlaceAndRule(String body, String error) {
        assertThat(rejection("syntax = 'proto3'; " + body), containsString(error));
    }

    @Test
    void whatIsNoSupportedSchemaIsRejected() {
        assertThat(rejection(" "), containsString("empty"));
        assertThat(rejection("nonsense"), containsString("neither .proto text nor"));
        assertThat(rejection("edition = '2019';"), containsString("2023 or 2024"));
        assertThat(
                rejection(Protos.base64(
                        FileDescriptorProto.newBuilder().setSyntax("editions").build())),
                containsString("2023 or 2024"));
        assertThat(rejection("import 'a';", new Import("a", "import 'a';")), containsString("imports itself"));
    }

    @Test
    void anImportedSchemaMayBreakRulesThatRecordsDoNotDependOn() {
        String text = "import 'unused.proto'; message M { optional int32 a = 1 [odd = 1]; reserved 1; }";
        assertThat(
                decode(ProtobufSchema.parse(new SchemaSource(text, List.of(), true)), hex("00 0801")), is("{'a':1}"));
        assertThat(
                ProtobufSchema.parse(new SchemaSource(RICH, List.of(), true)).canonical(),
                is(schema(RICH).canonical()));
    }
}
