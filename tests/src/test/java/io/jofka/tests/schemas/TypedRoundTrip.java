package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random records for a schema of each language, and what a generated JavaScript client makes of them. JSON has ' for ". */
final class TypedRoundTrip {
    static final Map<String, String> SCHEMAS = Map.of(
            "AVRO",
            "{'type':'record','name':'R','fields':[{'name':'id','type':'long'},{'name':'s','type':'string'},"
                    + "{'name':'ids','type':{'type':'array','items':['long','string']}},"
                    + "{'name':'sum','type':{'type':'bytes','logicalType':'decimal','precision':30,'scale':2}}]}",
            "PROTOBUF",
            "syntax = 'proto3'; message R { int64 id = 1; string s = 2; repeated sint64 ids = 3; double sum = 4; }",
            "JSON",
            "{'type':'object','properties':{'id':{'type':'integer'},'s':{'type':'string'},"
                    + "'ids':{'type':'array','items':{'type':'integer'}},'sum':{'type':'number'}}}");

    private static final List<String> TEXTS = List.of("", "[7]", "null", "9007199254740993", "é");
    private static final List<String> HEADERS = List.of(
            "", "{'name':'a'}", "{'name':'a','value':''},{'name':'a','valueBase64':'/wA='},{'name':'a','value':'{}'}");

    private TypedRoundTrip() {}

    static String[] records(Random random, int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> "{"
                        + (random.nextBoolean() ? "'key':" + value(random) + "," : "")
                        + (random.nextInt(5) == 0 ? "'tombstone':true" : "'value':" + value(random))
                        + ",'headers':[" + HEADERS.get(random.nextInt(HEADERS.size())) + "]}")
                .toArray(String[]::new);
    }

    private static String value(Random random) {
        String ids = IntStream.range(0, random.nextInt(3))
                .mapToObj(_ -> Long.toString(number(random)))
                .collect(Collectors.joining(","));
        // JavaScript drops a trailing zero, which would change the text of JSON
        BigDecimal sum = BigDecimal.valueOf(number(random) | 1, 2);
        return "{'id':%d,'s':'%s','ids':[%s],'sum':%s}"
                .formatted(number(random), TEXTS.get(random.nextInt(TEXTS.size())), ids, sum.toPlainString());
    }

    private static long number(Random random) {
        return random.nextLong() >> (random.nextBoolean() ? random.nextInt(12) : random.nextInt(40, 64));
    }

    /** The records without their null members, and with each number as a double has it. */
    static String[] throughJavaScript(JsonNode records) {
        records.forEach(record -> ((ObjectNode) record)
                .properties()
                .removeIf(member -> member.getValue().isNull()));
        return records.valueStream().map(TypedRoundTrip::rounded).toArray(String[]::new);
    }

    private static String rounded(JsonNode json) {
        if (json.isNumber()) {
            return BigDecimal.valueOf(json.doubleValue()).stripTrailingZeros().toPlainString();
        } else if (json.isArray()) {
            return json.valueStream().map(TypedRoundTrip::rounded).collect(Collectors.joining(",", "[", "]"));
        } else if (json.isObject()) {
            return json.propertyStream()
                    .map(member -> "'" + member.getKey() + "':" + rounded(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return text(json);
    }
}
