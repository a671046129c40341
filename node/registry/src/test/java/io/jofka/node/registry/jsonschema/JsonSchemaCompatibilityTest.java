package io.jofka.node.registry.jsonschema;

import static io.jofka.node.registry.jsonschema.JsonSchemas.repeat;
import static io.jofka.node.registry.jsonschema.JsonSchemas.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.registry.format.ParsedSchema;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonSchemaCompatibilityTest {
    private static final String PYDANTIC = """
            {$ref:'#/$defs/Order',$defs:{State:{enum:['new','paid'],title:'State',type:'string'},
             Card:{properties:{kind:{const:'card',type:'string'},last:{type:'integer'}},required:['kind','last'],type:'object'},
             Cash:{properties:{kind:{const:'cash',type:'string'}},required:['kind'],type:'object'},
             Gift:{properties:{kind:{const:'gift',type:'string'}},required:['kind'],type:'object'},
             Order:{title:'Order',type:'object',required:['id','pay'],properties:{id:{title:'Id',type:'string'},
              state:{allOf:[{$ref:'#/$defs/State'}],default:'new'},
              parent:{anyOf:[{$ref:'#/$defs/Order'},{type:'null'}],default:null},
              pay:{discriminator:{propertyName:'kind'},oneOf:[{$ref:'#/$defs/Card'},{$ref:'#/$defs/Cash'}]}}}}}""";
    private static final String ZOD = """
            {@2020,type:'object',additionalProperties:false,required:['id','pay'],properties:{id:{type:'string',pattern:'^(?!-).+$'},
             state:{type:'string',enum:['new','paid']},parts:{type:'array',items:{$ref:'#'}},previous:{$ref:'#/properties/state'},
             tags:{type:'object',propertyNames:{type:'string'},additionalProperties:{type:'integer'}},
             pay:{anyOf:[{type:'object',properties:{last:{type:'integer'}},additionalProperties:false},{type:'null'}]}}}""";

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        {type:'integer'}; {type:'number'}; has the type "integer"
        {type:'string'}; {oneOf:[{type:'null'},{type:'string'}]}; has the type "string"
        {anyOf:[{type:'null'},{type:'array'}]}; {type:['null','array','string']}; no alternative in anyOf
        {enum:['a']}; {enum:['b','a']}; rejects the value "b"
        {enum:['a']}; {type:'string',pattern:'a'}; has enum
        {maxLength:1}; {maxLength:2}; has maxLength 1
        {pattern:'a'}; {}; has pattern a
        {@4,minimum:1,exclusiveMinimum:true}; {@2020,minimum:1}; has minimum 1
        {multipleOf:0.1}; {multipleOf:0.01}; has multipleOf 0.1
        {required:['a']}; {}; At /a, the new schema requires this property
        {properties:{a:{type:'null'}}}; {}; allows any value for it
        {additionalProperties:false}; {properties:{a:{type:'null'}},additionalProperties:false}; does not allow this property
        {additionalProperties:false}; {}; has additionalProperties false
        {additionalProperties:{minimum:1}}; {additionalProperties:{minimum:0}}; At /*, the new schema has minimum 1
        {patternProperties:{a:{minimum:1}}}; {properties:{ab:{minimum:0}}}; At /ab
        {dependencies:{a:['b','c']}}; {@2019,dependentRequired:{a:['b']}}; has dependencies
        {items:[{}],additionalItems:false}; {@2020,prefixItems:[{},{type:'null'}],items:false}; At /1
        {uniqueItems:true}; {uniqueItems:false}; has uniqueItems true
        {contains:{minimum:1}}; {contains:{minimum:0}}; has contains
        {not:{enum:['a','b']}}; {not:{enum:['a']}}; has not
        {if:{required:['a']},then:{required:['b','c']}}; {if:{required:['a']},then:{required:['b']}}; At /c
        {oneOf:[{required:['a']},{required:['b']}]}; {anyOf:[{required:['a']},{required:['b']}]}; several alternatives
        {oneOf:[{required:['a']},{required:['b']}],required:['c']}; {oneOf:[{required:['b']},{required:['a']}]}; At /c
        {@2020,unevaluatedProperties:false}; {@2020,allOf:[{properties:{a:{minimum:1}}}],unevaluatedProperties:false}; At /a
        """)
    void wideningIsCompatibleAndNarrowingIsExplained(String narrow, String wide, String reason) {
        assertThat(reasons(narrow, wide, false), is(empty()));
        assertThat(reasons(wide, narrow, false), hasItem(containsString(reason)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        'paid'; 'paid','sent'; /state
        'integer'; 'number'; /pay/last
        ['id','pay']; ['pay']; /id
        """)
    void generatedSchemasCanBeWidened(String from, String to, String field) {
        for (String old : List.of(PYDANTIC, ZOD)) {
            String wide = old.replace(from, to).replace("Order", "Purchase");
            assertThat(reasons(old, wide, false), is(empty()));
            assertThat(reasons(wide, old, true), hasItem(startsWith("At " + field + ",")));
        }
    }

    @Test
    void manyModelsThatReferToEachOtherAreCompared() {
        String links = repeat(30, "p<i>:{anyOf:[{$ref:'#/$defs/d<i>'},{type:'null'}]}");
        String old = "{$ref:'#/$defs/d0',$defs:{"
                + repeat(30, "d<i>:{type:'object',properties:{" + links + ",s:{maxLength:<i>}}}") + "}}";
        assertThat(reasons(old, old.replace(":29", ":30"), false), is(empty()));
        assertThat(reasons(old, old.replace(":29", ":28"), false), contains(startsWith("At /p29/s,")));
    }

    @Test
    void aTaggedUnionCanGrow() {
        String grown = PYDANTIC.replace("oneOf:[", "oneOf:[{$ref:'#/$defs/Gift'},");
        assertThat(reasons(PYDANTIC, grown, false), is(empty()));
        assertThat(reasons(grown, PYDANTIC, true), hasItem(containsString("no alternative in oneOf")));
        String event =
                "{type:'object',required:['id','t'],properties:{id:{type:'string'},t:{const:'e<i>'},n:{type:'integer'}}}";
        assertThat(
                reasons("{oneOf:[" + repeat(150, event) + "]}", "{oneOf:[" + repeat(151, event) + "]}", false),
                is(empty()));
    }

    @Test
    void lenientLetsOnlyOptionalPropertiesComeAndGo() {
        for (String old : List.of(PYDANTIC, ZOD)) {
            String more = old.replace("last:{", "note:{type:'string'},last:{");
            assertThat(reasons(old, more, true), is(empty()));
            assertThat(reasons(more, old, true), is(empty()));
            assertThat(
                    old.equals(ZOD) ? reasons(more, old, false) : reasons(old, more, false),
                    contains(containsString("LENIENT")));
            assertThat(
                    reasons(more, more.replace("note:{type:'string'", "note:{type:'null'"), true),
                    contains(startsWith("At /pay/note")));
        }
        assertThat(
                reasons("{properties:{a:{}},required:['a']}", "{additionalProperties:false}", true),
                hasItem(startsWith("At /a")));
    }

    @Test
    void anUntaggedOneOfGrowsOnlyIfLenient() {
        String event = "{type:'object',required:['p<i>'],properties:{p<i>:{type:'string'}}}";
        String old = "{oneOf:[" + repeat(2, event) + "]}";
        String grown = "{oneOf:[" + repeat(3, event) + "]}";
        assertThat(reasons(old, grown, false), contains(containsString("several alternatives")));
        assertThat(reasons(old, grown, true), is(empty()));
    }

    @Test
    void aChangeInAReferenceIsFoundAndTheRemedyIsForTheNewSchema() {
        ParsedSchema old = schema("{items:{$ref:'a'}}", "a", "{required:['id']}");
        assertThat(
                old.incompatibilities(schema("{items:{$ref:'a'}}", "a", "{}"), false, false),
                contains(
                        "At /*/id, the old schema requires this property, but the new schema does not. Keep it required."));
    }

    @Test
    void aProofThatRestsOnAFailedOneIsForgotten() {
        String list =
                "$defs:{a:{items:{$ref:'#/$defs/b'},maxLength:1},b:{items:{$ref:'#/$defs/c'}},c:{items:{$ref:'#/$defs/a'}}}}";
        String c = "b:{$ref:'#/$defs/a'}},";
        assertThat(
                reasons(
                        "{properties:{a:{$ref:'#/$defs/c'},b:{type:'array',allOf:[{$ref:'#/$defs/a'}]}},"
                                + list.replace(":1", ":2"),
                        "{properties:{a:{anyOf:[{$ref:'#/$defs/c'},{}]}," + c + list,
                        false),
                is(not(empty())));
    }

    @Test
    void whatCannotBeComparedIsIncompatible() {
        String doubling = "{$ref:'#/$defs/d0',$defs:{"
                + repeat(40, "d<i>:{anyOf:[{$ref:'#/$defs/d<next>'},{$ref:'#/$defs/d<next>'}]}");
        assertThat(
                reasons(doubling + ",d40:{minimum:1}}}", doubling + ",d40:{minimum:0}}}", false),
                contains(containsString("cannot be compared")));
        assertThat(schema(doubling + ",d40:{}}}").example(null), is("{}"));
        assertThat(
                reasons("{}", "{$ref:'https://json-schema.org/draft/2020-12/schema'}", false),
                contains(containsString("$dynamicRef")));
    }

    private static List<String> reasons(String old, String changed, boolean lenient) {
        return schema(changed).incompatibilities(schema(old), true, lenient);
    }
}
