package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.order;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that the node loads and saves: all or nothing, also after a crash, and in the notations of spreadsheets. */
class FilesIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("files"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String rows(int count) {
        return IntStream.range(0, count).mapToObj(n -> n + "\r\n").collect(Collectors.joining("", "n\r\n", ""));
    }

    private static Rest.Answer load(Rest api, String topic, String csv) {
        return api.post(
                "/topics/" + topic + "/records/file",
                csv.getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", "text/csv", "Idempotency-Key", topic));
    }

    @Test
    void aFaultInALateRowStoresNothing() {
        TypedTopic topic = TypedTopic.create(node.api(), "late", 1, "");
        topic.register("-value", order(""));
        Rest.Answer answer = load(node.api(), "late", rows(12_000) + "n/a\r\n");
        assertThat(answer.text(), answer.json().path("line").asInt(), is(12_002));
        assertThat(topic.column("value"), is(empty()));
    }

    @Test
    void optionsDecideWhatCellsCanMeanInTwoWays(@TempDir Path folder) throws IOException {
        TypedTopic topic = TypedTopic.create(node.api(), "sheet", 1, "");
        topic.register("-value", order(",{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}"));
        Files.writeString(folder.resolve("rows.csv"), "N;AT\n1.250;2/3/2026 14:30\n");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        StringBuilder line = new StringBuilder("produce sheet -f csv DIR/rows.csv");
        for (String option : List.of("--decimal-separator comma", "--date-order dmy", "--time-zone Europe/Berlin")) {
            assertThat(cli.run(line.toString()).failed(5), containsString(option.replaceFirst(" .*", "")));
            line.append(' ').append(option);
        }
        cli.run(line.toString()).ok();
        assertThat(topic.column("value"), contains("{'n':1250,'at':'2026-03-02T13:30:00Z'}"));
    }

    @Test
    void aPointIsNotGuessedAgainstTheRestOfTheInput(@TempDir Path folder) throws IOException {
        TypedTopic topic = TypedTopic.create(node.api(), "points", 1, "");
        topic.register(
                "points-value",
                "PROTOBUF",
                "syntax = 'proto3'; message A { double unit_price = 1; repeated double more = 2; }");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(
                cli.feed("{\"unitPrice\":\"12,50\"}\n", "produce points").failed(5),
                containsString("--decimal-separator"));
        String comma = "produce points --decimal-separator comma";
        assertThat(cli.feed("{\"more\":[\"1.250\"]}\n", comma).failed(5), containsString("'more'"));
        cli.feed("{\"unitPrice\":\"1.250\"}\n", comma).ok();
        assertThat(topic.read("").findValue("value").elements().next().asDouble(), is(1250.0));

        TypedTopic.create(node.api(), "german", 1, "")
                .register(
                        "-value",
                        order(",{'name':'day','type':{'type':'int','logicalType':'date'}}")
                                .replace("'n','type':'int'", "'n','type':'double'"));
        Files.writeString(folder.resolve("rows.csv"), "n,day\n1.250,31.01.2026\n");
        assertThat(cli.run("produce german -f csv DIR/rows.csv").failed(5), containsString("1.250 or 1250"));
    }

    @Test
    void adviceFitsTheFault() {
        TypedTopic topic = TypedTopic.create(node.api(), "advice", 1, "");
        topic.register("-value", order(""));
        assertThat(load(node.api(), "advice", "n\n1\nNULL\n").text(), containsString("[\"null=NULL\"]"));
        assertThat(load(node.api(), "advice", "n\n1\nmany\n").text(), not(containsString("suggestions")));
        assertThat(topic.post("/records/file?format=lines", "[{'n':1}]").text(), containsString("[\"format=values\"]"));
        topic.post("/records/file", "[{'n':1},{'n':2}]").orFail();
        topic.post("/records/file?format=json", "{'value':{'n':3}}").orFail();
        assertThat(topic.column("value"), contains("{'n':1}", "{'n':2}", "{'n':3}"));
        assertThat(topic.column("valueSchemaId"), not(hasItem("")));
    }

    @Test
    void aRowOfNullsIsNotTakenForAGap() {
        TypedTopic topic = TypedTopic.create(node.api(), "nulls", 1, "");
        topic.register(
                "-value",
                "{'type':'record','name':'R','fields':[{'name':'a','type':['int','null'],'default':10},{'name':'b','type':['null','string']}]}");
        assertThat(load(node.api(), "nulls", "a,b\n1,x\n,\n").text(), containsString("Line 3: The row is empty"));
        topic.post("/records/file?format=csv&acceptDoubtful=true", "a,b\n1,''\n,\n\n")
                .orFail();
        assertThat(topic.column("value"), contains("{'a':1,'b':''}", "{'a':null,'b':null}"));
    }

    @Test
    void theColumnOfANestedMemberIsRejected() {
        TypedTopic topic = TypedTopic.create(node.api(), "nested", 1, "");
        topic.register(
                "nested-value",
                "JSON",
                "{'type':'object','properties':{'id':{'type':'string'},'customer':{'type':'object'}}}");
        assertThat(
                load(node.api(), "nested", "id,customer.name\n1,Ann\n").text(),
                containsString("a member of the field"));
    }

    @Test
    void aCommandThatIsResumedStoresNothingTwice(@TempDir Path folder) throws IOException {
        TypedTopic topic = TypedTopic.create(node.api(), "resumed", 1, "");
        Files.writeString(folder.resolve("a.txt"), "a\n");
        Files.writeString(folder.resolve("b.txt"), "b\n");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("produce resumed --resume first DIR/a.txt").ok();
        cli.run("produce resumed --resume first DIR/a.txt DIR/b.txt").ok();
        assertThat(topic.column("value"), contains("'a'", "'b'"));
    }

    @Test
    void aLoadContinuesAfterACrash(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.crashable("file-crash", 1, options -> options)) {
            Rest api = cluster.node(1).api();
            api.createTopic("crash", 1, Map.of());
            String csv = rows(22_000);
            // the quota holds the load after its first records
            new EmbeddedCli(cluster.node(1).rest(), folder)
                    .run("quota set --for-user * producer_byte_rate=1000")
                    .ok();
            CompletableFuture<Rest.Answer> first = CompletableFuture.supplyAsync(() -> load(api, "crash", csv));
            Await.until(
                    TypedTopic.DEADLINE,
                    "some records",
                    () -> !api.get("/topics/crash/records?maxRecords=1")
                            .json()
                            .path("records")
                            .isEmpty());
            cluster.kill(1);
            assertThat(
                    first.handle((answer, broken) -> broken == null && answer.status() == 200)
                            .join(),
                    is(false));

            cluster.start(1);
            Rest again = cluster.node(1).api();
            new EmbeddedCli(cluster.node(1).rest(), folder)
                    .run("quota delete --for-user * producer_byte_rate")
                    .ok();
            assertThat(load(again, "crash", csv).orFail().json().path("records").asInt(), is(22_000));
            assertThat(again.get("/topics/crash/records/file?columns=n").text().replace("\"", ""), is(csv));
        }
    }
}
