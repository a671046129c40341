package io.jofka.node.registry.avro;

import static io.jofka.node.registry.avro.AvroFixtures.encode;
import static io.jofka.node.registry.avro.AvroFixtures.field;
import static io.jofka.node.registry.avro.AvroFixtures.print;
import static io.jofka.node.registry.avro.AvroFixtures.quoted;
import static io.jofka.node.registry.avro.AvroFixtures.record;
import static io.jofka.node.registry.avro.AvroFixtures.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroSchemaTest {
    private static final List<SchemaSource.Import> IMPORTS = List.of(
            new SchemaSource.Import("a.Unit", quoted("{'type':'enum','name':'a.Unit','symbols':['KG']}")),
            new SchemaSource.Import("a.Item", quoted(record("a.Item", field("unit", "'Unit'")))));

    private static ParsedSchema referencing(String text) {
        return AvroSchema.parse(new SchemaSource(quoted(text), IMPORTS, false));
    }

    @Test
    void theTextIsCompactAndNamesReferencedTypesUnlessResolved() {
        ParsedSchema order =
                referencing("\uFEFF// orders\r\n" + record("b.Order", field("item", " 'a.Item'\r\n")) + "\r\n");
        assertThat(
                order.text(),
                is(
                        quoted(
                                "{'type':'record','name':'Order','namespace':'b','fields':[{'name':'item','type':'a.Item'}]}")));
        assertThat(order.text("unknown"), is(order.text()));
        assertThat(referencing(order.text()).canonical(), is(order.canonical()));
        ParsedSchema inlined = schema(order.text("resolved"));
        assertThat(inlined.example(null), is(quoted("{'item':{'unit':'KG'}}")));
        assertThat(inlined.canonical(), is(not(order.canonical())));
        assertThat(inlined.lookupForm(), is(order.lookupForm()));
    }

    @Test
    void referencedSchemasMayEachContainTheSameType() {
        String money = record("Money", field("cents", "'long'"));
        Function<String, ParsedSchema> withSecond = second -> AvroSchema.parse(new SchemaSource(
                quoted("['A','B']"),
                List.of(
                        new SchemaSource.Import("A", quoted(record("A", field("x", money)))),
                        new SchemaSource.Import("B", quoted(record("B", field("y", second))))),
                false));
        assertThat(withSecond.apply(money).recordNames(), contains("A", "B"));
        assertThat(
                assertThrows(InvalidSchema.class, () -> withSecond.apply(record("Money")))
                        .getMessage(),
                containsString("Money"));
    }

    @Test
    void aTypeThatIsUsedBeforeItsDefinitionIsPrintedAtItsFirstUse() {
        assertThat(
                schema(record("R", field("a", "'S'"), field("b", record("S")))).text(),
                is(quoted(record("R", field("a", record("S")), field("b", "'S'")))));
    }

    @Test
    void anOptionalEnumMayChangeItsNamespaceIfItsUnionStaysTheSame() {
        ParsedSchema before = schema("['null',{'type':'enum','name':'a.E','symbols':['A']}]");
        assertThat(
                schema("['null',{'type':'enum','name':'b.E','symbols':['A']}]").incompatibilities(before, true, false),
                is(empty()));
        assertThat(
                schema("['null',{'type':'enum','name':'b.E','symbols':['A']},'int']")
                        .incompatibilities(before, true, false),
                contains(containsString("aliases")));
    }

    @Test
    void aUnionOfRecordsNamesTheOneInTheData() {
        ParsedSchema events = referencing("['a.Item'," + record("Ping") + ",'null']");
        assertThat(events.recordNames(), contains("a.Item", "Ping"));
        assertThat(events.recordName(new byte[] {2}, 0, 1), is(Optional.of("Ping")));
        assertThat(events.recordName(new byte[] {4}, 0, 1), is(Optional.empty()));
    }

    /** Its hash is stored: if a new version of Avro changes this text, adapt the code and not the test. */
    @Test
    void theCanonicalFormNeverChanges() {
        String canonical =
                quoted("{'aliases':['P','x.Q'],'doc':'é','fields':[{'default':1E+1,'name':'f','type':'double'},"
                        + "{'name':'g','order':'ignore','type':['null','R',{'name':'F','namespace':'b','size':1,'type':'fixed'}]}],"
                        + "'name':'R','namespace':'a','type':'record','z':{'aliases':[2,1],'b':null}}");
        ParsedSchema written = schema("""
                {'z':{'b':null,'aliases':[2,1]},'type':'record','name':'a.R','doc':'é','aliases':['x.Q','a.P'],'fields':[
                  {'name':'f','type':{'type':'double'},'default':10.0,'order':'ascending'},
                  {'name':'g','order':'ignore','type':['null','a.R',{'type':'fixed','name':'b.F','size':1}]}]}""");
        assertThat(written.canonical(), is(canonical));
        assertThat(schema(canonical).canonical(), is(canonical));
    }

    @Test
    void onlyLookUpsIgnoreJavaStrings() {
        ParsedSchema generated = schema(
                "{'type':'map','avro.java.string':'String','values':{'type':'string','avro.java.string':'String'}}");
        ParsedSchema plain = schema("{'type':'map','values':'string'}");
        assertThat(generated.canonical(), is(not(plain.canonical())));
        assertThat(generated.lookupForm(), is(plain.lookupForm()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                        | exactly one JSON value
            'int' 'int'                                               | exactly one JSON value
            {'type':                                                  | line 1, column 9
            'Nope'                                                    | Nope
            {'type':'array','items':'Nope'}                           | Nope
            {'type':'record','name':'R','fields':[{'name':'f','type':'Nope'}]} | Nope
            {'type':'record','name':'R','fields':[{'name':'a-b','type':'int'}]} | a-b
            {'type':'record','name':'R'}                              | no fields
            ['int','int']                                             | Duplicate
            {'type':'fixed','name':'F','size':-1}                     | -1
            {'type':'enum','name':'E','symbols':['A'],'default':'B'}  | B
            {'type':'record','name':'R','fields':[{'name':'f','type':'int','default':null}]} | field R.f. Expected int, found null
            {'type':'record','name':'R','fields':[{'name':'f','type':'R','default':{}}]} | deeper than 100
            """)
    void anInvalidSchemaIsExplained(String text, String reason) {
        String message = assertThrows(InvalidSchema.class, () -> schema(text)).getMessage();
        assertThat(message, containsString(reason));
        assertThat(message, not(containsString("org.apache")));
    }

    @Test
    void anImportedSchemaKeepsInvalidNamesAndDefaultsAndCanBeReferenced() {
        String text = quoted(record("my-app.R", field("a-b", "'int','default':null")));
        ParsedSchema imported = AvroSchema.parse(new SchemaSource(text, List.of(), true));
        assertThat(imported.text(), containsString(quoted("'default':null")));
        assertThat(print(imported, encode(imported, "{'a-b':1}", false)), is(quoted("{'a-b':1}")));
        assertThat(
                assertThrows(InvalidValue.class, () -> encode(imported, "{}", false))
                        .pointer(),
                is("/a-b"));
        SchemaSource user = new SchemaSource(
                quoted(record("U", field("r", "'my-app.R'"))),
                List.of(new SchemaSource.Import("my-app.R", text)),
                false);
        assertThat(AvroSchema.parse(user).example(null), is(quoted("{'r':{'a-b':0}}")));
    }

    @Test
    void aReasonNamesFieldRuleAndRemedyInBothDirections() {
        ParsedSchema without = schema(record("R", field("items", "{'type':'array','items':" + record("I") + "}")));
        ParsedSchema with = schema(without.text().replace("[]", "[" + field("sku", "'int'") + "]"));
        assertThat(
                with.incompatibilities(without, true, false),
                contains("Field /items/*/sku: it has no default in the new schema and is missing in the old schema"
                        + " (READER_FIELD_MISSING_DEFAULT_VALUE). Give it a default."));
        assertThat(
                with.incompatibilities(without, false, false), contains(containsString("missing in the new schema")));
        assertThat(without.incompatibilities(with, true, false), is(empty()));
    }

    @Test
    void anExampleShowsEveryFieldAndEndsRecursion() {
        ParsedSchema tree = schema(record(
                "T",
                field("day", "['null',{'type':'int','logicalType':'date'}]"),
                field("tags", "{'type':'map','values':'string'}"),
                field("parent", "['T','null']"),
                field("children", "{'type':'array','items':'T'}")));
        assertThat(
                tree.example(null), is(quoted("{'day':'2026-01-31','tags':{'key':''},'parent':null,'children':[]}")));
    }
}
