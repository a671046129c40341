package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.order;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record that is read, edited and sent again keeps its encoding. */
class EditedRecordsIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("edited-records"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aSubjectEncodesAlthoughTheTopicRequiresNoSchema(@TempDir Path folder) {
        TypedTopic topic = TypedTopic.create(node.api(), "optional", 1, "");
        int id = topic.register("-value", order(""));
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.feed("{\"n\":1}", "produce optional").ok();
        assertThat(cli.feed("text", "produce optional").failed(1), containsString("--raw"));
        cli.feed("{\"n\":1}", "produce optional --raw").ok();
        assertThat(topic.column("valueSchemaId"), contains("" + id, ""));
    }

    @Test
    void aRefundStaysARefund(@TempDir Path folder) {
        TypedTopic topic = TypedTopic.create(node.api(), "payments", 1, "'schema.value':'full'");
        topic.register(
                "payments-value",
                "PROTOBUF",
                "syntax = 'proto3'; message Charge { int32 n = 1; } message Refund { int32 n = 1; }");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(cli.feed("{\"n\":1}", "produce payments").failed(1), containsString("--message"));
        cli.feed("{\"n\":1}", "produce payments -k k --message Refund").ok();

        cli.feed("{\"n\":2}", "produce payments --original 0:0").ok();
        topic.post("/records?original=0:1", "{'records':[{'value':{'n':3}}]}").orFail();
        assertThat(topic.column("valueMessage"), contains("'Refund'", "'Refund'", "'Refund'"));
        assertThat(topic.column("key"), contains("'k'", "'k'", "'k'"));
    }

    @Test
    void oneRowDoesNotDecideTheMessageOfTheOthers(@TempDir Path folder) throws IOException {
        TypedTopic topic = TypedTopic.create(node.api(), "mixed", 1, "");
        topic.register(
                "mixed-value",
                "PROTOBUF",
                "syntax = 'proto3'; message Charge { int32 n = 1; string memo = 2; } message Refund { int32 n = 1; }");
        Path file = folder.resolve("rows.csv");
        Files.writeString(file, "n,memo\n1,m\n2,\n");
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("produce mixed -f csv DIR/rows.csv")
                        .failed(1),
                containsString(file + ": Line 3: The value fits the messages Charge and Refund"));
    }

    @Test
    void anEditIsOneRecordWithTheFieldsAndHeadersOfItsOriginal(@TempDir Path folder) {
        TypedTopic topic = TypedTopic.create(node.api(), "fields", 1, "'schema.value':'full'");
        topic.register(
                "fields-value",
                "PROTOBUF",
                "syntax = 'proto3'; message Order { int32 ref = 1; } message Refund { string ref = 1; }");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.feed("{\"ref\":\"a\"}", "produce fields -H trace=1 --message Refund")
                .ok();
        assertThat(cli.feed("{}\n{}\n", "produce fields --original 0:0").failed(5), containsString("second record"));
        cli.feed("{\"ref\":\"100 200\"}", "produce fields --original 0:0 -H fixed=yes")
                .ok();
        assertThat(topic.column("value"), contains("{'ref':'a'}", "{'ref':'100 200'}"));
        assertThat(topic.read("").get(1).findValuesAsText("name"), contains("trace", "fixed"));
    }

    @Test
    void anEditKeepsTheVersionOfItsOriginal() {
        TypedTopic topic = TypedTopic.create(node.api(), "versions", 1, "'schema.value':'full'");
        String first = "" + topic.register("-value", order(""));
        topic.produce("{'value':{'n':1}}").orFail();
        topic.register("-value", order(",{'name':'s','type':'string','default':''}"));
        topic.post("/records?original=0:0", "{'records':[{'value':{'n':2}}]}").orFail();
        assertThat(topic.column("valueSchemaId"), contains(first, first));
    }
}
