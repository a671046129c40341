package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dead letters of other programs are decoded, found and returned to the topic that they came from. */
class DeadLettersIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("dead-letters"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String letter(String origin, int schemaId, String avro) {
        return "{'valueBase64':'" + TypedTopic.base64(TypedTopic.framed(schemaId, avro))
                + "','headers':[{'name':'kafka_dlt-original-topic','value':'" + origin + "'}]}";
    }

    @Test
    void aSearchDecodesByTheIdAndCountsWhatItCannotDecode() {
        int id = TypedTopic.create(node.api(), "orders", 1, "").register("-value", order(""));
        TypedTopic dead = TypedTopic.create(node.api(), "orders-dlt", 1, "");
        dead.produce(letter("orders", id, "f2c001"), letter("orders", 9_999, "02"))
                .orFail();
        JsonNode page = dead.search("contains", "12345", "origin", "true");
        assertThat(text(page.at("/records/0/origin/topic")), is("'orders'"));
        assertThat(page.findValuesAsText("offset"), contains("0"));
        assertThat(page.at("/progress/failed").asInt(), is(1));
    }

    @Test
    void aSearchSeesJsonInsideAString() {
        TypedTopic topic = TypedTopic.create(node.api(), "envelopes", 1, "");
        topic.produce("{'value':{'payload':'{\\'name\\':\\'M\\\\u00fcller\\'}'}}")
                .orFail();
        assertThat(topic.search("contains", "Müller").findValuesAsText("offset"), contains("0"));
    }

    @Test
    void aReplayLeavesOutTheLettersOfOtherTopics(@TempDir Path folder) {
        TypedTopic target = TypedTopic.create(node.api(), "mails", 1, "");
        TypedTopic.create(node.api(), "shared-dlt", 1, "")
                .produce(letter("mails", 9_999, "02"), letter("bills", 9_999, "04"))
                .orFail();
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(cli.run("topic copy shared-dlt mails").err(), containsString("--any-origin"));
        assertThat(target.column("offset"), contains("0"));
        cli.run("topic copy shared-dlt mails --any-origin").ok();
        assertThat(target.column("offset"), contains("0", "1"));
        assertThat(cli.run("topic copy shared-dlt mails").err(), containsString("--again"));
        assertThat(target.column("offset"), contains("0", "1"));
        cli.run("topic copy shared-dlt mails --again").ok();
        assertThat(target.column("offset"), contains("0", "1", "2"));

        String foreign = "{'target':'mails','records':[{'partition':0,'offset':1}]}";
        String copy = "/topics/shared-dlt/records/copy";
        assertThat(
                target.send("POST", copy + "?anyOrigin=false", foreign)
                        .json()
                        .path("otherOrigins")
                        .asInt(),
                is(1));
        assertThat(target.send("POST", copy, foreign).json().path("sentBefore").asInt(), is(1));
        assertThat(
                target.send("POST", copy + "?again=true", foreign)
                        .json()
                        .path("copied")
                        .asInt(),
                is(1));
    }

    @Test
    void eachLetterIsSentOnceAlsoByRetriesAndConcurrentCopies() {
        TypedTopic target = TypedTopic.create(node.api(), "bookings", 1, "");
        TypedTopic dead = TypedTopic.create(node.api(), "bookings-dlt", 1, "");
        String letter = letter("bookings", 9_999, "02");
        String body = "{'target':'bookings'}";
        dead.produce(letter, letter).orFail();
        String first = dead.with("Idempotency-Key", "monday")
                .post("/records/copy", body)
                .text();
        assertThat(
                dead.with("Idempotency-Key", "monday")
                        .post("/records/copy", body)
                        .text(),
                is(first));

        dead.produce(letter).orFail();
        IntStream.range(0, 4)
                .parallel()
                .forEach(i -> dead.with("Idempotency-Key", "friday-" + i).post("/records/copy", body));
        assertThat(target.column("offset"), contains("0", "1", "2"));

        dead.produce("{'value':'no letter'}").orFail();
        JsonNode page = dead.post("/records/copy", body).json();
        assertThat(page.path("sentBefore").asInt(), is(3));
        JsonNode last = dead.post("/records/copy?cursor=" + page.path("cursor").asText(), body)
                .json();
        assertThat(last.path("copied") + " " + last.path("atEnd"), is("1 true"));
    }

    @Test
    void aLetterWhoseEditIsStoredCountsAsSent() {
        TypedTopic target = TypedTopic.create(node.api(), "repairs", 1, "");
        TypedTopic dead = TypedTopic.create(node.api(), "repairs-dlt", 1, "");
        String letter = letter("repairs", 9_999, "02");
        dead.produce(letter, letter, letter, letter).orFail();
        String edit = "{'records':[{'value':'repaired'}]}";
        target.post("/records?original=repairs-dlt:0:0", edit).orFail();
        target.with("Idempotency-Key", "edit")
                .post("/records?original=repairs-dlt:0:1", edit)
                .orFail();
        target.post("/records/file?format=whole&original=repairs-dlt:0:2", "repaired")
                .orFail();
        target.post("/records?dryRun=true&original=repairs-dlt:0:3", edit).orFail();

        JsonNode copy = dead.post("/records/copy", "{'target':'repairs'}").json();
        assertThat(copy.path("sentBefore") + " " + copy.path("copied"), is("3 1"));
    }

    @Test
    void aCopyFiltersWithTheReaderVersionOfItsSearch() {
        TypedTopic topic = TypedTopic.create(node.api(), "renamed", 1, "'schema.value':'full'");
        topic.register("-value", order(""));
        topic.produce("{'value':{'n':1}}").orFail();
        topic.register("-value", order(",{'name':'currency','type':'string','default':'EUR'}"));
        JsonNode result = topic.post(
                        "/records/copy?dryRun=true&contains=EUR&readerVersion=latest", "{'target':'renamed'}")
                .json();
        assertThat(result.toString(), result.path("copied").asInt(), is(1));
    }
}
