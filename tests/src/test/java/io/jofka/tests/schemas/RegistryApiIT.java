package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.RegistryCalls.documented;
import static io.jofka.tests.schemas.RegistryCalls.referencing;
import static io.jofka.tests.schemas.RegistryCalls.schema;
import static io.jofka.tests.schemas.RegistryCalls.symbols;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.TestNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The registry's API on one node: results, error codes and the messages that clients match. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegistryApiIT {
    private final TestNode node = TestNode.start("registry-api");
    private final RegistryCalls registry = new RegistryCalls(node);

    @AfterAll
    void stop() {
        node.close();
    }

    private void expect(String answer, String request, String... body) {
        assertThat(request, registry.ask(request, body), is(answer));
    }

    private int version(String request, String... body) {
        return registry.ok(request, body).path("version").asInt();
    }

    @Test
    void equalSchemasShareAnIdAndAreFoundInEveryWay() {
        int id = registry.register("eq-a", schema("'int'"));
        assertThat(registry.register("eq-a", schema("{ 'type': 'int' }", "'references':null", "'new':1")), is(id));
        assertThat(registry.register("eq-b", schema("'int'")), is(id));

        String guid = "ef524ea1-b91e-7317-3d93-8ade36c1db32"; // MD5 of "int" with its quotes
        String content = "'guid':'" + guid + "','schemaType':'AVRO','schema':'\\'int\\''}";
        String version = "{'subject':'eq-a','version':1,'id':" + id + "," + content;
        expect("{" + content, "GET /schemas/ids/" + id + "?subject=other&unknown=1");
        expect("{" + content.replace("}", ",'id':" + id + "}"), "GET /schemas/guids/" + guid);
        expect(version, "GET /subjects/eq-a/versions/-1");
        expect(version, "POST /subjects/eq-a?normalize=False&deleted=False", schema("'int'"));
        expect("[" + version + "]", "GET /schemas?subjectPrefix=eq-&limit=1&latestOnly=true");
        expect("'int'", "GET /subjects/eq-a/versions/latest/schema");
        expect("['eq-b']", "GET /subjects?subjectPrefix=:*:eq-&offset=1&limit=-1");
        expect("['eq-a','eq-b']", "GET /schemas/ids/" + id + "/subjects");
        expect("[{'subject':'eq-a','version':1}]", "GET /schemas/ids/" + id + "/versions?limit=1");
        expect("[]", "GET /associations/resources/-/orders?resourceType=topic");
        assertThat(registry.send("GET /contexts").header("content-type"), is(Optional.of(RegistryCalls.MEDIA_TYPE)));
        assertThat(registry.ask("GET /metrics"), containsString("jofka_registry_schemas"));
    }

    @Test
    void theSameTextInAnotherLanguageIsAnotherSchema() {
        String text = "{'type':'string','title':'t'}";
        JsonNode avro = registry.ok("POST /subjects/language-a/versions", schema(text));
        JsonNode json = registry.ok("POST /subjects/language-j/versions", schema(text, "'schemaType':'JSON'"));
        assertThat(json.path("schema"), is(avro.path("schema")));
        assertThat(json.path("guid"), not(avro.path("guid")));
        expect("409", "POST /subjects/language-j/versions", schema(text));
    }

    @Test
    void subjectsMayLookLikePaths() {
        for (String subject : List.of("../metrics", "https://example.com//a.json#b", "a+b c;d%2F", "ü".repeat(1_000))) {
            String encoded = URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
            registry.register(encoded, symbols("P"));
            assertThat(
                    registry.ok("POST /subjects/" + encoded, symbols("P"))
                            .path("subject")
                            .asText(),
                    is(subject));
        }
        for (String subject : List.of("a%00", ":.context:a", "%2E%2E", "s".repeat(1_001))) {
            expect("42208", "POST /subjects/" + subject + "/versions", symbols("P"));
        }
    }

    @Test
    void eachLevelChecksItsDirectionAndItsVersions() {
        registry.ok("PUT /config/levels", "{'compatibility':'none'}");
        registry.register("levels", symbols("AB"));
        registry.register("levels", symbols("BC"));
        Map.of(
                        "NONE",
                        "B C BC BCD ABC",
                        "BACKWARD",
                        "BC BCD ABC",
                        "BACKWARD_TRANSITIVE",
                        "ABC",
                        "FORWARD",
                        "B C BC",
                        "FORWARD_TRANSITIVE",
                        "B",
                        "FULL",
                        "BC",
                        "FULL_TRANSITIVE",
                        "")
                .forEach((level, accepted) -> {
                    registry.ok("PUT /config/levels", "{'compatibility':'" + level + "'}");
                    expect("{'compatibilityLevel':'" + level + "'}", "GET /config/levels");
                    assertThat(
                            level,
                            Stream.of("B", "C", "BC", "BCD", "ABC")
                                    .filter(each -> registry.ok(
                                                    "POST /compatibility/subjects/levels/versions", symbols(each))
                                            .path("is_compatible")
                                            .asBoolean())
                                    .collect(Collectors.joining(" ")),
                            is(accepted));
                });
        registry.ok("DELETE /config/levels");
        expect("40408", "GET /config/levels");
        expect("{'compatibilityLevel':'BACKWARD'}", "GET /config/levels?defaultToGlobal=true");
        expect(
                "{'is_compatible':true,'messages':[]}",
                "POST /compatibility/subjects/levels/versions/1?verbose=true",
                symbols("ABD"));
        assertThat(
                registry.send("POST /subjects/levels/versions", symbols("ABD")).text(),
                allOf(
                        containsString("'error_code':409,".replace('\'', '"')),
                        containsString("Schema being registered is incompatible with an earlier schema"),
                        containsString("Version 2")));
        expect("2", "DELETE /subjects/levels/versions/latest");
        assertThat(version("POST /subjects/levels/versions", symbols("ABD")), is(3));
    }

    @Test
    void deletionTakesTwoStepsAndNeverFreesAnId() {
        int id = registry.register("gone", symbols("G"));
        int highest = registry.register("gone", symbols("GH"));
        registry.ok("PUT /config/gone", "{'compatibility':'FULL'}");
        expect("40407", "DELETE /subjects/gone/versions/1?permanent=true");
        expect("1", "DELETE /subjects/gone/versions/1");
        expect("40406", "DELETE /subjects/gone/versions/1");
        expect("40402", "GET /subjects/gone/versions/1");
        expect("40403", "POST /subjects/gone", symbols("G"));
        assertThat(version("POST /subjects/gone?deleted=true", symbols("G")), is(1));
        expect("[1]", "GET /subjects/gone/versions?deletedOnly=true");
        expect("40405", "DELETE /subjects/gone?permanent=true");
        expect("[2]", "DELETE /subjects/gone");
        expect("40404", "DELETE /subjects/gone");
        expect("[]", "GET /subjects?subjectPrefix=gone");
        expect("['gone']", "GET /subjects?subjectPrefix=gone&deletedOnly=true");
        registry.ok("GET /schemas/ids/" + id);

        expect("[1,2]", "DELETE /subjects/gone?permanent=true");
        expect("40401", "DELETE /subjects/gone");
        expect("40408", "GET /config/gone");
        expect("40403", "GET /schemas/ids/" + id);
        expect("42205", "POST /subjects/gone/versions?import=true", symbols("X", "'id':" + id));
        registry.ok("POST /subjects/gone/versions?import=true", symbols("G", "'id':" + id));
        assertThat(registry.register("gone", symbols("GH")), greaterThan(highest));
    }

    @Test
    void referencesProtectWhatTheyName() {
        expect("42201", "POST /subjects/user/versions", referencing("lib"));
        registry.register("lib", symbols("L"));
        int id = registry.register("user", referencing("lib"));
        expect("[" + id + "]", "GET /subjects/lib/versions/1/referencedby");
        String generated = schema(
                "{'type':'record','name':'R','fields':[{'name':'e','type':{'type':'enum','name':'E','symbols':['L']}}]}");
        assertThat(registry.register("user", generated), is(id));
        expect("42206", "DELETE /subjects/lib");
        expect("[1]", "DELETE /subjects/user");
        expect("[]", "GET /subjects/lib/versions/1/referencedby");
        expect("[" + id + "]", "GET /subjects/lib/versions/1/referencedby?deleted=true");
        expect("[1]", "DELETE /subjects/lib");
        expect("42201", "POST /subjects/user/versions", referencing("lib"));
        expect("42206", "DELETE /subjects/lib?permanent=true");
        expect("[1]", "DELETE /subjects/user?permanent=true");
        expect("[1]", "DELETE /subjects/lib?permanent=true");
    }

    @Test
    void aSchemasOwnReferenceWinsOverAnOlderOneOfTheSameName() {
        registry.register("shared", symbols("S"));
        registry.register("middle", referencing("shared"));
        registry.register("shared", symbols("ST"));
        int id = registry.register(
                "top",
                schema(
                        "['R','E']",
                        "'references':[{'name':'R','subject':'middle','version':1},{'name':'E','subject':'shared','version':-1}]"));
        assertThat(registry.ask("GET /schemas/ids/" + id + "/schema?format=resolved"), containsString("['S','T']"));
    }

    @Test
    void aLookUpIgnoresWhatJavaGeneratorsAdd() {
        String record = "{'type':'record','name':'J','fields':[{'name':'s','type':%s}]}";
        registry.register("java", schema(record.replace("%s", "'string'")));
        assertThat(
                version(
                        "POST /subjects/java",
                        schema(record.replace("%s", "{'type':'string','avro.java.string':'String'}"))),
                is(1));
    }

    @Test
    void readOnlySubjectsStillAnswerProducers() {
        int id = registry.register("locked", symbols("K"));
        expect("40409", "GET /mode/locked");
        expect("{'mode':'READONLY'}", "PUT /mode/locked", "{'mode':'READONLY'}");
        assertThat(registry.register("locked", symbols("K")), is(id));
        expect("42205", "POST /subjects/locked/versions", symbols("KL"));
        expect("42205", "DELETE /subjects/locked");
        expect("42205", "PUT /config/locked", "{'compatibility':'NONE'}");
        expect("42205", "PUT /mode/locked", "{'mode':'IMPORT'}");
        registry.ok("PUT /mode/locked?force=true", "{'mode':'IMPORT'}");
        expect("{'mode':'IMPORT'}", "DELETE /mode/locked");
    }

    @Test
    void anImportKeepsWhatItIsGiven() {
        String versions = "POST /subjects/moved/versions";
        String badDefault = "{'type':'record','name':'M','fields':[{'name':'n','type':'int','default':null}]}";
        expect("42201", versions, schema(badDefault));
        expect("42205", versions, symbols("M", "'id':5000"));
        registry.ok("PUT /mode/moved", "{'mode':'IMPORT'}");
        expect("['moved']", "GET /subjects?configured=true&subjectPrefix=moved");
        expect("42205", versions, symbols("M"));
        registry.ok(versions + "?import=true&dryRun=true", referencing("later", "'id':5000"));
        registry.ok(versions + "?dryRun=true", symbols("N", "'id':5000"));
        String guid = UUID.randomUUID().toString();
        for (int round = 0; round < 2; round++) {
            registry.ok(versions, schema(badDefault, "'id':5000", "'version':7", "'guid':'" + guid + "'"));
            registry.ok(versions, symbols("M", "'id':4000", "'version':2", "'deleted':true"));
            assertThat(registry.register("moved", symbols("M", "'id':3000", "'version':3")), is(3000));
        }
        expect("[3,7]", "GET /subjects/moved/versions");
        registry.ok("GET /schemas/guids/" + guid);
        expect("42205", versions, symbols("N", "'id':5000"));
        expect("42205", versions, symbols("N", "'id':2000", "'version':7"));
        expect("42205", versions, symbols("N", "'id':2000", "'guid':'" + guid + "'"));
        expect("42205", "PUT /schemas/max-id", "{'maxId':9000}");
        expect("{'maxId':9000}", "PUT /schemas/max-id?import=true", "{'maxId':9000}");
        registry.ok("DELETE /mode/moved");
        assertThat(registry.register("moved", schema(badDefault)), is(5000));
        assertThat(registry.register("after-the-move", symbols("MN")), greaterThan(9000));
    }

    @Test
    void metadataAndRulesArePartOfTheSchemaAndInherited() {
        String versions = "POST /subjects/contract/versions";
        String rules = "'ruleSet':{'domainRules':[{'kind':'CONDITION','name':'r'}]}";
        assertThat(version(versions, symbols("T")), is(1));
        assertThat(
                version(versions, "{'metadata':{'properties':{'major':1,'a':'b'},'tags':null}," + rules + "}"), is(2));
        assertThat(version(versions, symbols("T", "'metadata':{'properties':{'a':'b','major':'1'}}")), is(2));
        assertThat(
                registry.ask(versions, symbols("TU")),
                containsString("'metadata':{'properties':{'a':'b','major':'1'}}," + rules));
        assertThat(version("POST /subjects/contract", symbols("TU")), is(3));

        registry.ok(
                "PUT /config/contract",
                "{'compatibilityGroup':'major','overrideMetadata':{'properties':{'owner':'o'}}}");
        expect("409", versions, symbols("V"));
        assertThat(version(versions, symbols("V", "'metadata':{'properties':{'major':'2'}}")), is(4));
        assertThat(version("GET /subjects/contract/metadata?key=major&value=1&key=a&value=b"), is(3));
        assertThat(version("GET /subjects/contract/metadata?key=owner&value=o"), is(4));
    }

    @Test
    void theGuidOfADeletedSchemaGetsNoOtherMeaning() {
        registry.register("answers", symbols("YN"));
        String guid = registry.ok("POST /subjects/poll/versions", referencing("answers"))
                .path("guid")
                .asText();
        for (String subject : List.of("poll", "answers")) {
            registry.ok("DELETE /subjects/" + subject);
            registry.ok("DELETE /subjects/" + subject + "?permanent=true");
        }
        registry.register("answers", symbols("NY"));
        registry.register("poll", referencing("answers"));
        registry.ok("PUT /mode/other-poll", "{'mode':'IMPORT'}");
        expect("42205", "POST /subjects/other-poll/versions", symbols("NY", "'id':77001,'guid':'" + guid + "'"));
        expect("40403", "GET /schemas/guids/" + guid);
    }

    @Test
    void theVersionInTheMetadataIsKeptCurrentAndHidesNoSchema() {
        String versions = "POST /subjects/numbered/versions";
        String numbered = "'metadata':{'properties':{'confluent:version':'#'}}";
        registry.ok(versions, symbols("A", numbered.replace('#', '1')));
        assertThat(registry.ask(versions, symbols("AB")), containsString(numbered.replace('#', '2')));
        assertThat(version(versions, symbols("A")), is(1));
        assertThat(version("POST /subjects/numbered", symbols("AB", numbered.replace('#', '0'))), is(2));
        assertThat(version(versions, symbols("AB", numbered.replace('#', '3'))), is(3));
    }

    @Test
    void rulesAreCheckedAndFoundByType() {
        for (String rules : List.of(
                "{}",
                "{'name':'r','mode':'write'}",
                "{'name':'r','mode':'UPGRADE'}",
                "{'name':'r','kind':'X'}",
                "{'name':'r','params':3}",
                "{'name':'r','tags':'PII'}",
                "{'name':'r'},{'name':'r'}")) {
            String ruleSet = "{'domainRules':[" + rules + "]}";
            expect("42210", "POST /subjects/ruled/versions", symbols("A", "'ruleSet':" + ruleSet));
            expect("42210", "PUT /config/ruled", "{'defaultRuleSet':" + ruleSet + "}");
        }
        registry.register(
                "ruled", symbols("A", "'ruleSet':{'migrationRules':[{'name':'r','mode':'UPGRADE','type':'JSONATA'}]}"));
        assertThat(registry.ok("GET /schemas?ruleType=JSONATA").findValuesAsText("subject"), is(List.of("ruled")));
        expect("[]", "GET /schemas?ruleType=OTHER");
    }

    @Test
    void optionsTakeEffectOrAreRefused() {
        registry.ok("PUT /config/options", "{'compatibility':'FULL','compatibilityGroup':'g','validateFields':false}");
        registry.ok("PUT /config/options", "{'compatibilityGroup':null}");
        expect("{'compatibilityLevel':'FULL'}", "GET /config/options");
        expect("42205", "PUT /config/options", "{'validateFields':true}");
        expect("42205", "PUT /config/options", "{'validateNewSchemas':false}");
        expect("42205", "DELETE /mode?recursive=true");
        expect("42205", "POST /subjects/options/versions", symbols("A", "'schemaTagsToAdd':[{'tags':['PII']}]"));
    }

    @Test
    void badInputIsRefusedAndStoresNothing() {
        String versions = "POST /subjects/bad/versions";
        expect("400", versions, "{'schema':");
        expect("422", versions, "[]");
        expect("422", versions, "{'schema':{'type':'int'}}");
        expect("422", versions, symbols("A", "'metadata':{'tags':3}"));
        expect("42201", versions, "{}");
        expect("42201", versions, schema("nonsense"));
        expect("42201", versions, symbols("A", "'schemaType':'XML'"));
        expect("42201", versions, symbols("A", "'references':[{}]"));
        expect("42201", versions, symbols("A", "'version':2"));
        expect("42209", versions, documented("x".repeat(1 << 20)));
        expect("42209", versions, "[".repeat(200));
        expect("42202", "GET /subjects/bad/versions/0");
        expect("42203", "PUT /config/bad", "{'compatibility':'SOME'}");
        expect("42203", "PUT /config/bad", "{'compatibilty':'NONE'}");
        expect("42204", "PUT /mode/bad", "{}");
        expect("400", "DELETE /subjects/bad?permanent=yes");
        expect("400", "GET /subjects/%FF/versions");
        expect("404", "GET /schemas/ids/x");
        expect("404", "GET /subjects/bad/unknown");
        expect("405", "PUT /subjects");
        expect("40401", "GET /subjects/bad/versions?deleted=true");
    }
}
