package io.jofka.node.registry.avro;

import static io.jofka.node.registry.avro.AvroFixtures.encode;
import static io.jofka.node.registry.avro.AvroFixtures.field;
import static io.jofka.node.registry.avro.AvroFixtures.print;
import static io.jofka.node.registry.avro.AvroFixtures.quoted;
import static io.jofka.node.registry.avro.AvroFixtures.record;
import static io.jofka.node.registry.avro.AvroFixtures.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroJsonTest {
    private static final ParsedSchema ORDER = schema(record(
            "Order",
            field("id", "'long'"),
            field("note", "['null','string'],'default':null"),
            field("paid", "'boolean','default':false"),
            field("day", "['null',{'type':'int','logicalType':'date'}]"),
            field("items", "{'type':'array','items':" + record("Item", field("price", "'int'")) + "},'default':[]")));

    /** Expands {@code long:time-micros} and {@code MONEY}. */
    private static ParsedSchema type(String text) {
        return schema(text.replaceAll("(\\w+):([a-z-]+)", "{'type':'$1','logicalType':'$2'}")
                .replace("MONEY", "{'type':'bytes','logicalType':'decimal','precision':5,'scale':2}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'long'                      | 9007199254740993              |
            'long'                      | '-9223372036854775808'        | -9223372036854775808
            ['null','long']             | '9007199254740993'            | 9007199254740993
            ['long','string']           | '1'                           |
            ['long','string']           | {'long':'1'}                  | 1
            ['long','string',{'type':'map','values':'string'}] | {'long':'1'} |
            MONEY                       | '-1.5'                        | -1.50
            'int'                       | 1.0e2                         | 100
            'float'                     | 0.1                           |
            ['null','double']           | 'NaN'                         |
            ['string','double']         | 'NaN'                         |
            ['string','double']         | {'double':'NaN'}              |
            ['null','string']           | {'string':'a'}                | 'a'
            ['int','long','string']     | {'long':1}                    |
            ['int','long','string']     | 'a'                           |
            ['int',{'type':'map','values':'int'}]        | {'int':1}          |
            ['int','long',{'type':'map','values':'int'}] | {'map':{'int':1}}  |
            ['int','long',{'type':'map','values':'int'}] | {'long':1,'lat':2} |
            ['null',{'type':'record','name':'Id','fields':[{'name':'Id','type':'int'}]}] | {'Id':1} |
            'bytes'                     | '/+8='                        |
            MONEY                       | -1.5                          | -1.50
            MONEY                       | 999.990                       | 999.99
            MONEY                       | 0e999999999                   | 0.00
            bytes:big-decimal           | 1e999999999                   | 1E+999999999
            int:date                    | 1                             | '1970-01-02'
            int:time-millis             | '12:30'                       | '12:30:00'
            long:timestamp-millis       | '2026-01-31 13:30:00.5+01:00' | '2026-01-31T12:30:00.500Z'
            ['null',long:timestamp-micros] | -1                         | '1969-12-31T23:59:59.999999Z'
            long:local-timestamp-nanos  | 1                             | '1970-01-01T00:00:00.000000001'
            string:date                 | 'ignored'                     |
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | 'P1Y1WT1H0.5S' | 'P12M7DT3600.500S'
            """)
    void aValueComesBackAsItWasSentOrInItsUsualForm(String type, String sent, @Nullable String usual) {
        ParsedSchema schema = type(type);
        assertThat(print(schema, encode(schema, sent, false)), is(quoted(usual == null ? sent : usual)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                 | 2147483648                  | 32 bits
            'long'                | 1.5                         | whole number
            'long'                | 1e999999999                 | 64 bits
            'long'                | 1.7122384128896236e+18      | floating-point
            'long'                | 1e2147483647                | 64 bits
            'long'                | 1e-999999999                | whole number
            'long'                | 1e99999999999               | exponent
            'int'                 | '1'                         | Expected int, found "1"
            'long'                | '9223372036854775808'       | 64 bits
            'long'                | '1.0'                       | Expected long, found "1.0"
            'long'                | '007'                       | Expected long
            'long'                | '+1'                        | Expected long
            'long'                | ''                          | Expected long
            ['int','long']        | '1'                         | found "1"
            MONEY                 | '1,5'                       | found "1,5"
            MONEY                 | '1.005'                     | at most 2 decimal places
            'long'                | 1 2                         | Invalid JSON
            'float'               | 1e39                        | out of range
            'double'              | '1.5'                       | Expected double
            'bytes'               | 'a b'                       | base64
            ['null','int']        | true                        | Expected [null, int], found a boolean
            ['int','long']        | 1                           | one of int, long
            ['int','long']        | {'int':1,'long':1}          | no other member
            MONEY                 | 1.005                       | at most 2 decimal places
            MONEY                 | 1e-999999999                | at most 2 decimal places
            MONEY                 | 1000                        | at most 5 digits
            MONEY                 | 1e999999999                 | at most 5 digits
            int:date              | '2026-02-30'                | such as
            int:time-millis       | 86400000                    | before 24:00
            long:timestamp-millis | '2026-01-31T12:30:00'       | such as
            long:timestamp-millis | '2026-02-29T12:30:00Z'      | such as
            long:timestamp-millis | '2026-01-31T12:30:00.0001Z' | decimal places
            long:timestamp-nanos  | '2300-01-01T00:00:00Z'      | out of range
            string:uuid           | '1-1-1-1-1'                 | uuid
            {'type':'fixed','name':'F','size':2}       | 'AA==' | Expected 2 bytes
            {'type':'enum','name':'E','symbols':['A'],'default':'A'} | 'B' | symbols A
            """)
    void anErrorNamesTheRule(String type, String json, String rule) {
        assertThat(
                assertThrows(InvalidValue.class, () -> encode(type(type), json, false))
                        .rule(),
                containsString(rule));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'day':null}                            | /id            | required
            {'id':''}                               | /id            | required
            {'id':'seven'}                          | /id            | Expected long
            {'id':1,'day':'46053'}                  | /day           | Expected a date such as
            {'id':1,'id':1}                         | /id            | twice
            {'id':1,'a/b':1}                        | /a~1b          | Unknown field
            {'items':[{'price':1},{'price':'2'}]}   | /items/1/price | Expected int
            """)
    void anErrorNamesTheField(String json, String pointer, String rule) {
        InvalidValue error = assertThrows(InvalidValue.class, () -> encode(ORDER, json, true));
        assertThat(error.pointer(), is(pointer));
        assertThat(error.rule(), containsString(rule));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'long'                           | 9007199254740993 | '9007199254740993'
            'int'                            | 1                | 1
            MONEY                            | 1.5              | '1.50'
            bytes:big-decimal                | 1e999            | '1E+999'
            long:timestamp-millis            | 0                | '1970-01-01T00:00:00Z'
            {'type':'array','items':'long'}  | [1,-2]           | ['1','-2']
            {'type':'map','values':['null','long']} | {'a':1,'b':null} | {'a':'1','b':null}
            ['long','string']                | 1                | {'long':'1'}
            ['long','string']                | '1'              | '1'
            [MONEY,'string']                 | 1                | {'bytes':'1.00'}
            ['int','long']                   | {'long':1}       | {'long':'1'}
            ['long','double']                | {'long':1}       | {'long':'1'}
            ['long',{'type':'map','values':'long'}]          | {'long':1} | {'long':'1'}
            ['long','string',{'type':'map','values':'long'}] | 1          | 1
            """)
    void longsAndDecimalsAreStringsOnRequestAndMeanTheSame(String type, String sent, String shown) {
        ParsedSchema schema = type(type);
        byte[] data = encode(schema, sent, false);
        assertThat(print(schema, data, JsonView.LONGS_AS_STRINGS), is(quoted(shown)));
        assertThat(encode(schema, shown, false), is(data));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'array','items':'long'} | [9007199254740991,-9007199254740991] | [9007199254740991,-9007199254740991]
            {'type':'array','items':'long'} | [9007199254740992,-9007199254740992] | ['9007199254740992','-9007199254740992']
            ['null','long']   | -9223372036854775808  | '-9223372036854775808'
            MONEY             | 1.5                   | 1.50
            bytes:big-decimal | 0.1234567890123456789 | '0.1234567890123456789'
            bytes:big-decimal | 1e-999                | '1E-999'
            ['long','string'] | 1                     | 1
            ['long','string'] | 9007199254740993      | {'long':'9007199254740993'}
            ['int','long']    | {'long':1}            | {'long':1}
            ['long','string',{'type':'map','values':'long'}] | 1 | 1
            """)
    void byDefaultOnlyWhatJavaScriptWouldRoundIsAString(String type, String sent, String shown) {
        ParsedSchema schema = type(type);
        byte[] data = encode(schema, sent, false);
        assertThat(print(schema, data, JsonView.SAFE), is(quoted(shown)));
        assertThat(encode(schema, shown, false), is(data));
    }

    @Test
    void aLongThatCannotBeAStringIsNotLeftToBeRounded() {
        ParsedSchema schema = type("['long','string',{'type':'map','values':'string'}]");
        byte[] data = encode(schema, "9007199254740993", false);
        assertThat(
                assertThrows(InvalidValue.class, () -> print(schema, data, JsonView.LONGS_AS_STRINGS))
                        .rule(),
                containsString("longs=number"));
    }

    @Test
    void fieldsComeInAnyOrderAndMissingOnesTakeTheirDefaults() {
        byte[] data = encode(ORDER, "{'day':null,'items':[{'price':3}],'\\u0069d':7}", false);
        assertThat(
                print(ORDER, data), is(quoted("{'id':7,'note':null,'paid':false,'day':null,'items':[{'price':3}]}")));
        assertThat(
                print(ORDER, data, new JsonView(Set.of("paid", "items"), JsonView.Longs.NUMBERS)),
                is(quoted("{'paid':false,'items':[{'price':3}]}")));
    }

    @Test
    void csvCellsTakeTheTypesOfTheirFields() {
        assertThat(
                print(
                        ORDER,
                        encode(
                                ORDER,
                                "{'id':'7','note':'12','paid':'TRUE','day':'2026-01-31','items':'[{\\'price\\':3}]'}",
                                true)),
                is(quoted("{'id':7,'note':'12','paid':true,'day':'2026-01-31','items':[{'price':3}]}")));
        assertThat(
                print(ORDER, encode(ORDER, "{'id':'7','note':'','paid':'','day':'','items':''}", true)),
                is(quoted("{'id':7,'note':'','paid':false,'day':null,'items':[]}")));
        assertThat(encode(type("'long'"), "'7'", true), is(new byte[] {14}));
    }
}
