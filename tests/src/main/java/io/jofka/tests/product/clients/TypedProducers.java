package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.product.clients.SchemaVersions.Field;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.TypedFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A compacted topic of its own with schemas for keys and values, and its producers of the first and of the newest version. */
public final class TypedProducers {
    public static final String TOPIC = "typed";
    private static final String FIRST_VAT = "19";

    private final World world;
    private final boolean hasDefaults;
    private final SchemaVersions keys;
    private final SchemaVersions values;
    private TypedFacts facts = new TypedFacts();
    /** The ids of the values that have left out {@code vat}. */
    private final List<String> withoutVat = new ArrayList<>();

    /** The index of the first backup that has the topic; -1 while there is no topic. */
    private int firstBackup = -1;

    public TypedProducers(World world, String language) {
        this.world = world;
        hasDefaults = !language.equals("protobuf");
        Field id = new Field("id", "string", 1, "");
        keys = new SchemaVersions(language, id);
        values = new SchemaVersions(
                language,
                id,
                new Field("count", "int", 2, ""),
                new Field("price", "float", 3, ""),
                new Field("note", "string", 4, "''"),
                new Field("vat", "int", 5, FIRST_VAT));
    }

    public int firstBackup() {
        return firstBackup;
    }

    /** Does nothing if the topic exists. Its subjects outlive it. */
    public void create() {
        if (firstBackup >= 0) {
            return;
        }
        for (String part : List.of("key", "value")) {
            allowAllChanges(part);
            register(part);
        }
        Map<String, Object> configs = Map.of(
                "schema.key",
                "full",
                "schema.value",
                "full",
                "cleanup.policy",
                "compact",
                "max.compaction.lag.ms",
                TopicFacts.COMPACTION_LAG.toMillis(),
                "segment.bytes",
                1 << 20);
        world.api()
                .change(Request.post("/topics", Map.of("name", TOPIC, "partitions", 3, "configs", configs)))
                .expectOnce(true, "topic-already-exists");
        firstBackup = world.model().backups().size();
    }

    private void allowAllChanges(String part) {
        world.api()
                .change(Request.put("//config/" + TOPIC + "-" + part, Map.of("compatibility", "NONE")))
                .orFail();
    }

    /** Continues at a site without backups, from which a migration may have held back the compatibility levels. */
    public void switchSites() {
        firstBackup = Math.min(firstBackup, 0);
        List.of("key", "value").forEach(this::allowAllChanges);
    }

    public void delete() {
        world.api()
                .change(Request.delete("/topics/" + TOPIC))
                .expectOnce(firstBackup >= 0, "unknown-topic-or-partition");
        firstBackup = -1;
        facts = new TypedFacts();
    }

    /** @param change {@code key} adds a field to the keys; the others change the values */
    public void changeSchema(String change) {
        boolean isKey = change.equals("key");
        (isKey ? keys : values).change(isKey ? "add" : change);
        register(isKey ? "key" : "value");
    }

    private void register(String part) {
        Map<String, String> body = (part.equals("key") ? keys : values).registration();
        world.api()
                .change(Request.post("//subjects/" + TOPIC + "-" + part + "/versions", body))
                .orFail();
    }

    /** @param form {@code json}, {@code row} or {@code class} */
    public void produce(String key, String form, boolean ofNewest) {
        Map<String, Object> value = values.value(ofNewest, world.nextId());
        Map<String, String> cells = new TreeMap<>();
        value.forEach((name, member) -> cells.put(name, member.toString()));
        Map<String, Object> record = form.equals("class")
                ? encodeAsClass(key, value, ofNewest)
                : Map.of("key", Map.of("id", key), "value", form.equals("row") ? cells : value);
        JsonNode result = post(TOPIC, record, form.equals("row"));
        facts.acknowledge(
                new TypedFacts.Seen(
                        key,
                        result.path("partition").asInt(),
                        result.path("offset").asLong(),
                        cells),
                world.model().backups().size());
        if (!ofNewest && hasDefaults) {
            withoutVat.add(String.valueOf(value.get("id")));
        }
    }

    private JsonNode post(String topic, Map<String, Object> record, boolean isRow) {
        Request post =
                Request.post("/topics/" + topic + "/records?coerce=" + isRow, Map.of("records", List.of(record)));
        JsonNode response = world.api().send(post).orFail();
        Rule.ANSWER.check(response.at("/results/0").has("offset"), () -> post + " gets " + response);
        return response.at("/results/0");
    }

    /** Makes the request that the SDK makes for an object. */
    private Map<String, Object> encodeAsClass(String key, Map<String, Object> value, boolean ofNewest) {
        List<String> fields = values.fields(ofNewest).stream()
                .filter(field -> value.containsKey(field.name()))
                .map(field -> field.name() + ":" + field.type().replace("string", "text"))
                .toList();
        Map<String, String> plain =
                Map.of("keyJson", "{\"id\":\"" + key + "\"}", "valueJson", Rest.text(Rest.JSON.valueToTree(value)));
        Response sent = encode(plain, fields);
        // the class lacks a field, so its names fit several versions, and the problem asks for the right one
        boolean mustNameVersion =
                !ofNewest && values.hasReusedName() && sent.problem().equals("invalid-body");
        JsonNode response = (mustNameVersion
                        ? encode(
                                plain,
                                Stream.concat(fields.stream(), Stream.of("#:1")).toList())
                        : sent)
                .orFail();
        Rule.ANSWER.check(response.findValue("valueBase64") != null, () -> sent.request() + " gets " + response);
        return Map.of(
                "keyBase64",
                response.findPath("keyBase64").asText(),
                "valueBase64",
                response.findPath("valueBase64").asText());
    }

    private Response encode(Map<String, String> plain, List<String> fields) {
        return world.api()
                .send(Request.post(
                        "/topics/" + TOPIC + "/schemas/encode",
                        Map.of("records", List.of(plain), "keyFields", List.of("id:text"), "valueFields", fields)));
    }

    /** Checks the topic, if it exists. */
    public void check() {
        if (firstBackup >= 0) {
            checkRecords(TOPIC, Integer.MAX_VALUE);
        }
    }

    /** Checks a restored copy of the topic, in which new records must get the same keys. */
    public void checkCopy(String topic, int backup) {
        checkRecords(topic, backup);
        var _ = post(topic, Map.of("key", Map.of("id", "k1"), "value", values.value(false, world.nextId())), false);
        checkKeys(topic);
    }

    private void checkRecords(String topic, int backup) {
        List<TypedFacts.Seen> seen = new ArrayList<>();
        for (JsonNode record : read(topic, "")) {
            Map<String, String> fields = new HashMap<>();
            record.path("value").forEachEntry((name, member) -> fields.put(name, member.asText()));
            seen.add(new TypedFacts.Seen(
                    record.at("/key/id").asText(),
                    record.path("partition").asInt(),
                    record.path("offset").asLong(),
                    fields));
        }
        facts.checkComplete(seen, backup);
        checkKeys(topic);
        for (JsonNode record : read(topic, "&readerVersion=latest")) {
            Rule.MEANING.check(
                    record.has("value")
                            && (!withoutVat.contains(record.at("/value/id").asText())
                                    || record.at("/value/vat").asText().equals(FIRST_VAT)),
                    () -> "the newest version cannot read a record, or gives it another default: " + record);
        }
    }

    private void checkKeys(String topic) {
        for (JsonNode record : read(topic, "&format=base64")) {
            String base64 = record.path("keyBase64").asText();
            String key = new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1)
                    .replaceAll("(?s).*(k\\d).*", "$1");
            facts.checkKeyBytes(key, base64);
            facts.checkPartition(key, record.path("partition").asInt());
        }
    }

    /** Waits until compaction has left one record of each key, whichever versions they have. */
    public void awaitCompaction() {
        world.site().eventually(Rule.CLEANUP, () -> TOPIC + " still has " + read(TOPIC, ""), () -> {
            List<JsonNode> records = read(TOPIC, "");
            return records.stream()
                            .map(record -> record.at("/key/id"))
                            .distinct()
                            .count()
                    == records.size();
        });
    }

    private List<JsonNode> read(String topic, String parameters) {
        List<JsonNode> records = new ArrayList<>();
        var _ = RestReads.pages(
                world,
                "/topics/" + topic + "/records?maxRecords=1000" + parameters,
                Optional.empty(),
                page -> page.path("records").forEach(records::add));
        return records;
    }
}
