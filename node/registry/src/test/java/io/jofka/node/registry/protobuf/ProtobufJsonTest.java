package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.decode;
import static io.jofka.node.registry.protobuf.Protos.descriptor;
import static io.jofka.node.registry.protobuf.Protos.encode;
import static io.jofka.node.registry.protobuf.Protos.hex;
import static io.jofka.node.registry.protobuf.Protos.link;
import static io.jofka.node.registry.protobuf.Protos.proto3;
import static io.jofka.node.registry.protobuf.Protos.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufJsonTest {
    private static final ParsedSchema SCHEMA = proto3("""
            import "google/protobuf/any.proto"; import "google/protobuf/duration.proto";
            import "google/protobuf/field_mask.proto"; import "google/protobuf/struct.proto";
            import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto";
            message M {
              string user_name = 1; int32 i = 2; uint64 u = 3; float f = 4; bool b = 5; bytes raw = 6; E e = 7;
              repeated Item items = 8; map<int32, string> m = 9; oneof o { string x = 10; int32 y = 11; }
              google.protobuf.Timestamp t = 12; google.protobuf.Duration d = 13; google.protobuf.Any any = 14;
              google.protobuf.Value v = 15; google.protobuf.Int64Value w = 16; google.protobuf.FieldMask mask = 17;
            }
            message Item { string sku = 1; }
            enum E { NEW = 0; PAID = 1; }
            """);

    @Test
    void zeroValuesAreShownButNotStored() {
        String json = "{'user_name':'','i':0,'u':'0','f':0.0,'b':false,'raw':'','e':'NEW','items':[],'m':{}}";
        assertThat(decode(SCHEMA, hex("00")), is(json));
        assertThat(encode(SCHEMA, json), is(hex("00")));
    }

    @Test
    void aFieldMaskKeepsUnderscoresThatCamelCaseCannotShow() {
        assertThat(decode(SCHEMA, encode(SCHEMA, "{'mask':'addressLine_1'}")), containsString("'addressLine_1'"));
    }

    @Test
    void theBytesDependOnNeitherOrderNorSpellingOfMembers() {
        assertThat(encode(SCHEMA, "\uFEFF{'y':0,'x':null,'i':'1e1','userName':'a'}"), is(hex("00 0a0161 100a 5800")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            u | 18446744073709551615
            f | 'NaN'
            raw | '-_8'
            e | 7
            t | '2025-01-31T12:00:00.5+01:00'
            t | '0001-01-01T00:00:00Z'
            d | '-0.0005s'
            d | '100s'
            w | 0
            mask | 'userName,items.sku'
            v | null
            v | {'a':[1.5,null,'s',true,{},[]]}
            any | {}
            any | {'sku':'a','@type':'x/Item'}
            any | {'value':{'value':'1s','@type':'x/google.protobuf.Duration'},'@type':'x/google.protobuf.Any'}
            """)
    void valuesHaveTheStandardJson(String field, String value) throws IOException {
        Descriptor type = link(descriptor(SCHEMA), BuiltInFiles.RUNTIME.values().toArray(FileDescriptor[]::new))
                .findMessageTypeByName("M");
        var known = JsonFormat.TypeRegistry.newBuilder().add(type).build();
        String json = "{'" + field + "':" + value + "}";
        var expected = DynamicMessage.newBuilder(type);
        JsonFormat.parser().usingTypeRegistry(known).merge(json.replace('\'', '"'), expected);
        byte[] data = encode(SCHEMA, json);
        assertThat(Arrays.copyOfRange(data, 1, data.length), is(expected.build().toByteArray()));
        String printed = JsonFormat.printer()
                .usingTypeRegistry(known)
                .omittingInsignificantWhitespace()
                .print(expected);
        assertThat(
                decode(SCHEMA, data, new JsonView(Set.of(field), JsonView.Longs.USUAL)),
                is(printed.replace('"', '\'')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [] | Expected an object
            {} {} | Expected only one
            {'i': | The JSON is malformed
            {'a/b':1} | /a~1b M has no such field. Its fields are: user_name, i,
            {'items':[{},{'sku':1}]} | /items/1/sku Expected a string
            {'items':[null]} | /items/0 Expected an object, but found null
            {'i':1.5} | /i Expected an integer
            {'i':2147483648} | /i The number is out of range for int32
            {'u':-1} | /u The number is out of range
            {'u':1.7122384128896236e+18} | /u This is a floating-point number
            {'f':1e39} | /f The number is out of range
            {'b':'true'} | /b Expected true or false
            {'raw':'?'} | /raw Expected bytes in base64
            {'x':'\\ud800'} | /x The string has an unpaired surrogate
            {'e':'OLD'} | /e Expected a value of the enum E: NEW, PAID
            {'m':{'a':''}} | /m/a The keys of this map must be of type int32
            {'m':{'1':'','1.0':''}} | /m/1.0 The member occurs more than once
            {'userName':'','user_name':''} | /user_name The member occurs more than once
            {'x':'','y':0} | /y Only one field of the oneof o
            {'t':'2025-02-30T00:00:00Z'} | /t Expected a timestamp
            {'d':'1m'} | /d Expected a duration
            {'any':{'sku':''}} | /any An Any needs
            {'any':{'@type':'x/Other','sku':''}} | /any The schema and its imports do not declare
            """)
    void wrongJsonNamesFieldAndRule(String json, String error) {
        assertThat(Protos.fault(() -> encode(SCHEMA, json)), startsWith(error));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00 4200 4203 0a01ff | /items/1/sku The string is not valid UTF-8
            00 0a05 61 | /user_name The data ends
            00 10 ffffffffffffffffff02 | /i A varint has more than 64 bits
            00 1001 00 | The data has an invalid field number
            00 6207 08ffffffffff7f | /t A timestamp must be
            00 720b 0a052f4974656d 12020801 | /any/sku Field 1 has wire type 0
            """)
    void wrongDataNamesFieldAndRule(String data, String error) {
        assertThat(Protos.fault(() -> Protos.check(SCHEMA, hex(data))), startsWith(error));
        assertThrows(InvalidValue.class, () -> decode(SCHEMA, hex(data)));
    }

    @Test
    void anAnyOfAnUnknownTypeKeepsItsBytes() {
        String json = "{'any':{'@type':'x/Other','@bytes':'CAE='}}";
        assertThat(decode(SCHEMA, encode(SCHEMA, json), new JsonView(Set.of("any"), JsonView.Longs.USUAL)), is(json));
    }

    @Test
    void aSearchSeesOnlyItsFieldsAndLongsAsNumbers() {
        byte[] data = encode(SCHEMA, "{'i':1,'u':'18446744073709551615','w':'-2','items':[{}]}");
        assertThat(
                decode(SCHEMA, data, new JsonView(Set.of("u", "w", "items"), JsonView.Longs.NUMBERS)),
                is("{'u':18446744073709551615,'items':[{'sku':''}],'w':-2}"));
    }

    @Test
    void csvCellsTakeTheTypeOfTheirField() {
        String cells =
                "{'user_name':'12','i':'','b':'true','e':'1','items':'[{}]','x':'','y':'3','t':'','d':'1s','w':'4'}";
        assertThat(
                encode(SCHEMA, cells, null, true),
                is(encode(SCHEMA, "{'user_name':'12','b':true,'e':'PAID','items':[{}],'y':3,'d':'1s','w':4}")));
        assertThat(encode(SCHEMA, "'{}'", null, true), is(hex("00")));
        assertThat(Protos.fault(() -> encode(SCHEMA, "{'b':'yes'}", null, true)), startsWith("/b "));
    }

    @Test
    void anEmptyCellSetsAMemberOfAOneofIfTheOthersAreNull() {
        assertThat(
                encode(SCHEMA, "{'i':'1','x':'','y':null,'d':'1s'}", null, true),
                is(encode(SCHEMA, "{'i':1,'x':'','d':'1s'}")));
        assertThat(encode(SCHEMA, "{'x':'','y':''}", null, true), is(encode(SCHEMA, "{}")));
    }

    @Test
    void proto2HasRequiredFieldsClosedEnumsGroupsAndExtensions() {
        ParsedSchema rich = schema(ProtobufSchemaTest.RICH);
        String json = "{'by_name':{},'g':{'u':'1'},'[a.b.more]':[-1]}";
        byte[] data = hex("0202 23 0801 24 a206 01 01");
        assertThat(encode(rich, json, "M", false), is(data));
        assertThat(decode(rich, data), is(json));
        assertThat(Protos.fault(() -> encode(rich, "{'g':{}}", "M", false)), is("/g/u The required field is missing."));
        assertThat(
                Protos.fault(() -> Protos.check(rich, hex("0202 23 24"))), is("/g/u The required field is missing."));
        assertThat(Protos.fault(() -> Protos.check(rich, hex("0202 0803"))), startsWith("/e 3 is not a value"));
    }

    @Test
    void aWellKnownTypeIsRecognizedByItsDefinition() {
        assertThat(decode(schema(Protos.base64(DurationProto.getDescriptor().toProto())), hex("00 0801")), is("'1s'"));
        assertThat(
                decode(proto3("package google.protobuf; message Duration { bool a = 1; }"), hex("00 0801")),
                is("{'a':true}"));
    }

    @Test
    void aMessageIsSelectedByAnUnambiguousName() {
        ParsedSchema nested = proto3("package p; message A { message X {} } message B { message X {} message Y {} }");
        for (String name : List.of("p.B.Y", "B.Y", "Y")) {
            assertThat(encode(nested, "{}", name, false), is(hex("04 02 02")));
        }
        assertThat(Protos.fault(() -> encode(nested, "{}", "X", false)), containsString("p.A.X, p.B.X"));
        assertThat(Protos.fault(() -> encode(proto3(""), "{}")), is("The schema declares no message."));
    }

    @Test
    void theExampleHasAllFieldsAndIsValid() {
        String example = SCHEMA.example(null).replace('"', '\'');
        assertThat(example, containsString("'items':[{'sku':''}],'m':{'0':''},'x':'','t':'1970-01-01T00:00:00Z'"));
        assertThat(decode(SCHEMA, encode(SCHEMA, example)), is(example));
    }
}
