package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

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

/** The producer and the consumer of docs/use/clients.md, as printed, while they and their node are killed. */
@Tag("share-1")
@Tag("cluster")
@SuppressWarnings("NullAway.Init")
class PrintedClientsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String MEMBER = "/groups/billing/members/worker-1";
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
            Files.writeString(
                    scratch.resolve(file), PageCode.between("docs/use/clients.md", "# " + file + "\n", "```"));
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
        SteppedProxy.respond(proxy.next(), 207, "{\"failed\":100,\"results\":[" + results + "]}");
        serveUntilSuccess();
        SteppedProxy.respond(proxy.next(), 502, "<h1>Bad Gateway</h1>");
        serveUntilSuccess();

        takeEffectWithoutResponse();
        kill();
        start(output(), producer);
        assertThat(serveUntilSuccess().header("Idempotent-Replayed").orElse(""), is("true"));

        takeEffectWithoutResponse();
        killAndRestartNode();
        proxy.serveAll(program);
        assertThat(log(), program.exitValue(), is(0));
        List<String> stored = Await.served(
                        "records", () -> node.api().get("/topics/lines/records?format=text&maxRecords=10000"))
                .json()
                .findValuesAsText("value");
        assertThat(stored.stream().sorted().toList(), is(LINES));
    }

    @Test
    void theConsumerSkipsNothing() throws IOException {
        node.api().createTopic("orders", 3, Map.of());
        List<Map<String, String>> records =
                LINES.stream().map(line -> Map.of("key", line, "value", line)).toList();
        node.api()
                .post("/topics/orders/records", Rest.JSON.writeValueAsString(Map.of("records", records)))
                .orFail();
        String[] consumer = {"consumer.py", "orders", "billing", "worker-1"};
        node.kill();
        start(output(), consumer);
        restartNodeOnceItIsMissed();
        servePage();

        takeEffectWithoutResponse();
        killAndRestartNode();
        servePage();

        HttpExchange poll = proxy.next();
        Await.served("the member is removed", () -> node.api().delete(MEMBER)).orFail();
        Rest.Answer unknown = proxy.forward(poll);
        assertThat(unknown.problem(), is("unknown-member-id"));
        SteppedProxy.respond(poll, unknown.status(), unknown.text());
        servePage();
        SteppedProxy.respond(proxy.next(), 409, problem(409, "FENCED_MEMBER_EPOCH", false));
        servePage();

        takeEffectWithoutResponse();
        kill();
        // the handler throws, since it cannot print
        start(new File("/dev/full"), consumer);
        proxy.serveAll(program);
        assertThat(log(), containsString("No space left on device"));

        start(output(), consumer);
        servePage();
        stopsAfterItsPageAndCommitsIt();

        start(output(), consumer);
        JsonNode page;
        do {
            page = proxy.serve().json();
        } while (!page.path("atEnd").asBoolean() || page.path("assignment").isEmpty());
        // the next poll comes when the last page is handled
        proxy.next();
        assertThat(handled(), is(Set.copyOf(LINES)));
    }

    private void stopsAfterItsPageAndCommitsIt() throws IOException {
        HttpExchange poll = proxy.next();
        Rest.Answer page = proxy.forward(poll).orFail();
        program.destroy();
        SteppedProxy.respond(poll, page.status(), page.text());
        proxy.serveAll(program);
        assertThat(log(), program.exitValue(), is(0));
        JsonNode offsets = node.api().get("/groups/billing/offsets").orFail().json();
        assertThat(
                offsets.findValues("offset").stream().mapToInt(JsonNode::asInt).sum(),
                is(handled().size()));
        assertThat(node.api().get("/groups/billing/members").orFail().json().findValues("member"), empty());
    }

    private void start(File output, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.set(0, programs.resolve(arguments[0]).toString());
        command.addFirst(Commands.find("python3").orElseThrow().toString());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(Redirect.appendTo(output))
                .redirectError(Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().put("PYTHONPATH", client.toString());
        builder.environment().put("JOFKA_URL", "http://127.0.0.1:" + port);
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
        proxy = new SteppedProxy(port, node.api(), this::log);
    }

    private Rest.Answer serveUntilSuccess() throws IOException {
        Rest.Answer answer = proxy.serve();
        return answer.status() == 200 ? answer : serveUntilSuccess();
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
