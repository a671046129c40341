package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.proto3;
import static io.jofka.node.registry.protobuf.Protos.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufCompatibilityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional int32 a = 1; | optional string b = 2; | |
            optional int32 a = 1; | optional uint64 b = 1; | |
            map<int32, M> a = 1; | map<int64, M> b = 1; | |
            optional string a = 1; | repeated string a = 1; | |
            optional int32 a = 1; | oneof o { int32 a = 1; } | |
            oneof o { int32 a = 1; } | reserved 1; | |
            optional int32 a = 1; | optional sint32 a = 1; | M.a (1) changed from int32 to sint32 | from int32 to sint32
            optional float a = 1; | optional fixed32 a = 1; | from float to fixed32 | from float to fixed32
            optional M a = 1; | optional N a = 1; | from M to N | from M to N
            map<int32, M> a = 1; | map<int32, N> a = 1; | from M to N | from M to N
            optional bytes a = 1; | optional string a = 1; | UTF-8 |
            repeated int32 a = 1; | optional int32 a = 1; | A list cannot |
            optional int32 a = 1; | required int32 a = 1; | old records may lack it |
            required int32 a = 1; | reserved 1; | was removed | required by the old schema
            message X {} | reserved 1; | Message M.X was removed |
            oneof o { M a = 1; M b = 2; } | oneof o { M a = 1; } | removed from a oneof |
            optional M a = 1; optional M b = 2; | oneof o { M a = 1; M b = 2; } | now shares a oneof with a |
            required E e = 1; enum E { A = 0; } | required E e = 1; enum E { A = 0; B = 1; } | | old schema lacks values
            """)
    void aChangeIsJudgedInBothDirections(
            String before, String after, @Nullable String backward, @Nullable String forward) {
        ParsedSchema old = schema("message M { " + before + " } message N {}");
        ParsedSchema changed = schema("message N {} message M { " + after + " }");
        assertReason(changed.incompatibilities(old, true, false), backward);
        assertReason(old.incompatibilities(changed, false, false), forward);
    }

    private static void assertReason(List<String> reasons, @Nullable String expected) {
        if (expected == null) {
            assertThat(reasons, empty());
        } else {
            assertThat(reasons, contains(containsString(expected)));
        }
    }

    @Test
    void thePackageMustStay() {
        assertReason(schema("package b;").incompatibilities(schema("package a;"), true, false), "from \"a\" to \"b\"");
    }

    @Test
    void importedMessagesAreComparedToo() {
        String text = "import 'i'; message M { I i = 1; }";
        ParsedSchema old =
                proto3(text, new SchemaSource.Import("i", "message I { optional int32 a = 1; } message Unused {}"));
        ParsedSchema changed = proto3(text, new SchemaSource.Import("i", "message I { optional string a = 1; }"));
        assertReason(changed.incompatibilities(old, true, false), "I.a (1) changed from int32 to string");
    }
}
