package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.SchemaSpec;
import io.jofka.cli.EmbeddedCli;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.KeyLookup;
import io.jofka.sdk.Producer;
import io.jofka.sdk.SchemaSerde;
import io.jofka.sdk.SearchConfig;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Tail;
import io.jofka.sdk.TailConfig;
import io.jofka.sdk.admin.SchemaAdmin;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schemas, typed topics and search in the command line and the SDK. */
class TypedCommandsIT {
    private static final String ORDER = json(
            "{'type':'record','name':'Order','fields':[{'name':'id','type':'string'},{'name':'total','type':'long'}]}");

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static EmbeddedCli cli;

    @SuppressWarnings("NullAway.Init")
    private static JofkaClient client;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = TestNode.start(NodeOptions.fresh("typed-commands").withProperty("jofka.groups.partitions", "1"));
        cli = new EmbeddedCli(node.rest(), folder);
        client = JofkaClient.connect(node.rest().toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String orders(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> json("{'id':'o" + i + "','total':" + i + "}\n"))
                .collect(Collectors.joining());
    }

    private static int typed(String topic, int partitions) {
        node.api().createTopic(topic, partitions, Map.of("schema.value", "full"));
        return client.admin()
                .schemas()
                .register(topic + "-value", SchemaSpec.avro(ORDER))
                .id();
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(cli.folder().resolve(name), text);
    }

    @Test
    void aSubjectIsRegisteredCheckedAndDeleted() throws IOException {
        write("order.json", "\ufeff" + ORDER + "\r\n");
        write("other.avsc", ORDER.replace("long", "boolean"));
        cli.run("schema check a/b DIR/order.json").ok();
        assertThat(cli.run("schema register a/b DIR/order.json").ok(), containsString("version 1 of a/b"));
        assertThat(cli.run("schema show a/b").ok(), is(ORDER + "\n"));
        int id = client.admin().schemas().lookUp("a/b", SchemaSpec.avro(ORDER)).id();
        assertThat(cli.run("schema show --id " + id).ok(), is(ORDER + "\n"));

        EmbeddedCli.Outcome checked = cli.run("schema check a/b DIR/other.avsc");
        checked.failed(1);
        assertThat(checked.out(), containsString("total"));
        assertThat(cli.run("schema register a/b DIR/other.avsc").failed(1), containsString("total"));
        assertThat(cli.run("schema compatibility a/b --set none").ok(), containsString("NONE"));
        cli.run("schema mode a/b --set readonly").ok();
        assertThat(cli.run("schema register a/b DIR/other.avsc").failed(1), containsString("REGISTRY_42205"));
        assertThat(cli.run("schema mode a/b --reset").ok(), containsString("READWRITE"));
        cli.run("schema register a/b DIR/other.avsc").ok();

        cli.run("schema delete a/b --version 1 --permanent").failed(1);
        cli.run("schema delete a/b --version 1").ok();
        assertThat(cli.run("schema describe a/b").ok(), allOf(containsString("deleted"), containsString("live")));
        cli.run("schema delete a/b").ok();
        assertThat(cli.run("schema list a/").ok(), not(containsString("a/b")));
        assertThat(cli.run("schema list a/ --deleted").ok(), containsString("a/b"));
        cli.run("schema delete a/b --permanent").ok();
        assertThat(cli.run("schema show a/b").failed(1), containsString("REGISTRY_40401"));
    }

    @Test
    void protobufHasReferencesAndSeveralMessages() {
        cli.feed(json("syntax = 'proto3'; message Money { int32 cents = 1; }"), "schema register money -")
                .ok();
        cli.feed(
                        json(
                                "syntax = 'proto3'; import 'm.proto'; message A { bool b = 1; } message Bill { Money sum = 1; }"),
                        "schema register bills-value - -r m.proto=money")
                .ok();
        node.api().createTopic("bills", 1, Map.of());
        int id = client.admin().schemas().get("bills-value", SchemaAdmin.LATEST).id();
        cli.feed("{}", "produce bills --message Bill --raw").failed(2);
        cli.feed(json("{'sum':{'cents':5}}"), "produce bills -k k --message Bill --schema-id " + id)
                .ok();

        Serde<byte[]> second = SchemaSerde.protobuf(id, Serde.bytes(), 1);
        assertThat(
                client.latest(new KeyLookup("bills", "k").storedBytes(), Serde.text(), second)
                        .orElseThrow()
                        .value(),
                is(new byte[] {10, 2, 8, 5}));
        try (Producer<String, byte[]> producer =
                client.producer(Serde.text(), SchemaSerde.protobuf(id, Serde.bytes()))) {
            producer.send("bills", new byte[] {8, 1}).join();
        }
        assertThat(cli.run("consume bills -e").ok(), is(json("{'sum':{'cents':5}}\n{'b':true}\n")));

        node.api().createTopic("copied", 1, Map.of());
        cli.feed(cli.run("consume bills -e -f csv").ok(), "produce copied -f csv")
                .ok();
        assertThat(
                cli.run("consume copied -e --raw").ok(),
                is(cli.run("consume bills -e --raw").ok()));

        cli.run("schema delete bills-value").ok();
        assertThat(cli.run("consume bills -e").ok(), containsString("cents"));
    }

    @Test
    void cellsOfSpreadsheetsAreReadAsMeantOrRejected() {
        Map.of(
                        "avro",
                        "{'type':'record','name':'R','fields':[{'name':'n','type':'long'},{'name':'ok','type':'boolean'},"
                                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'},'default':0}]}",
                        "protobuf",
                        "syntax = 'proto3'; message R { int64 n = 1; bool ok = 2; }",
                        "json",
                        "{'type':'object','properties':{'n':{'type':'integer'},'ok':{'type':'boolean'}}}")
                .forEach((type, schema) -> {
                    String topic = "cells-" + type;
                    node.api().createTopic(topic, 1, Map.of("schema.value", "full"));
                    cli.feed(json(schema), "schema register " + topic + "-value -")
                            .ok();
                    String produce = "produce " + topic + " -f csv --columns n,ok";
                    for (String cell : List.of("12.000", "1.23457E+11")) {
                        assertThat(
                                cli.feed(cell + ",true", produce).failed(1),
                                allOf(containsString("/n"), containsString(cell)));
                    }
                    cli.feed("7.0,TRUE", produce).ok();
                    assertThat(cli.run("consume " + topic + " -e").ok(), containsString(json("'ok':true")));
                });
        String produce = "produce cells-avro -f csv --columns n,ok,at";
        assertThat(cli.feed("1,true,46053", produce).failed(1), containsString("/at"));
        cli.feed("1,true,1769860800000", produce).ok();
    }

    @Test
    void deadLettersAreDecodedAndSavedWithTheSubjectOfTheirOrigin() {
        typed("alike", 1);
        int id = typed("origin", 1);
        node.api().createTopic("dead", 1, Map.of());
        cli.feed(orders(0, 1), "produce dead -H __dlq.errors.topic=origin --schema-id " + id)
                .ok();
        assertThat(cli.run("consume dead -e").ok(), is(orders(0, 1)));
        cli.run("backup DIR/dead --topic dead").ok();
        try (TestNode other = TestNode.start(NodeOptions.fresh("dead-letters"))) {
            EmbeddedCli restored = new EmbeddedCli(other.rest(), cli.folder());
            restored.run("restore DIR/dead").ok();
            assertThat(restored.run("schema list").ok(), containsString("origin-value"));
            assertThat(restored.run("consume dead -e").ok(), is(orders(0, 1)));
        }
    }

    @Test
    void anErrorNamesTheOptionThatSelectsTheSubject() {
        node.api().createTopic("named", 1, Map.of("schema.value", "full", "schema.subjects", "record"));
        assertThat(cli.feed("{}", "produce named").failed(1), containsString("--message"));
    }

    @Test
    void everyFormatIsPlainJsonButDumpsKeepTheirBytes() {
        typed("plain", 1);
        cli.feed(orders(0, 1) + "\n", "produce plain --acks leader").ok();
        cli.feed("[" + orders(1, 2) + "]", "produce plain -f values --key-field id")
                .ok();
        cli.feed("id;total\n007;9007199254740993\n", "produce plain -f csv -H a=b")
                .ok();
        String expected = orders(0, 2) + json("{'id':'007','total':9007199254740993}\n");
        assertThat(cli.run("consume plain -e").ok(), is(expected));
        assertThat(
                cli.run("consume plain -g readers -n 1").ok()
                        + cli.run("consume plain -g readers -e").ok(),
                is(expected));
        assertThat(cli.run("consume plain -e --columns total").ok(), is("total\r\n0\r\n1\r\n9007199254740993\r\n"));
        assertThat(cli.run("consume plain --raw -n 1").ok(), endsWith("\4o0\0\n"));

        String dump = cli.run("consume plain -e -f json").ok();
        assertThat(dump, not(containsString("total")));
        for (String format : List.of("json", "csv")) {
            typed(format, 1);
            cli.feed(cli.run("consume plain -e -f " + format).ok(), "produce " + format + " -f " + format)
                    .ok();
            assertThat(cli.run("consume " + format + " -e -f json").ok(), is(dump.replace("plain", format)));
        }
        assertThat(
                cli.feed(dump + json("{'offset':3,'value':{'id':'a','total':1}}"), "produce json -f json")
                        .failed(6),
                containsString("Line 4"));
    }

    @Test
    void aFaultInAFileStoresNothingAndInAPipeExactlyWhatCameBefore() throws IOException {
        typed("faults", 1);
        String input = orders(0, 6_000) + json("{'id':'x','total':'many'}\n{oops\n") + orders(0, 5);
        write("faults.txt", input);
        assertThat(
                cli.run("produce faults DIR/faults.txt").failed(1),
                allOf(containsString("Line 6001: "), containsString("total"), containsString("Nothing was stored")));
        assertThat(
                cli.feed(input, "produce faults").failed(6), containsString("The 6,000 records before it were stored"));
        assertThat(
                cli.feed("id,total\na,1.5\n", "produce faults -f csv").failed(1),
                allOf(containsString("Line 2: "), containsString("total")));
        assertThat(cli.feed(json("null},{'value':null"), "produce faults").failed(1), containsString("Invalid JSON"));
        assertThat(cli.run("consume faults -e").ok(), is(orders(0, 6_000)));
    }

    @Test
    void aLineOfAPipeIsSentWithoutWaitingForMore() throws IOException {
        typed("piped", 1);
        CompletableFuture<EmbeddedCli.Outcome> producing;
        try (PipedOutputStream pipe = new PipedOutputStream();
                Tail<String, String> tail =
                        client.tail(TailConfig.of("piped").fromEarliest(), Serde.text(), Serde.text())) {
            InputStream in = new PipedInputStream(pipe);
            pipe.write(orders(0, 1).getBytes(StandardCharsets.UTF_8));
            producing = CompletableFuture.supplyAsync(() -> cli.feed(in, "produce piped --acks none"));
            assertThat(
                    "a tail of text gets plain JSON",
                    Objects.requireNonNull(tail.next(Duration.ofSeconds(30))).value(),
                    is(orders(0, 1).strip()));
        }
        producing.join().ok();
    }

    @Test
    void typedKeysAreWrittenAndFoundAsText() {
        for (String type : List.of("string", "long")) {
            node.api().createTopic(type, 3, Map.of("schema.key", "full"));
            cli.feed('"' + type + '"', "schema register " + type + "-key -").ok();
            cli.feed("17:old\n17:new\n18:gone\n18:\n", "produce " + type + " -K : --tombstones")
                    .ok();
            assertThat(cli.run("get " + type + " 17 -f %k=%s").ok(), is("17=new"));
            assertThat(cli.run("consume " + type + " -e -f %k=%s,").ok(), containsString("17=old,"));
            cli.run("get " + type + " 18").failed(8);
            cli.run("get " + type + " 19").failed(8);
        }
    }

    @Test
    void aSearchSaysWhetherNothingMatchedOrTheFilterFailed() {
        typed("found", 1);
        cli.feed(orders(0, 1_300), "produce found --key-field id").ok();
        assertThat(cli.run("search found --from 1h", "value.total >= 100").ok(), is(orders(100, 1_300)));
        assertThat(
                cli.run("search found --newest").ok().lines().toList(),
                is(orders(0, 1_300).lines().toList().reversed()));
        assertThat(cli.run("search found --contains o12 --newest -n 1").ok(), is(orders(1_299, 1_300)));
        assertThat(cli.run("search found --text O12 --newest -n 1").ok(), is(orders(1_299, 1_300)));
        assertThat(cli.run("search found --contains O12").failed(8), containsString("No match"));
        assertThat(
                cli.run("search found -k o0 -f json").ok(),
                is(cli.run("consume found -n 1 -f json").ok()));
        assertThat(cli.run("search found", "value.total < 0").failed(8), containsString("No match in 1,300 records"));
        assertThat(
                cli.run("search found", "value.totl > 0").failed(5),
                allOf(containsString("failed on 1,300"), containsString("totl")));
        cli.run("search found", "value.total >").failed(1);
        cli.run("search found --to 1h").failed(8);
    }

    @Test
    void aProgramOfAQueueGetsPlainJson() throws IOException {
        typed("jobs", 1);
        cli.run("queue create plain-jobs jobs").ok();
        cli.run("queue create raw-jobs jobs").ok();
        // an eight-byte number looks like a schema id
        client.typed("jobs").send("\0\0\0\0\1\0\0\7", orders(0, 1));
        cli.run("queue work plain-jobs -e", "--", "sh", "-c", "cat >DIR/plain").ok();
        cli.run("queue work raw-jobs -e --raw", "--", "sh", "-c", "cat >DIR/raw")
                .ok();
        assertThat(
                Files.readString(cli.folder().resolve("plain")), is(orders(0, 1).strip()));
        assertThat(Files.readString(cli.folder().resolve("raw")), endsWith("\4o0\0"));
    }

    @Test
    void aProducerLearnsWhyItsBatchWasRejectedAndGoesOn() {
        cli.feed(json("{'type':'object','required':['total']}"), "schema register checked-value -")
                .ok();
        node.api().createTopic("checked", 1, Map.of("schema.value", "full"));
        int id = client.admin().schemas().get("checked-value", 1).id();
        try (Producer<String, String> producer = client.producer(Serde.text(), SchemaSerde.json(id, Serde.text()))) {
            producer.send("checked", json("{'total':1}")).join();
            assertThat(
                    assertThrows(
                                    CompletionException.class,
                                    () -> producer.send("checked", "{}").join())
                            .getMessage(),
                    allOf(containsString("INVALID_RECORD"), containsString("total")));
            assertThat(
                    producer.send("checked", "k", json("{'total':2.50}")).join().offset(), is(1L));
        }
        assertThat(client.latest("checked", "k").orElseThrow().value(), is(json("{'total':2.50}")));
    }

    @Test
    void recordsThatCannotBeDecodedKeepTheirBytesAndAreReported() {
        int id = typed("mixed", 1);
        cli.run("config set --topic mixed schema.value=id").ok();
        try (Producer<String, String> producer =
                client.producer(Serde.text(), SchemaSerde.avro(id, any -> Serde.text()))) {
            Stream.of("\4o0\0", "\4", "\4o1\2")
                    .forEach(data -> producer.send("mixed", data).join());
        }
        assertThat(cli.run("consume mixed -e").err(), containsString("offset 1 of"));

        List<ConsumerRecord<byte[], byte[]>> stored = client.search(
                        new SearchConfig("mixed").storedBytes(), Serde.bytes(), Serde.bytes())
                .next();
        client.admin().topics().truncate("mixed", 0, 1);
        List<Long> failed = new ArrayList<>();
        List<ConsumerRecord<byte[], byte[]>> plain =
                client.decode(stored, null, (record, _) -> failed.add(record.offset()));
        assertThat(failed, contains(1L));
        assertThat(plain.get(0).value(), is(orders(0, 1).strip().getBytes(StandardCharsets.UTF_8)));
        assertThat(plain.get(1).value(), is(stored.get(1).value()));
        assertThat(plain.get(2).value(), is(orders(1, 2).strip().getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aConsumerPrintsValuesWithTheFieldsOfAReaderVersion() {
        int _ = typed("grown", 1);
        cli.feed(orders(0, 1), "produce grown").ok();
        client.admin()
                .schemas()
                .register(
                        "grown-value",
                        SchemaSpec.avro(ORDER.replace("]}", json(",{'name':'n','type':'int','default':7}]}"))));
        assertThat(cli.run("consume grown -e").ok(), is(orders(0, 1)));
        for (String version : List.of("2", "latest")) {
            assertThat(
                    cli.run("consume grown -e --reader-version " + version).ok(),
                    is(json("{'id':'o0','total':0,'n':7}\n")));
        }
        assertThat(cli.run("consume grown -e --reader-version new").failed(1), containsString("readerVersion"));
    }

    @Test
    void anImportSaysThatItKeepsAnOlderVersion() throws IOException {
        node.api().createTopic("weights", 1, Map.of("schema.value", "full"));
        List<Integer> ids = Stream.of("'long','default':1", "['null','long'],'default':null")
                .map(type -> client.admin()
                        .schemas()
                        .register("weights-value", SchemaSpec.avro(ORDER.replace(json("'long'"), json(type))))
                        .id())
                .toList();
        write("weights.csv", "id,total\na,NULL\n");
        String command = "produce weights -f csv --null NULL DIR/weights.csv";
        assertThat(cli.run(command).err(), containsString("older schema " + ids.getFirst()));
        assertThat(cli.run(command + " --schema-id " + ids.getLast()).err(), not(containsString("older")));
    }

    @Test
    void aSavedSpreadsheetLoadsAgainAndADateIncludesItsDay() throws IOException {
        int _ = typed("phones", 1);
        cli.run("config set --topic phones retention.ms=-1").ok();
        Instant noon = Instant.parse("2026-01-31T12:00:00Z");
        node.api()
                .post(
                        "/topics/phones/records",
                        json("{'records':[{'value':{'id':'+49 30','total':1},'timestampMs':" + noon.toEpochMilli()
                                + "}]}"))
                .orFail();
        LocalDate day = LocalDate.ofInstant(noon, ZoneId.systemDefault());
        assertThat(cli.run("search phones --from " + day + " --to " + day).ok(), containsString("+49 30"));
        assertThat(
                node.api()
                        .get("/topics/phones/records?from=2026-01-31&to=2026-01-31&timeoutMs=30000")
                        .text(),
                containsString("+49 30"));
        write(
                "phones.csv",
                cli.run("consume phones --end --from earliest --columns id,total")
                        .ok());
        cli.run("produce phones -f csv DIR/phones.csv").ok();
        assertThat(
                node.api().get("/topics/phones/records?from=earliest").json().findValuesAsText("id"),
                contains("+49 30", "+49 30"));
    }
}
