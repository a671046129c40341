package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.ScriptedServer.answer;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.cli.EmbeddedCli;
import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup, restore and import keep what every id means. */
class MovingSchemasIT {
    private static final String MONEY = "{'type':'enum','name':'Money','symbols':['EUR']}".replace('\'', '"');
    private static final String ORDER =
            "{'type':'record','name':'O','doc':'first','fields':[{'name':'in','type':'Money'}]}".replace('\'', '"');
    private static final String VALUE = "{\"in\":\"EUR\"}\n";

    @SuppressWarnings("NullAway.Init")
    private static TestNode source;

    @SuppressWarnings("NullAway.Init")
    private static EmbeddedCli old;

    private static String goneGuid = "";

    @BeforeAll
    static void start(@TempDir Path folder) {
        source = TestNode.start("moving-from");
        old = new EmbeddedCli(source.rest(), folder);
        old.run("topic create orders -p 1").ok();
        old.feed("untyped\n", "produce orders").ok();
        assertThat(old.run("backup DIR/early -o json").ok(), containsString("\"schemaVersions\":0"));
        old.feed(MONEY, "schema register shared/money -").ok();
        old.run("config set --topic orders schema.value=full").ok();
        for (String doc : List.of("first", "second")) {
            old.feed(ORDER.replace("first", doc), "schema register orders-value - -r Money=shared/money:1")
                    .ok();
            old.feed(VALUE, "produce orders").ok();
        }
        source.api()
                .post(
                        "//subjects/unrelated/versions",
                        "{\"schema\":\"\\\"int\\\"\",\"metadata\":{\"properties\":{\"owner\":\"ann\"}}}")
                .orFail();
        old.feed("\"long\"", "schema register gone -").ok();
        goneGuid = source.api()
                .get("//subjects/gone/versions/1")
                .json()
                .path("guid")
                .asText();
        old.run("topic create orphans -p 1").ok();
        source.api()
                .post("/topics/orphans/records", "{\"records\":[{\"value\":1,\"valueSchemaId\":5}]}")
                .orFail();
        Stream.of(
                        "schema delete gone",
                        "schema delete gone --permanent",
                        "schema delete orders-value --version 1",
                        "schema compatibility --set FULL",
                        "schema compatibility later --set NONE",
                        "schema mode orders-value --set READONLY",
                        "topic create copies -p 1",
                        "topic create empty -p 1")
                .forEach(line -> old.run(line).ok());
        old.feed(old.run("consume orders -e -f json").ok(), "produce copies -f json")
                .ok();
        old.run("topic create prices -p 1").ok();
        source.api()
                .post("/topics/prices/records", "{\"records\":[{\"valueBase64\":\"AAAAAAEA\"}]}")
                .orFail();
        assertThat(old.run("backup DIR/all -o json").ok(), containsString("\"schemaVersions\":4"));
    }

    @AfterAll
    static void stop() {
        source.close();
    }

    private static List<String> registry(TestNode node) {
        return Stream.of(
                        "schemas?deleted=true",
                        "schemas/max-id",
                        "subjects?configured=true",
                        "config",
                        "config/later",
                        "mode",
                        "mode/orders-value")
                .map(path -> node.api().get("//" + path).text())
                .toList();
    }

    @Test
    void aBackupOfSomeTopicsHasOnlyTheSchemasThatTheyUse() {
        assertThat(old.run("backup DIR/copies --topic copies -o json").ok(), containsString("\"schemaVersions\":3"));
        assertThat(old.run("backup DIR/empty --topic empty -o json").ok(), containsString("\"schemaVersions\":0"));
    }

    @Test
    void aTypedTopicIsRestoredWholeAndIsTypedAfterwards() {
        try (TestNode target = TestNode.start("moving-restore")) {
            EmbeddedCli cli = new EmbeddedCli(target.rest(), old.folder());
            cli.run("restore DIR/all --topic copies --no-schemas").ok();
            cli.run("restore DIR/all --dry-run").ok();
            assertThat(target.api().get("//subjects").text(), is("[]"));

            cli.run("restore DIR/all --topic orders").ok();
            assertThat(target.api().get("//subjects").text(), is("[\"orders-value\",\"shared/money\"]"));
            cli.run("restore DIR/all").ok();
            assertThat(registry(target), is(registry(source)));
            for (String members : List.of("\"id\":77,\"guid\":\"" + goneGuid + "\"", "\"id\":5")) {
                assertThat(importOther(target, members).text(), containsString("permanently deleted"));
            }
            cli.run("schema delete unrelated").ok();
            assertThat(cli.run("restore DIR/all").ok(), containsString("Added 1 schema version"));
            assertThat(registry(target), is(registry(source)));

            cli.run("restore DIR/all --topic orders --prefix old.").ok();
            for (String topic : List.of("orders", "old.orders")) {
                cli.feed("{}", "produce " + topic).failed(1);
                cli.feed(VALUE, "produce " + topic).ok();
                assertThat(cli.run("consume " + topic + " -e").ok(), is("untyped\n" + VALUE.repeat(3)));
            }
            anExistingTypedTopicGetsAllRecordsAndStaysTyped(cli);
        }
    }

    private static void anExistingTypedTopicGetsAllRecordsAndStaysTyped(EmbeddedCli cli) {
        cli.run("topic create new.orders -p 1 -c schema.value=id").ok();
        assertThat(
                cli.run("restore DIR/all --topic orders --prefix new.").ok(),
                containsString("has schema.value=id instead of the saved full"));
        assertThat(cli.run("consume new.orders -e").ok(), is("untyped\n" + VALUE.repeat(2)));
        cli.feed("{}", "produce new.orders").failed(1);
    }

    private static Rest.Answer importOther(TestNode node, String members) {
        return node.api()
                .post("//subjects/other/versions?import=true", "{\"schema\":\"\\\"boolean\\\"\"," + members + "}");
    }

    @Test
    void theIdAndGuidOfADeletedSchemaGetNoOtherMeaning() {
        try (TestNode target = TestNode.start("moving-deleted")) {
            EmbeddedCli cli = new EmbeddedCli(target.rest(), old.folder());
            for (String members : List.of("\"id\":77,\"guid\":\"" + goneGuid + "\"", "\"id\":5")) {
                importOther(target, members).orFail();
                for (String selection : List.of("", " --topic orphans")) {
                    assertThat(cli.run("restore DIR/all" + selection).failed(1), containsString("deleted permanently"));
                }
                assertThat(target.api().get("/topics/orphans").status(), is(404));
                cli.run("restore DIR/all --topic orders --dry-run").ok();
                cli.run("schema delete other").ok();
                cli.run("schema delete other --permanent").ok();
            }
        }
    }

    @Test
    void anImportContinuesAfterAnInterruptionAtEveryChange() throws IOException {
        AtomicInteger changes = new AtomicInteger();
        try (TestNode target = TestNode.start("moving-import");
                ScriptedServer proxy = new ScriptedServer(request -> {
                    Rest.Answer real = request.forward(target);
                    if (request.method().equals("GET") || request.target().contains("dryRun=true")) {
                        return real;
                    }
                    changes.incrementAndGet();
                    return answer(400, "{}");
                })) {
            EmbeddedCli cli = new EmbeddedCli(proxy.address(), old.folder());
            String line = "import registry --from " + source.rest();
            assertThat(cli.run(line + " --dry-run").ok(), is("Would import 4 schema versions of 3 subjects.\n"));
            // the highest id, the global settings, and three subjects, of which one brings what it references
            for (int change = 1; change <= 5; change++) {
                assertThat(cli.run(line).failed(6), containsString("repeat the command"));
                assertThat(changes.get(), is(change));
                assertThat(registry(target), everyItem(not(containsString("IMPORT"))));
            }
            cli.run(line).ok();
            assertThat(registry(target), is(registry(source)));
        }
    }

    @Test
    void aSubjectThatNeedsSeveralRequestsIsImportedAndRevivedWhole() throws IOException {
        String numbers = IntStream.rangeClosed(1, 105).boxed().toList().toString();
        try (TestNode target = TestNode.start("moving-long");
                ScriptedServer other = new ScriptedServer(request -> {
                    String path = request.target().split("\\?", 2)[0];
                    String number = path.substring(path.lastIndexOf('/') + 1);
                    if (path.startsWith("/subjects/long/versions/")) {
                        return answer(200, "{'version':" + number + ",'id':1,'schema':'\\'int\\''}");
                    }
                    return path.startsWith("/subjects")
                            ? answer(200, number.equals("versions") ? numbers : "['long']")
                            : answer(404, "{'error_code':404,'message':'Not found'}");
                })) {
            EmbeddedCli cli = new EmbeddedCli(target.rest(), old.folder());
            for (int round = 0; round < 2; round++) {
                String summary =
                        cli.run("import registry --from " + other.address()).ok();
                assertThat(summary, is("Imported 105 schema versions of 1 subject.\n"));
                assertThat(target.api().get("//subjects/long/versions").json().size(), is(105));
                cli.run("schema delete long").ok();
            }
        }
    }

    /** A registry below a path, without GUIDs or a list of all schemas, which returns two subjects at a time. */
    private static Rest.Answer foreign(ScriptedServer.Request request) {
        if (!Set.of("Bearer secret", "Basic a2V5OnNlY3JldA==").contains(request.authorization())) {
            return answer(401, "{'error_code':401,'message':'Unauthorized'}");
        }
        String json = switch (request.method() + " " + request.target().substring("/sr".length())) {
            case "GET /subjects?deleted=true&offset=0" -> "[':.test:a','bad']";
            case "GET /subjects?deleted=true&offset=2", "GET /subjects?deleted=true&offset=3" -> "['names']";
            case "GET /subjects/names/versions?deleted=true", "GET /subjects/bad/versions?deleted=true" -> "[3,5]";
            case "GET /subjects/names/versions", "GET /subjects/bad/versions" -> "[5]";
            case "GET /subjects/bad/versions/3?deleted=true" ->
                "{'version':3,'id':69,'schema':'" + "x".repeat(1_100_000) + "'}";
            case "GET /subjects/names/versions/3?deleted=true" -> "{'version':3,'id':2,'schema':'\\'bytes\\''}";
            case "GET /subjects/names/versions/5?deleted=true" -> "{'version':5,'id':70,'schema':'\\'string\\''}";
            case "GET /subjects/bad/versions/5?deleted=true" -> "{'version':5,'id':71,'schema':'{'}";
            case "GET /schemas/ids/71?fetchMaxId=true" -> "{'maxId':90}";
            case "GET /config/names" -> "{'compatibilityLevel':'FORWARD','alias':'other','validateFields':false}";
            case "GET /mode", "GET /mode/names" -> "{'mode':'READWRITE'}";
            default -> "";
        };
        return json.isEmpty() ? answer(404, "{'error_code':404,'message':'Not found'}") : answer(200, json);
    }

    @Test
    void anotherRegistryIsImportedWithItsOwnLoginAndConflictsChangeNothing() throws IOException {
        Files.writeString(old.folder().resolve("secret"), "secret\r\n");
        Set<String> sentToJofka = ConcurrentHashMap.newKeySet();
        try (TestNode target = TestNode.start("moving-foreign");
                ScriptedServer other = new ScriptedServer(MovingSchemasIT::foreign);
                ScriptedServer proxy = new ScriptedServer(request -> {
                    sentToJofka.add(request.authorization());
                    return request.forward(target);
                })) {
            EmbeddedCli cli = new EmbeddedCli(proxy.address(), old.folder());
            String line = "import registry --from " + other.address() + "/sr/";
            assertThat(
                    "the registry would accept this login",
                    cli.run(line + " --user key --password-file DIR/secret").failed(1),
                    containsString("Unauthorized"));
            assertThat(
                    cli.run(line + " --from-token-file DIR/secret").failed(1),
                    allOf(
                            containsString("context .test"),
                            containsString("alias=other"),
                            containsString("version 5 of bad")));
            assertThat(target.api().get("//subjects").text(), is("[]"));

            cli.run(line + " --from-user key --from-password-file DIR/secret --skip-unsupported")
                    .ok();
            assertThat(sentToJofka, contains(""));
            assertThat(
                    cli.run("schema describe names").ok().replaceAll(" +", " "),
                    allOf(
                            containsString("FORWARD"),
                            containsString("3 2 AVRO deleted"),
                            containsString("5 70 AVRO live")));
            assertThat(target.api().get("//mode/names").status(), is(404));
            assertThat(cli.feed("\"float\"", "schema register unrelated -").ok(), containsString("id 91"));

            List<String> before = registry(target);
            assertThat(
                    cli.run("import registry --skip-unsupported --from " + source.rest())
                            .failed(1),
                    allOf(containsString("with id 2"), containsString("version 1 of unrelated")));
            assertThat(
                    new EmbeddedCli(target.rest(), old.folder())
                            .run("restore DIR/all")
                            .failed(1),
                    containsString("subject 'orders-value' references is another schema here"));
            assertThat(registry(target), is(before));
            assertThat(target.api().get("/topics/orders").status(), is(404));
        }
    }

    @Test
    void aUserWithRightsToOneTopicSavesItsSchemasButCannotImport() throws IOException {
        Path users = Files.writeString(old.folder().resolve("users"), "admin:a-long-password\nann:a-long-password\n");
        Files.writeString(old.folder().resolve("password"), "a-long-password");
        String ann = " --user ann --password-file DIR/password";
        try (TestNode node = TestNode.start(NodeOptions.fresh("moving-rights")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()))) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), old.folder());
            cli.run("acl allow ann all topic orders" + ann.replace("ann", "admin"))
                    .ok();
            assertThat(cli.run("restore DIR/all --topic orders" + ann).failed(1), containsString("no right"));
            cli.run("restore DIR/all" + ann.replace("ann", "admin")).ok();
            assertThat(cli.run("consume orders -e" + ann).ok(), endsWith(VALUE));
            assertThat(
                    cli.run("backup DIR/own --topic orders -o json" + ann).ok(),
                    containsString("\"schemaVersions\":3"));
            assertThat(
                    old.run("import registry --from " + node.rest()
                                    + " --from-user ann --from-password-file DIR/password")
                            .failed(1),
                    containsString("FORBIDDEN"));
        }
    }

    @Test
    void aBackupThroughAGatewayThatHidesTheRegistryHasTheSchemas() throws IOException {
        try (ScriptedServer gateway = new ScriptedServer(request ->
                        request.target().contains("/schemas") ? answer(404, "{}") : request.forward(source));
                JofkaClient client = JofkaClient.connect(gateway.address().toString())) {
            assertThat(client.admin().schemas().ofTopic("empty").value().validation(), is("off"));
            EmbeddedCli cli = new EmbeddedCli(gateway.address(), old.folder());
            assertThat(cli.run("schema list").failed(1), containsString("no schema registry"));
            assertThat(cli.run("backup DIR/typed --topic orders -o json").ok(), containsString("\"schemaVersions\":3"));
        }
    }
}
