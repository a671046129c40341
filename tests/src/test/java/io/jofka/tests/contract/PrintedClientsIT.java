package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of docs/use/clients.md, as printed, while they and their node are killed. */
@Tag("extended")
@Tag("cluster")
@SuppressWarnings("NullAway.Init")
class PrintedClientsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String PAGE = "docs/use/clients.md";
    private static final String BASIC_LOGIN = "Basic YW5uOnNlY3JldA==";
    private static final String EXACT = "{\"id\":9007199254740993,\"total\":12345678901234567.10}";
    private static final String EXACT_AS_STRINGS = "{\"id\":\"9007199254740993\",\"total\":\"12345678901234567.10\"}";
    private static final String AVRO = """
        {"type":"record","name":"Sale","fields":[{"name":"id","type":"long"},
         {"name":"total","type":{"type":"bytes","logicalType":"decimal","precision":20,"scale":2}}]}""";
    private static final List<String> LINES =
            IntStream.range(0, 1450).mapToObj("[%04d]"::formatted).toList();

    private static Path programs;
    private static Path client;
    private static NodeProcess node;

    @TempDir
    private Path folder;

    private final int port = Ports.free();
    private Process program;
    private SteppedProxy proxy;

    @BeforeAll
    static void generateAndStart(@TempDir Path scratch) throws IOException {
        ClientTools.assumePython();
        programs = scratch;
        client = ClientTools.generate(scratch, "python").resolve("python");
        for (String file : List.of("connection.py", "producer.py", "consumer.py")) {
            Files.writeString(scratch.resolve(file), PageCode.between(PAGE, "# " + file + "\n", "```"));
        }
        node = NodeProcess.start("printed-clients");
    }

    @AfterAll
    static void stopNode() {
        if (node != null) {
            node.close();
        }
    }

    @AfterEach
    void stop() {
        if (program != null) {
            kill();
        }
        if (proxy != null) {
            proxy.close();
        }
    }

    @Test
    void theProducerStoresEachLineOnce() throws IOException {
        node.api().createTopic("lines", 3, Map.of());
        Files.write(folder.resolve("lines.txt"), LINES);
        String[] producer = {"producer.py", "lines", "lines.txt", "import-1"};
        node.kill();
        start(output(), producer);
        restartNodeOnceItIsMissed();
        serveUntilSuccess();

        String failed = "{\"problem\":" + problem(503, "NOT_LEADER_OR_FOLLOWER", true) + "}";
        String results = String.join(",", Collections.nCopies(100, failed));
        SteppedProxy.respond(
                proxy.next(), 504, "{\"code\":\"OUTCOME_UNKNOWN\",\"retriable\":true,\"results\":[" + results + "]}");
        serveUntilSuccess();
        SteppedProxy.respond(proxy.next(), 502, "<h1>Bad Gateway</h1>");
        SteppedProxy.respond(proxy.next(), 502, "{\"message\":\"Bad Gateway\"}");
        serveUntilSuccess();

        takeEffectWithoutResponse();
        kill();
        start(output(), producer);
        assertThat(serveUntilSuccess().header("Idempotent-Replayed").orElse(""), is("true"));

        takeEffectWithoutResponse();
        killAndRestartNode();
        assertSucceeds();
        assertThat(stored("lines").stream().sorted().toList(), is(LINES));
    }

    @Test
    void theProducerSplitsLargeLinesAndKeepsAJobToItsTarget() throws IOException {
        node.api().createTopic("large", 1, Map.of());
        node.api().createTopic("other", 1, Map.of());
        List<String> lines = new ArrayList<>(Collections.nCopies(250, "x".repeat(20_000)));
        lines.addAll(List.of(EXACT, "\"café\"", "1},{\"value\":2"));
        Files.write(folder.resolve("large.txt"), lines);
        openProxy();
        start(output(), "producer.py", "large", "large.txt", "job");
        serveUntilSuccess();
        takeEffectWithoutResponse();
        kill();

        start(output(), "producer.py", "other", "large.txt", "job");
        assertEndsWith("The job job was started with {'topic': 'large");

        start(output(), "producer.py", "large", "large.txt", "job");
        HttpExchange produce = serveUntil("/records");
        assertThat(produce.getRequestHeaders().get("Authorization"), contains(BASIC_LOGIN));
        proxy.serve(produce);
        assertSucceeds();
        assertThat(stored("large"), is(lines));
        assertThat(stored("other"), empty());
    }

    @Test
    void typedRecordsKeepTheirDigitsAndTheirSchemaVersion() throws IOException {
        createTypedTopic("sales", 1);
        Files.writeString(folder.resolve("sales.jsonl"), EXACT + "\n");
        openProxy();
        start(output(), "producer.py", "sales", "sales.jsonl", "job");
        HttpExchange produce = serveUntil("/records");
        register("sales", "{\"type\":\"record\",\"name\":\"Sale\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"}]}");
        proxy.serve(produce);
        assertSucceeds();

        start(output(), "consumer.py", "sales", "accounts");
        servePage();
        serveUntil("/poll");
        assertThat(Rest.JSON.readTree(output()), is(Rest.JSON.readTree(EXACT_AS_STRINGS)));
    }

    @Test
    void theConsumerReportsAMissingTopic() throws IOException {
        openProxy();
        start(output(), "consumer.py", "misspelt", "nobody");
        assertEndsWith("UNKNOWN_TOPIC_OR_PARTITION");
    }

    @Test
    void aSlowHandlerKeepsItsMembershipAndCommitsWhileAnotherMemberJoins() throws IOException {
        node.api().createTopic("slow", 2, Map.of());
        String value = "x".repeat(200_000);
        produce("slow", List.of(Map.of("partition", 0, "value", value), Map.of("partition", 1, "value", value)));
        openProxy();
        // the handler blocks until the test reads the pipe
        start(Redirect.PIPE, "consumer.py", "slow", "patient");
        HttpExchange heartbeat = serveUntil("/heartbeat");
        node.api()
                .put("/groups/patient/members/second", "{\"topics\":[\"slow\"]}")
                .orFail();
        proxy.serve(heartbeat).orFail();
        assertThat(committed("patient"), is(0));

        assertThat(program.getInputStream().readNBytes(2 * (value.length() + 1)).length, is(400_002));
        proxy.serve(serveUntil("/poll")).orFail();
        assertThat(log(), committed("patient"), is(2));
    }

    @Test
    void theConsumerSkipsNothing() throws IOException {
        node.api().createTopic("orders", 3, Map.of());
        produce(
                "orders",
                LINES.stream().map(line -> Map.of("key", line, "value", line)).toList());
        String[] consumer = {"consumer.py", "orders", "billing"};
        node.kill();
        start(output(), consumer);
        restartNodeOnceItIsMissed();
        servePage();

        takeEffectWithoutResponse();
        killAndRestartNode();
        servePage();

        HttpExchange poll = proxy.next();
        String firstName = removeMember();
        Rest.Answer unknown = proxy.forward(poll);
        assertThat(unknown.problem(), is("unknown-member-id"));
        SteppedProxy.respond(poll, unknown.status(), unknown.text());
        servePage();
        SteppedProxy.respond(proxy.next(), 409, problem(409, "FENCED_MEMBER_EPOCH", false));
        servePage();

        takeEffectWithoutResponse();
        kill();
        removeMember();
        // the handler throws, since it cannot print
        start(new File("/dev/full"), consumer);
        assertEndsWith("No space left on device");
        assertThat(removeMember(), not(firstName));

        start(output(), consumer);
        servePage();
        stopsAfterItsPageAndCommitsIt();

        start(output(), consumer);
        JsonNode page;
        do {
            page = proxy.serve().json();
        } while (!page.path("atEnd").asBoolean() || page.path("assignment").isEmpty());
        // the next poll comes when the last page is handled
        serveUntil("/poll");
        assertThat(handled(), is(Set.copyOf(LINES)));
    }

    private void stopsAfterItsPageAndCommitsIt() throws IOException {
        HttpExchange poll = proxy.next();
        Rest.Answer page = proxy.forward(poll).orFail();
        program.destroy();
        SteppedProxy.respond(poll, page.status(), page.text());
        assertSucceeds();
        assertThat(committed("billing"), is(handled().size()));
        assertThat(node.api().get("/groups/billing/members").orFail().json().findValues("member"), empty());
    }

    /** Ends the session of the only member, as its timeout would, and returns its name. */
    private static String removeMember() {
        String members = "/groups/billing/members";
        String name = Await.served("the members", () -> node.api().get(members))
                .orFail()
                .json()
                .findValue("member")
                .asText();
        Await.served("the member is removed", () -> node.api().delete(members + "/" + name))
                .orFail();
        return name;
    }

    private static int committed(String group) {
        JsonNode offsets =
                node.api().get("/groups/" + group + "/offsets").orFail().json();
        return offsets.findValues("offset").stream().mapToInt(JsonNode::asInt).sum();
    }

    private static void createTypedTopic(String topic, int partitions) throws IOException {
        register(topic, AVRO);
        node.api().createTopic(topic, partitions, Map.of("schema.value", "full"));
    }

    private static void register(String topic, String schema) throws IOException {
        String body = Rest.JSON.writeValueAsString(Map.of("schema", schema));
        Await.served("a schema", () -> node.api().post("//subjects/" + topic + "-value/versions", body))
                .orFail();
    }

    private static void produce(String topic, List<?> records) throws IOException {
        String body = Rest.JSON.writeValueAsString(Map.of("records", records));
        assertThat(
                node.api().post("/topics/" + topic + "/records", body).orFail().status(), is(200));
    }

    private static List<String> stored(String topic) {
        String all = "/topics/" + topic + "/records?format=text&maxRecords=10000&maxBytes=16000000";
        return Await.served("records", () -> node.api().get(all))
                .orFail()
                .json()
                .findValuesAsText("value");
    }

    private void assertSucceeds() throws IOException {
        proxy.serveAll(program);
        assertThat(log(), program.exitValue(), is(0));
    }

    private void assertEndsWith(String message) throws IOException {
        proxy.serveAll(program);
        assertThat(log(), containsString(message));
        assertThat(log(), program.exitValue(), is(1));
    }

    private void start(File output, String... arguments) throws IOException {
        start(Redirect.appendTo(output), arguments);
    }

    private void start(Redirect output, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.set(0, programs.resolve(arguments[0]).toString());
        command.addFirst(Commands.find("python3").orElseThrow().toString());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(output)
                .redirectError(Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().put("PYTHONPATH", client.toString());
        builder.environment().put("JOFKA_URL", "http://127.0.0.1:" + port);
        builder.environment().putAll(Map.of("JOFKA_USER", "ann", "JOFKA_PASSWORD", "secret", "JOFKA_TOKEN", ""));
        program = builder.start();
    }

    private void kill() {
        program.destroyForcibly().onExit().join();
    }

    private void killAndRestartNode() throws IOException {
        node.kill();
        Files.writeString(folder.resolve("log"), "");
        proxy.close();
        restartNodeOnceItIsMissed();
    }

    private void restartNodeOnceItIsMissed() throws IOException {
        Await.until(DEADLINE, () -> "a refused connection; " + log(), () -> log().contains("Connection refused"));
        node = node.again();
        openProxy();
    }

    private void openProxy() throws IOException {
        proxy = new SteppedProxy(port, node.api(), this::log);
    }

    /** Serves requests until the producer has stored records. */
    private Rest.Answer serveUntilSuccess() throws IOException {
        Rest.Answer answer = proxy.serve(serveUntil("/records"));
        return answer.status() == 200 ? answer : serveUntilSuccess();
    }

    /** Serves requests until the path of one has this end, and returns that one unserved. */
    private HttpExchange serveUntil(String end) throws IOException {
        HttpExchange request = proxy.next();
        while (!request.getRequestURI().getPath().endsWith(end)) {
            proxy.serve(request);
            request = proxy.next();
        }
        return request;
    }

    /** Serves requests until the consumer has got records. */
    private void servePage() throws IOException {
        if (proxy.serve().json().path("records").isEmpty()) {
            servePage();
        }
    }

    /** The node carries out the next request, and the program goes on waiting for the response. */
    private void takeEffectWithoutResponse() throws IOException {
        HttpExchange request = proxy.next();
        Rest.Answer answer = proxy.forward(request);
        if (answer.status() != 200) {
            SteppedProxy.respond(request, answer.status(), answer.text());
            takeEffectWithoutResponse();
        }
    }

    private static String problem(int status, String code, boolean retriable) {
        return """
            {"type":"/problems/x","title":"x","status":%d,"detail":"x","instance":"/x","code":"%s",
             "kafkaErrorCode":-1,"retriable":%b,"requestId":"x","node":1}""".formatted(status, code, retriable);
    }

    private File output() {
        return folder.resolve("output").toFile();
    }

    private Set<String> handled() throws IOException {
        return Set.copyOf(Files.readAllLines(output().toPath()));
    }

    private String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
