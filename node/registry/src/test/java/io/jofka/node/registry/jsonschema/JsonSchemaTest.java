package io.jofka.node.registry.jsonschema;

import static io.jofka.node.registry.jsonschema.JsonSchemas.json;
import static io.jofka.node.registry.jsonschema.JsonSchemas.rejection;
import static io.jofka.node.registry.jsonschema.JsonSchemas.schema;
import static io.jofka.node.registry.jsonschema.JsonSchemas.verdict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.TextNode;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonSchemaTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        {type:'integer'}; N; "N"
        {type:['integer','string']}; N; N
        {properties:{a:{type:'integer'},s:{type:'string'}}}; {"a":N,"b":N,"s":"N"}; {"a":"N","b":N,"s":"N"}
        {items:{properties:{a:{type:['null','number']}}}}; [{"a":1},{"a":N},{"a":-N}]; [{"a":1},{"a":"N"},{"a":"-N"}]
        {items:[{},{type:'integer'}]}; [N,N,N]; [N,"N",N]
        {anyOf:[{properties:{a:{type:'integer'}}},{required:['b']}]}; {"a":N}; {"a":N}
        """)
    void largeNumbersAreStringsWhereTheSchemaAllowsNoString(String text, String stored, String shown) {
        byte[] data = stored.replace("N", "9007199254740993").getBytes(UTF_8);
        JsonOut out = new JsonOut(8);

        schema(text).toJson(data, 0, data.length, JsonView.SAFE, out);

        assertThat(new String(out.array(), 0, out.length(), UTF_8), is(shown.replace("N", "9007199254740993")));
        assertThat(schema(text).fromJson(out.array(), 0, out.length(), null, false), is(data));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        {items:{properties:{'a/b':{type:'number'}}}}; [{},{'a/b':'1'}]; /1/a~1b Expected number, found string (type).
        {type:['string','null']}; 1; Expected string or null, found integer (type).
        {required:['a']}; {}; /a The property is missing (required).
        {additionalProperties:false}; {a:1}; /a The schema does not allow this property (additionalProperties).
        {propertyNames:{maxLength:1}}; {ab:1}; /ab The name of the property must match
        {dependencies:{a:['b']}}; {a:1}; /a The property also requires ["b"] (dependencies).
        {@2019,dependentRequired:{a:['b']}}; {a:1}; /a The property also requires ["b"] (dependentRequired).
        {@4,minimum:1,exclusiveMinimum:true}; 1; The number must be greater than 1 (minimum).
        {@6,if:true,then:false}; 1; ok
        {if:true,then:false}; 1; The schema allows no value here.
        {contains:{},minContains:2}; [1]; ok
            {prefixItems:[{}],items:false}; [1,2]; The array has more items
            {prefixItems:[false],items:[{}]}; [1]; ok
            {$ref:'#/definitions/007/a',definitions:{'007':{a:{type:'null'}}}}; null; ok
            {pattern:'(?i)^(?!b)ä+$'}; 'Ää'; ok
        {@2020,prefixItems:[{}],items:false}; [1,2]; The array has more items
        {@2020,contains:{const:1},maxContains:1}; [1,1]; Too many items match {"const":1} (maxContains).
        {@2020,allOf:[{properties:{a:{}}}],unevaluatedProperties:false}; {a:1,b:1}; /b The schema does not allow
        {anyOf:[{type:'null'},{minLength:2}]}; 'a'; The length of the string must be at least 2 (minLength).
        {anyOf:[{type:'null'},{type:'string'}]}; 1; The value matches no alternative (anyOf). Expected null
        {oneOf:[{properties:{t:{const:1}}},{properties:{t:{const:2}},required:['b']}]}; {t:2}; /b The property is missing
        {oneOf:[{type:'null'},{},{}]}; 1; The value matches more than one alternative (oneOf).
        {multipleOf:2}; 9007199254740993; The number must be a multiple of 2
        {multipleOf:0.01}; 19.99; ok
        {multipleOf:0.01}; 19.990000000000000000001; The number must be a multiple of 0.01
        {type:'integer',maximum:5}; 1e64; The number must be at most 5
        {type:'integer'}; 1.0000000000000000001; Expected integer, found number
        {const:{a:[1]}}; {a:[1.0]}; ok
        {enum:[1]}; '1'; The value must be one of [1] (enum).
        {uniqueItems:true}; [{a:1,b:2},{b:2,a:10e-1}]; The items must be unique
        {uniqueItems:true}; {a:1,b:1}; ok
        {maxLength:4294967296,format:'email'}; 'a'; ok
        {id:'x',$id:'order',notAllowed:['a'],false:1}; {a:1}; ok
        {$schema:'http://json-schema.org/schema#'}; 1; ok
        {$ref:'http://json-schema.org/draft-07/schema#'}; {minLength:-1}; /minLength The number must be at least 0
        true; {a:{b:1,'\\u0062':2}}; /a/b The member appears twice.
        true; {} {}; Invalid JSON at byte 3
        true; ``; Invalid JSON at byte 0
        """)
    void verdictsNamePointerAndRule(String schema, String value, String expected) {
        assertThat(verdict(schema(schema), value), startsWith(expected));
    }

    @Test
    void onlyValidUtf8IsAccepted() {
        assertThat(
                verdict(schema("{}"), new byte[] {'"', (byte) 0xc0, (byte) 0x80, '"'}),
                containsString("invalid UTF-8"));
        assertThat(verdict(schema("{}"), new byte[] {0, '1'}), startsWith("Invalid JSON"));
        assertThrows(
                InvalidValue.class,
                () -> schema("{}").toJson(new byte[] {'1', ','}, 0, 2, JsonView.PLAIN, new JsonOut(8)));
    }

    @Test
    void errorsAreEnglishInEveryLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            assertThat(
                    verdict(schema("{minItems:1000}"), "[]"),
                    is("The number of items must be at least 1000 (minItems)."));
            assertThat(
                    rejection("{title:1}"),
                    is("Invalid JSON Schema at #/title: Expected string, found integer (type)."));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void theCanonicalFormIgnoresOnlyLayoutAndMemberOrder() {
        ParsedSchema schema = schema("\ufeff{ title: '\\u00e9 \\n',\r\n enum: [1.0, 0.50, 1e30, null] }");
        assertThat(schema.text(), is(json("{title:'\\u00e9 \\n',enum:[1.0,0.50,1e30,null]}")));
        assertThat(schema.canonical(), is(json("{enum:[1,0.5,1E+30,null],title:'é \\u000a'}")));
        assertThat(schema.recordNames(), contains("é \n"));
        assertThat(
                schema("{$ref:'a'}", "a", "{b:1, a:2}").canonical(), is(json("{$ref:'a'}{a:'{\\'a\\':2,\\'b\\':1}'}")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.json",
                "./a.yaml",
                "../common/a.json",
                "/a",
                "com.acme.A",
                "urn:acme:a",
                "https://example.invalid/a"
            })
    void referencesResolveByTheirNames(String name) {
        for (String id : List.of("", "$id:'https://example.invalid/x/root',", "$id:'root',", "$id:'urn:acme:root',")) {
            ParsedSchema schema = schema(
                    "{" + id + "items:{$ref:'" + name + "#/definitions/a'}}",
                    "b.json",
                    "{type:'string'}",
                    name,
                    "{definitions:{a:{$ref:'b.json'}}}");
            assertThat(verdict(schema, "['a',1]"), startsWith("/1 Expected string"));
        }
    }

    @Test
    void schemasWithOneIdKeepTheirOwnDefinitions() {
        ParsedSchema schema = schema(
                "{$id:'urn:x',items:[{$ref:'a'},{$ref:'#/definitions/d'}],definitions:{d:{const:2}}}",
                "a",
                "{$id:'urn:x',allOf:[{$ref:'#/definitions/d'}],definitions:{d:{const:1}}}");
        assertThat(verdict(schema, "[1,2]"), is("ok"));
        assertThat(rejection("{}", "a", "true", "a", "false"), startsWith("Two different schemas"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        ^\\u0041\\u002e$; A.; Ab
        ^[\\uD83D\\uDE00-\\u{1F64F}]$; 😁; a
        ^\\p{Letter}\\p{Script=Greek}$; éα; éa
        ^\\s[\\S]$; `\u00a0a`; `\u00a0\u00a0`
        ^[\\w-.]+[^][[]$; a-.![; a!![
        ^(?<year>\\d{4})\\/|x; 2030/; 203/
        ^(?!\\.)(?!.*\\.\\.)[a-z.]+$; a.b; a..b
        ^(?!^[-+.]*$)[+-]?0*\\d*\\.?\\d*$; -1.5; -.
        ^(?=.*\\d|_).{3}; ab1; abc
        """)
    void patternsFollowEcmaScript(String pattern, String matching, String other) {
        ParsedSchema schema = schema("{pattern:" + TextNode.valueOf(pattern) + "}");
        assertThat(verdict(schema, "'" + matching + "'"), is("ok"));
        assertThat(verdict(schema, "'" + other + "'"), startsWith("The string must match"));
    }

    @Test
    void anImportedPatternThatCannotBeMatchedRejectsItsStrings() {
        ParsedSchema schema = JsonSchema.parse(new SchemaSource(json("{not:{pattern:'(?<=a)b'}}"), List.of(), true));
        assertThat(verdict(schema, "'ab'"), containsString("cannot be used"));
    }

    @Test
    void cellsAreReadAsJsonWhereNoStringIsAllowed() {
        ParsedSchema schema = schema("""
                {properties:{gone:{type:'integer'},n:{$ref:'#/$defs/n'},nil:{$ref:'#/$defs/n'},zip:{type:'string'},
                list:{type:'array'}},required:['nil'],$defs:{n:{anyOf:[{type:'number'},{type:'null'}]}}}""");
        assertThat(
                encode(schema, "{gone:'',n:'1.50',nil:'',zip:'12',list:'[1, 2]',other:'3'}", true),
                is(json("{n:1.50,nil:null,zip:'12',list:[1,2],other:'3'}")));
        assertThat(
                assertThrows(InvalidValue.class, () -> encode(schema, "{nil:'1,5'}", true))
                        .pointer(),
                is("/nil"));
        assertThat(
                assertThrows(InvalidValue.class, () -> encode(schema, "{nil:'1'}", false))
                        .pointer(),
                is("/nil"));
        assertThat(encode(schema("{type:'boolean'}"), "'true'", true), is("true"));
    }

    @Test
    void onlyWhiteSpaceIsRemovedFromValues() {
        assertThat(
                encode(schema("{}"), "\ufeff[ 0.10000000000000000000010,\r\n 1E400, 'é \\' \\\\' ]", false),
                is(json("[0.10000000000000000000010,1E400,'é \\' \\\\']")));
    }

    @Test
    void theExampleHasAllPropertiesAndEndsRecursion() {
        ParsedSchema schema = schema("""
                {type:'object',properties:{id:{type:'integer',exclusiveMinimum:3},day:{type:'string',format:'date'},
                share:{type:'number',exclusiveMinimum:0,exclusiveMaximum:1},state:{enum:['a','b'],default:'b'},
                note:{type:['null','string'],minLength:2},parts:{type:'array',items:{$ref:'#'}}}}""");
        assertThat(schema.example(null), is(json("{id:4,day:'2030-01-01',share:0.5,state:'b',note:'xx',parts:[]}")));
    }

    private static String encode(ParsedSchema schema, String value, boolean coerce) {
        byte[] bytes = json(value).getBytes(UTF_8);
        return new String(schema.fromJson(bytes, 0, bytes.length, null, coerce), UTF_8);
    }
}
