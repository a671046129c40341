package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.body;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Producers and readers of a subject with more than one change. */
class VersionHistoryIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("version-history"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic typed(String name) {
        return TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
    }

    private static String field(String name, int fallback) {
        return ",{'type':'int','default':" + fallback + ",'name':" + name + "}";
    }

    /** Posts the same row with each version, and returns the different values that the newest version reads. */
    private static List<String> readAfter(String name, String row, String... versions) {
        TypedTopic topic = typed(name);
        for (String fields : versions) {
            topic.register("-value", order(fields));
            topic.post("/records?coerce=true", body("{'value':" + row + "}")).orFail();
        }
        return topic.read("&readerVersion=latest").findValues("value").stream()
                .map(TypedTopic::text)
                .distinct()
                .toList();
    }

    @Test
    void aNameThatIsUsedAgainAfterARenameKeepsItsMeaning() {
        assertThat(
                readAfter(
                        "reused",
                        "{'n':1,'price':5}",
                        field("'price'", 0),
                        field("'net','aliases':['price']", 0),
                        field("'net'", 0) + field("'price'", 0)),
                contains("{'n':1,'net':5,'price':0}"));
    }

    @Test
    void aDefaultIsKeptWhenTheAliasOfItsFieldIsDropped() {
        assertThat(
                readAfter("dropped", "{'n':1}", field("'a'", 1), field("'b','aliases':['a']", 2), field("'b'", 2)),
                contains("{'n':1,'b':1}"));
    }

    @Test
    void aNullCellKeepsItsDefaultWhenTheFieldBecomesNullable() {
        assertThat(
                readAfter(
                        "nullable",
                        "{'n':'1','vat':null}",
                        field("'vat'", 19),
                        field("'vat'", 19).replace("'int'", "['int','null']")),
                contains("{'n':1,'vat':19}"));
    }

    @Test
    void aRollbackWithdrawsADefaultAndRetiringAVersionChangesNothing(@TempDir Path folder) {
        TypedTopic topic = typed("withdrawn");
        topic.register("-value", order(""));
        topic.produce("{'value':{'n':1}}").orFail();
        topic.register("-value", order(field("'vat'", 91)));
        topic.deleteSubject("-value/versions/2");
        topic.register("-value", order(field("'vat'", 19)));
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'n':1,'vat':19}"));
        topic.register("-value", order(field("'vat'", 7)));
        topic.deleteSubject("-value/versions/3");
        topic.deleteSubject("-value/versions/1");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("backup DIR/saved --topic withdrawn").ok();
        cli.run("restore DIR/saved --prefix old-").ok();
        assertThat(
                node.api()
                        .get("/topics/old-withdrawn/records?from=earliest&readerVersion=latest")
                        .text(),
                containsString("\"vat\":19"));
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'n':1,'vat':19}"));
    }

    @Test
    void aColumnThatAnOpenSchemaDropsIsStillConvertedAndChecked() {
        TypedTopic topic = typed("open");
        node.api()
                .put("//config/open-value", "{\"compatibilityPolicy\":\"LENIENT\"}")
                .orFail();
        topic.register("open-value", "JSON", "{'type':'object','properties':{'amount':{'type':'number'}}}");
        topic.register("open-value", "JSON", "{'type':'object','properties':{'note':{'type':'string'}}}");
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'amount':'12,50'}}"))
                        .status(),
                is(422));
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'amount':'1.5','note':'x'}}"))
                        .text(),
                containsString("No single version"));
        topic.post("/records?coerce=true", body("{'value':{'amount':'1.5'}}")).orFail();
        assertThat(topic.column("value"), contains("{'amount':1.5}"));
    }

    @Test
    void theRowsOfAFileDoNotGetDifferentDefaults() {
        TypedTopic topic = typed("mixed");
        topic.register("-value", order(",{'name':'cents','type':'int'}" + field("'vat'", 19)));
        topic.register("-value", order(",{'name':'cents','type':'long'}" + field("'vat'", 7)));
        String rows = body("{'value':{'n':'1','cents':'5'}},{'value':{'n':'2','cents':'5000000000'}}");
        assertThat(topic.post("/records?coerce=true", rows).text(), containsString("Name one version"));
        topic.post("/records?coerce=true&valueVersion=2", rows).orFail();
        assertThat(topic.read("").findValuesAsText("vat"), contains("7", "7"));
    }
}
