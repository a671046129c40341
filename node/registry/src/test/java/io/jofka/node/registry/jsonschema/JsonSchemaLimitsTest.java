package io.jofka.node.registry.jsonschema;

import static io.jofka.node.registry.jsonschema.JsonSchemas.rejection;
import static io.jofka.node.registry.jsonschema.JsonSchemas.repeat;
import static io.jofka.node.registry.jsonschema.JsonSchemas.schema;
import static io.jofka.node.registry.jsonschema.JsonSchemas.verdict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import com.sun.management.ThreadMXBean;
import io.jofka.node.registry.format.ParsedSchema;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small inputs that would exhaust the libraries. Every test has a cap on time and on allocated bytes. */
@Timeout(60)
final class JsonSchemaLimitsTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();

    @AfterEach
    void allocationIsCapped() {
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore, lessThan(128L << 20));
    }

    @Test
    void nothingIsFetched() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                    .configureBlocking(false);
            String url = "http://127.0.0.1:" + server.socket().getLocalPort() + "/a";
            assertThat(rejection("{$ref:'" + url + "'}"), containsString("not among the schema's references"));
            assertThat(
                    rejection("{@2020,$dynamicRef:'" + url + "'}"),
                    containsString("not among the schema's references"));
            assertThat(rejection("{$schema:'" + url + "'}"), containsString("is not supported"));
            assertThat(
                    rejection("{@4,id:'" + url + "',not:{$ref:'#/a'}}"), containsString("does not point to a schema"));
            assertThat(server.accept(), is(nullValue()));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        {$ref:'classpath:draft-07/schema'}; not among the schema's references
        {$ref:'resource:/draft-07/schema'}; not among the schema's references
        {type:'nope'}; at #/type: The value must be one of
        {$ref:'#/$defs/a',$defs:{a:{type:'nope'}}}; at #/$defs/a/type:
        {$ref:'#/$defs/a',$defs:{a:{multipleOf:0}}}; greater than 0
        {$ref:'#/title',title:'a'}; does not point to a schema
        {$ref:'#missing'}; does not point to a schema
        {$ref:'#'}; form a loop
        {items:{anyOf:[{type:'null'},{not:{$ref:'#/items'}}]}}; form a loop
        {@2019,$recursiveRef:'#'}; form a loop
        {@2020,$dynamicAnchor:'a',$dynamicRef:'#a'}; form a loop
        {multipleOf:1e-2000000}; at #/multipleOf: A number may have
        {pattern:'((a{999}){999}){99}'}; at #/pattern: The pattern ((a{999}){999}){99} cannot be used: it is too large
        {patternProperties:{'a(?=b)':{}}}; lookaround
        {pattern:'(?<!a)b'}; lookaround
        {pattern:'^(?!a)b|c'}; all alternatives
        {pattern:'^(?!a)?b'}; cannot be used
        {pattern:'(a)\\\\1'}; backreferences
        {pattern:'[a'}; missing closing ]
        {type:'null',type:'null'}; appears twice
        []; Expected object or boolean
        """)
    void unusableSchemasAreRefused(String schema, String reason) {
        assertThat(rejection(schema), containsString(reason));
    }

    @Test
    void doublingAllOfRunsOutOfSteps() {
        String text = "{$ref:'#/$defs/d0',$defs:{"
                + repeat(20, "d<i>:{allOf:[{$ref:'#/$defs/d<next>'},{$ref:'#/$defs/d<next>'}]}");
        assertThat(verdict(schema(text + ",d20:{type:'integer'}}}"), "1"), startsWith("The check takes more than"));
    }

    @Test
    void exponentsAndDigitsAreBounded() {
        ParsedSchema schema = schema("{items:{multipleOf:2e-1000}}");
        for (String number : List.of("1e2000000", "1e-2000000", "1e99999999999", "1".repeat(100_000))) {
            assertThat(verdict(schema, "[" + number + "]"), startsWith("/0 A number may have at most"));
        }
        assertThat(verdict(schema, "[" + repeat(5_000, "1e1000") + "]"), is("ok"));
    }

    @Test
    void patternsTakeLinearTime() {
        String text = "'" + "ab".repeat(50_000);
        assertThat(verdict(schema("{pattern:'^(a|b)*$'}"), text + "'"), is("ok"));
        assertThat(verdict(schema("{pattern:'^([ab]+)+$'}"), text + "!'"), startsWith("The string must match"));
        String costly = "'[ab]{0,999}[ba]{0,999}c'";
        assertThat(verdict(schema("{pattern:" + costly + "}"), text + "'"), containsString("too many steps"));
        assertThat(
                verdict(schema("{patternProperties:{" + costly + ":{}}}"), "{" + text + "':1}"),
                containsString("too many steps"));
    }

    @Test
    void nestingEndsAtOneHundredLevels() {
        ParsedSchema schema = schema("{anyOf:[{type:'null'},{items:{$ref:'#'}}]}");
        assertThat(verdict(schema, "[".repeat(100) + "]".repeat(100)), is("ok"));
        assertThat(verdict(schema, "[".repeat(100_000)), containsString("deeper than 100"));
        assertThat(verdict(schema("{@2020,items:".repeat(99) + "{}" + "}".repeat(99)), "[]"), is("ok"));
        assertThat(rejection("{not:".repeat(20_000)), containsString("deeper than 100"));
        assertThat(
                rejection("{definitions:{" + repeat(2_000, "d<i>:{$ref:'#/definitions/d<next>'}") + ",d2000:{}}}"),
                containsString("chain of more than 100"));
    }

    @Test
    void smallTextsDoNotCompileToHugeSchemas() {
        assertThat(
                rejection("{allOf:[" + repeat(2_000, "{pattern:'<i>a{999}b{999}'}") + "]}"),
                containsString("too large"));
        assertThat(
                rejection(
                        "{properties:{" + "a".repeat(100_000) + ":{definitions:{" + repeat(5_000, "d<i>:{}") + "}}}}"),
                containsString("too large"));
    }

    @Test
    void nestedConditionsWithIdsAreCompiledOnce() {
        assertThat(
                verdict(schema("{$id:'a/b',if:true,then:".repeat(40) + "false" + "}".repeat(40)), "1"),
                containsString("no value"));
    }

    @Test
    void equalHashCodesDoNotSlowDownUniqueItems() {
        String items = IntStream.range(0, 50_000)
                .mapToObj(i -> String.valueOf(((long) i << 32) | i))
                .collect(Collectors.joining(","));
        assertThat(verdict(schema("{uniqueItems:true}"), ("[" + items + "]").getBytes(UTF_8)), is("ok"));
    }

    @Test
    void aLargeRecordYieldsOneViolation() {
        ParsedSchema schema = schema("{anyOf:[{type:'null'},{items:{type:'string'}}]}");
        assertThat(
                verdict(schema, ("[" + "1,".repeat(300_000) + "1]").getBytes(UTF_8)), startsWith("/0 Expected string"));
        assertThat(
                verdict(schema, ("[" + "true,".repeat(600_000) + "1]").getBytes(UTF_8)),
                containsString("at most 524288 values"));
    }
}
