package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.decode;
import static io.jofka.node.registry.protobuf.Protos.descriptor;
import static io.jofka.node.registry.protobuf.Protos.encode;
import static io.jofka.node.registry.protobuf.Protos.hex;
import static io.jofka.node.registry.protobuf.Protos.link;
import static io.jofka.node.registry.protobuf.Protos.proto3;
import static io.jofka.node.registry.protobuf.Protos.rejection;
import static io.jofka.node.registry.protobuf.Protos.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.sun.management.ThreadMXBean;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs that libraries or other registries get wrong, or that could exhaust a node. Time and allocation are capped. */
@Timeout(20)
class ProtobufCasesTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final ParsedSchema SCHEMA = proto3("""
            message First { string s = 1; int32 n = 2; First next = 3; }
            message Second { map<string, string> m = 1; message Inner { bool b = 1; } }""");

    private long allocatedBefore;

    @BeforeEach
    void startCounting() {
        allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
    }

    @AfterEach
    void allocationIsBounded() {
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore, lessThan(128L << 20));
    }

    private static String times(int count, String format) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> format.replace("#", "" + i).replace("@", "" + (i + 1)))
                .collect(Collectors.joining());
    }

    @Test
    void aByteOrderMarkAndCarriageReturnsAreAccepted() {
        assertThat(proto3("// c\rmessage M {}\r").recordNames(), contains("M"));
        assertThat(
                schema("\uFEFFsyntax = 'proto3'; // c\r\nmessage M {}\r\n//").canonical(),
                is(proto3("message M {}").canonical()));
    }

    @Test
    void deeplyNestedSchemasAreRejected() {
        ParsedSchema deepest = schema("message M {".repeat(100) + "}".repeat(100));
        assertThat(deepest.recordNames().size(), is(100));
        for (String text : List.of(
                "message M {".repeat(20_000) + "}".repeat(20_000),
                "option (a) = " + "{a:[".repeat(20_000),
                "option (a)" + ".(a)".repeat(20_000) + " = 1;",
                "message M { " + "map<a,".repeat(20_000))) {
            assertThat(rejection(text), containsString("100 levels"));
        }
    }

    @Test
    void aReservedNumberInUseIsRejected() {
        assertThat(
                rejection("message M { reserved 1 to 3; optional int32 a = 2; }"),
                is("M.a: The number 2 is reserved."));
    }

    @Test
    void aWrongWireTypeOrAnUnknownFieldFailsTheCheck() {
        assertThat(
                Protos.fault(() -> Protos.check(SCHEMA, hex("00 0801"))),
                is("/s Field 1 has wire type 0, but string needs 2."));
        assertThat(
                Protos.fault(() -> Protos.check(SCHEMA, hex("00 4801"))), is("First has no field with the number 9."));
        assertThat(decode(SCHEMA, hex("00 4801 1001")), is("{'s':'','n':1}"));
    }

    @Test
    void anArrayOrANumberIsNoString() {
        assertThat(Protos.fault(() -> encode(SCHEMA, "{'s':['x']}")), is("/s Expected a string, but found an array."));
        assertThat(Protos.fault(() -> encode(SCHEMA, "{'s':12}")), is("/s Expected a string, but found a number."));
    }

    @Test
    void dataWithoutIndexesIsTheFirstMessage() {
        Protos.check(SCHEMA, hex("0a0161"));
        assertThat(decode(SCHEMA, hex("0a0161")), is("{'s':'a','n':0}"));
        assertThat(decode(SCHEMA, hex("1000")), is("{'s':'','n':0}"));
        assertThat(decode(SCHEMA, hex("")), is("{'s':'','n':0}"));
    }

    @Test
    void fourIndexesAreToldFromATag() {
        ParsedSchema deep = proto3("message A { int32 a = 1; message B { message C { message D { int32 d = 1; } } } }");
        assertThat(decode(deep, hex("08 00000000 0801")), is("{'d':1}"));
        assertThat(decode(deep, hex("08 00")), is("{'a':0}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"01", "0201", "040201", "0204", "040204", "02 8080808020"})
    void negativeAndUnknownIndexesAreRejected(String data) {
        assertThat(Protos.fault(() -> Protos.check(SCHEMA, hex(data))), containsString("message indexes"));
    }

    @Test
    void mapEntriesCountAsForProtoc() {
        assertThat(encode(SCHEMA, "{'b':true}", "Inner", false), is(hex("040202 0801")));
        assertThat(SCHEMA.recordName(hex("040202"), 0, 3), is(Optional.of("Second.Inner")));
        assertThat("from a client that skips map entries", decode(SCHEMA, hex("040200 0801")), is("{'b':true}"));
    }

    @Test
    void theSerializedFormatHasFileOptionsAndReferences() {
        String money = "package c; message Money {}";
        ParsedSchema order = proto3(
                "import 'money.proto'; option java_package = 'x'; message Order { c.Money total = 1; }",
                new SchemaSource.Import("money.proto", money));
        FileDescriptor file = link(
                descriptor(order),
                link(descriptor(schema(money)).toBuilder()
                        .setName("money.proto")
                        .build()));
        assertThat(file.getOptions().getJavaPackage(), is("x"));
        assertThat(file.toProto().getMessageType(0).getField(0).getTypeName(), is(".c.Money"));
    }

    @Test
    void manyCommentsAreCheap() {
        assertThat(schema("//c\n".repeat(250_000) + "message M {}").recordNames(), contains("M"));
    }

    @Test
    void manyTopLevelMessagesAreRejected() {
        assertThat(rejection(times(60_000, "message M#{}")), containsString("5,000 top-level"));
    }

    @Test
    void manyDeclarationsAreRejected() {
        assertThat(rejection("enum E {" + times(60_000, "V#=#;") + "}"), containsString("50,000 declarations"));
    }

    @Test
    void longNamesAreNotMultiplied() {
        assertThat(
                rejection("package " + "p".repeat(1000) + "; enum E {" + times(10_000, "V#=#;") + "}"),
                containsString("4 MiB"));
        var file = FileDescriptorProto.newBuilder();
        var message = file.addMessageTypeBuilder().setName("M".repeat(300_000));
        IntStream.range(0, 10_000).forEach(i -> message.addNestedTypeBuilder().setName("N" + i));
        assertThat(rejection(Protos.base64(file.build())), containsString("1,024 characters"));
    }

    @Test
    void aLongChainOfDoublingMessagesIsNotExpanded() {
        ParsedSchema chain =
                schema(times(3000, "message M# { required M@ a = 1; required M@ b = 2; }") + "message M3001 {}");
        assertThat(chain.incompatibilities(chain, true, false), empty());
        assertThat(chain.example(null).length(), lessThan(2 << 20));
    }

    @Test
    void deeplyNestedValuesAreRejected() throws IOException {
        byte[] deepest = encode(SCHEMA, "{'next':".repeat(99) + "{}" + "}".repeat(99));
        assertThat(encode(SCHEMA, decode(SCHEMA, deepest)), is(deepest));
        byte[] deeper = new byte[deepest.length + 2];
        CodedOutputStream.newInstance(deeper).writeByteArray(3, deepest, 1, deepest.length - 1);
        assertThat(Protos.fault(() -> Protos.check(SCHEMA, deeper)), containsString("100 levels"));
        assertThat(Protos.fault(() -> decode(SCHEMA, deeper)), containsString("100 levels"));
        assertThat(Protos.fault(() -> decode(SCHEMA, hex("4b".repeat(100_000)))), containsString("100 levels"));
        assertThat(Protos.fault(() -> encode(SCHEMA, "{'next':".repeat(100_000))), containsString("100 levels"));
    }

    @Test
    void hugeLengthsAndExponentsAreRejected() {
        assertThat(Protos.fault(() -> Protos.check(SCHEMA, hex("00 0a ffffffff07"))), containsString("data ends"));
        assertThat(Protos.fault(() -> encode(SCHEMA, "{'n':1e2000000000}")), containsString("out of range"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "optional"})
    void emptyMessagesWithManyFieldsAreNotExpandedWithoutLimit(String label) {
        ParsedSchema wide = proto3(
                "message M { repeated Wide w = 1; } message Wide {" + times(2000, label + " bool f# = #;") + "}");
        assertThat(Protos.fault(() -> decode(wide, hex("00" + "0a00".repeat(20_000)))), containsString("too large"));
    }
}
