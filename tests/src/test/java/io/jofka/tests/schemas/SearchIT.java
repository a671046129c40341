package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Searches and key lookups with a real registry. */
class SearchIT {
    private static TestNode node;
    private static Rest api;

    @BeforeAll
    static void start() {
        node = TestNode.start("search");
        api = node.api();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static int register(String subject, String schema) {
        return api.post(
                        "//subjects/" + subject + "/versions",
                        Rest.JSON
                                .createObjectNode()
                                .put("schema", schema.replace('\'', '"'))
                                .toString())
                .orFail()
                .json()
                .path("id")
                .asInt();
    }

    private static void produce(String topic, String records) {
        api.post("/topics/" + topic + "/records", ("{'records':[" + records + "]}").replace('\'', '"'))
                .orFail();
    }

    private static JsonNode get(String path, String lastValue) {
        return api.get("/topics/" + path + URLEncoder.encode(lastValue.replace('\'', '"'), StandardCharsets.UTF_8))
                .json();
    }

    @Test
    void scannedBytesCountAgainstTheQuotaThoughNothingMatches() {
        api.createTopic("large", 1, Map.of());
        produce("large", "{'value':'" + "x".repeat(500_000) + "'}");
        String quota = "{\"user\":\"ANONYMOUS\",\"limits\":{\"consumer_byte_rate\":%s}}";
        api.patch("/quotas", quota.replace("%s", "1000")).orFail();
        try {
            assertThat(get("large/records?valueContains=", "y").path("scanned").asInt(), is(1));
            assertThat(get("large/records?valueContains=", "y").path("status").asInt(), is(429));
            assertThat(get("large/records/latest?key=", "y").path("status").asInt(), is(429));
        } finally {
            api.patch("/quotas", quota.replace("%s", "null")).orFail();
        }
    }

    @Test
    void filtersSeeDecodedKeysAndValues() {
        api.createTopic("parcels", 2, Map.of("schema.key", "full", "schema.value", "full"));
        register("parcels-key", "'string'");
        register(
                "parcels-value",
                "{'type':'record','name':'P','fields':[{'name':'kg','type':'long'},{'name':'city','type':'string'}]}");
        produce(
                "parcels",
                "{'key':'a','value':{'kg':2,'city':'Oslo'}},{'key':'b','value':{'kg':31,'city':'Lima'}},{'key':'c','value':null}");
        Map.of(
                        "keyEquals=",
                        "b",
                        "valueContains=",
                        "'kg':31",
                        "jsonPointer=/kg&equals=",
                        "31",
                        "order=newest&where=",
                        "key == 'b' && value.kg > 30")
                .forEach((filter, value) -> assertThat(
                        filter, get("parcels/records?" + filter, value).findValuesAsText("city"), contains("Lima")));
        assertThat(get("parcels/records?format=base64&valueContains=", "31").findValues("valueBase64"), hasSize(1));
        assertThat(get("parcels/records/latest?key=", "c").path("code").asText(), is("KEY_DELETED"));
    }

    @Test
    void textIsFoundInAValueWhoseSchemaIdIsInAHeader() {
        api.createTopic("counts", 1, Map.of());
        String id = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(5)
                        .putInt(1, register("counts-value", "'long'"))
                        .array());
        produce(
                "counts",
                "{'valueBase64':'Mg=='},{'valueBase64':'Mg==','headers':[{'name':'__value_schema_id','valueBase64':'%s'}]}"
                        .formatted(id));
        assertThat(get("counts/records?valueContains=", "25").findValuesAsText("offset"), contains("1"));
    }

    @Test
    void theNewestRecordWinsWhicheverVersionItsKeyHas() {
        api.createTopic("users", 12, Map.of("schema.key", "full", "retention.ms", "-1"));
        String schema = "{'type':'record','name':'K','fields':[{'name':'id','type':'long'}%s]}";
        int first = register("users-key", schema.replace("%s", ""));
        int second = register("users-key", schema.replace("%s", ",{'name':'realm','type':'string','default':''}"));
        for (int day = 1; day <= 4; day++) {
            produce(
                    "users",
                    "{'key':{'id':7},'keySchemaId':%d,'value':'%d','timestamp':'2026-01-0%dT00:00:00Z'}"
                            .formatted(day % 2 == 0 ? second : first, day, day));
            assertThat(
                    get("users/records/latest?key=", "{ 'id': 7 }")
                            .path("value")
                            .asInt(),
                    is(day));
        }
        assertThat(get("users/records?keyEquals=", "{'id':7}").path("records").size(), is(4));
    }

    @Test
    void theNewestVersionOfAKeyIsFoundWhereLibrdkafkaPutsIt() {
        api.createTopic("devices", 12, Map.of("retention.ms", "-1"));
        for (int day = 1; day <= 2; day++) {
            int id = register("devices-key", day == 1 ? "'int'" : "'long'");
            StringJoiner records = new StringJoiner(",");
            for (int key = 0; key < 20; key++) {
                CRC32 crc = new CRC32();
                crc.update(TypedTopic.framed(id, "%02x".formatted(2 * key)));
                records.add(
                        "{'partition':%d,'key':%d,'keySchemaId':%d,'value':'%d','timestamp':'2026-01-0%dT00:00:00Z'}"
                                .formatted(crc.getValue() % 12, key, id, day, day));
            }
            produce("devices", records.toString());
        }
        for (int key = 0; key < 20; key++) {
            assertThat(
                    get("devices/records/latest?key=", "" + key).path("value").asInt(), is(2));
        }
    }

    @Test
    void aJsonKeyIsTheSameWithOtherSpacingOrderAndEscapes() {
        TypedTopic topic = TypedTopic.create(api, "sites", 12, "'retention.ms':-1");
        int id = topic.register("sites-key", "JSON", "{'type':'object'}")
                .path("id")
                .asInt();
        List<String> keys = List.of(
                "{'a':12,'b':['x']}", "{'b': ['x'], 'a': 12}", "{'a':12,'b':['\\u0078']}", "{'a':21,'b':['x']}");
        for (int day = 1; day <= keys.size(); day++) {
            byte[] json = keys.get(day - 1).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            produce(
                    "sites",
                    "{'keyBase64':'%s','value':'%d','timestamp':'2026-01-0%dT00:00:00Z'}"
                            .formatted(
                                    TypedTopic.base64(
                                            TypedTopic.framed(id, HexFormat.of().formatHex(json))),
                                    day,
                                    day));
            assertThat(
                    get("sites/records/latest?key=", keys.getFirst())
                            .path("value")
                            .asInt(),
                    is(Math.min(day, 3)));
        }
        assertThat(get("sites/records?keyEquals=", keys.get(1)).path("records").size(), is(3));
    }

    @Test
    void aJsonStringKeyIsFoundWithUnicodeEscapes() {
        TypedTopic topic = TypedTopic.create(api, "names", 3, "'schema.key':'full'");
        int id = topic.register("names-key", "JSON", "{'type':'string'}")
                .path("id")
                .asInt();
        String key = HexFormat.of().formatHex("\"Zo\\u00eb\"".getBytes(StandardCharsets.UTF_8));
        produce("names", "{'keyBase64':'" + TypedTopic.base64(TypedTopic.framed(id, key)) + "','value':'1'}");
        assertThat(get("names/records/latest?key=", "Zoë").path("value").asInt(), is(1));
    }

    @Test
    void keysWithTheSameBytesButAnotherMeaningDoNotMatch() {
        api.createTopic("numbers", 1, Map.of());
        int id = register("numbers-key", "'long'");
        String prefix = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(5).putInt(1, id).array());
        String eightBytes = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(8).putInt(1, id).array());
        produce(
                "numbers",
                "{'key':'2','value':'text'},{'keyBase64':'Mg==','value':'avro','headers':[{'name':'__key_schema_id','valueBase64':'%s'}]},{'keyBase64':'%s','value':'long'}"
                        .formatted(prefix, eightBytes));
        assertThat(get("numbers/records/latest?key=", "2").path("value").asText(), is("text"));
        assertThat(get("numbers/records?keyEquals=", "25").findValuesAsText("value"), not(hasItem("text")));
        assertThat(get("numbers/records/latest?key=", "25").path("value").asText(), is("avro"));
        assertThat(
                get("numbers/records/latest?keyBase64=", eightBytes).toString(),
                allOf(containsString("long"), not(containsString("keySchemaId")), not(containsString("keyError"))));
    }
}
