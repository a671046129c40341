package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The TypeScript client as a user gets it: packed, installed into a new project, and run in Node.js and Chromium. */
@Tag("extended")
@SuppressWarnings("NullAway.Init")
class TypeScriptClientIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String PAGE = "docs/use/typescript.md";
    private static final String ECHO_PAGE = """
        <!doctype html>
        <script type="importmap">{"imports":{"@jofka/client":"/dist/index.js"}}</script>
        <script type="module">
          import { Jofka } from '@jofka/client';
          const jofka = new Jofka({ url: 'NODE', token: async () => 'a-token' });
          const producer = jofka.producer();
          for await (const { value } of jofka.tail('pings', { from: 'earliest' })) await producer.send('echoes', { value });
        </script>""";

    private static Path project;
    private static HttpServer site;
    private static TestNode node;

    private Process program;

    @BeforeAll
    static void installAndStart(@TempDir Path scratch) throws IOException {
        assumeTrue(Commands.find("npm").isPresent(), "npm is not installed");
        project = scratch;
        site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext("/", TypeScriptClientIT::serveSite);
        site.start();
        node = TestNode.start(
                NodeOptions.fresh("typescript-client").withProperty("jofka.rest.allowed-origins", siteOrigin()));
        String archive = run(inRoot("openapi/typescript/pack"), "packed").strip();
        Files.writeString(project.resolve("package.json"), "{\"private\":true,\"type\":\"module\"}");
        run("npm", "install", "--offline", "--no-audit", "--no-fund", "--no-update-notifier", archive);
        for (String file : List.of("jofka.mjs", "produce.mjs", "consume.mjs", "tail.mjs", "work.mjs")) {
            Files.writeString(project.resolve(file), PageCode.between(PAGE, "// " + file + "\n", "```"));
        }
    }

    @AfterAll
    static void stopServers() {
        if (site != null) {
            site.stop(0);
        }
        if (node != null) {
            node.close();
        }
    }

    @AfterEach
    void killProgram() {
        if (program != null) {
            List<ProcessHandle> children = program.descendants().toList();
            program.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void theProgramsOfTheGuideRun() throws IOException {
        node.api().createTopic("orders", 1, Map.of());
        node.api().put("/queues/shipping", "{\"topics\":[\"orders\"]}").orFail();
        produceWhileAResponseIsLost();
        assertThat(get("/topics/orders/records").findValuesAsText("key"), contains("o-1", "o-2", "o-3"));

        runUntil("consume.mjs", "Billing o-3: 30");
        assertThat(get("/groups/billing/offsets").findValuesAsText("offset"), contains("3"));
        assertThat(get("/groups/billing/members").findValues("member"), empty());

        runUntil("tail.mjs", "o-3 { id: 'o-3', total: 30 }");
        assertThat(output(), containsString("Continue with the cursor A"));

        post("orders", "{\"value\":\"no order\"},{\"value\":{\"id\":\"o-4\"}}");
        runUntil("work.mjs", "Shipping o-4, delivery 1");
        JsonNode queue = get("/queues/shipping");
        assertThat(
                Stream.of("ready", "locked", "dead")
                        .map(state -> queue.path(state).asText())
                        .toList(),
                contains("0", "0", "1"));
    }

    @Test
    void theScenariosCompileWithTheDeclarationsAndPass() throws IOException {
        Files.copy(Path.of(inRoot("openapi/typescript/e2e/scenarios.ts")), project.resolve("scenarios.ts"));
        run(
                inRoot("openapi/typescript/node_modules/.bin/tsc"),
                "--strict",
                "--module",
                "nodenext",
                "--types",
                "node",
                "--typeRoots",
                inRoot("openapi/typescript/node_modules/@types"),
                "scenarios.ts");
        run("node", "scenarios.js");
    }

    @Test
    void aPageOfAnotherOriginFollowsATopicAndProduces() throws IOException {
        Path browser = Path.of(Objects.requireNonNullElse(System.getenv("CHROMIUM"), "/usr/bin/chromium"));
        assumeTrue(Files.isExecutable(browser), "no Chromium at " + browser);
        node.api().createTopic("pings", 1, Map.of());
        node.api().createTopic("echoes", 1, Map.of());
        post("pings", "{\"value\":\"stored\"}");
        start(
                node.rest().toString(),
                browser.toString(),
                "--headless",
                "--no-sandbox",
                "--disable-background-networking",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
                "--enable-logging=stderr",
                "--user-data-dir=" + project.resolve("profile"),
                siteOrigin());
        awaitEchoes("stored");
        post("pings", "{\"value\":\"live\"}");
        awaitEchoes("stored", "live");
    }

    private void produceWhileAResponseIsLost() throws IOException {
        int port = Ports.free();
        try (SteppedProxy proxy = new SteppedProxy(port, node.api(), TypeScriptClientIT::output)) {
            start("http://127.0.0.1:" + port, "node", "produce.mjs");
            try (HttpExchange lost = proxy.next()) {
                proxy.forward(lost).orFail();
            }
            proxy.serveAll(program);
        }
        assertThat(output(), program.exitValue(), is(0));
        assertThat(output(), containsString("Stored at 0:2"));
    }

    /** Stops the program with SIGTERM once it has printed the text. */
    private void runUntil(String file, String text) throws IOException {
        start(node.rest().toString(), "node", file);
        Await.until(DEADLINE, () -> text + " in: " + output(), () -> output().contains(text));
        program.destroy();
        Await.until(DEADLINE, () -> "the end of " + file + ": " + output(), () -> !program.isAlive());
        assertThat(output(), program.exitValue(), is(0));
    }

    private void start(String url, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.resolve("output").toFile());
        builder.environment().putAll(Map.of("JOFKA_URL", url, "JOFKA_TOKEN", ""));
        program = builder.start();
    }

    private static void awaitEchoes(String... values) {
        Await.until(
                DEADLINE,
                () -> "the echoes of the page: " + output(),
                () -> get("/topics/echoes/records").findValuesAsText("value").equals(List.of(values)));
    }

    private static void serveSite(HttpExchange request) throws IOException {
        try (request) {
            String path = request.getRequestURI().getPath();
            boolean isScript = path.matches("/dist/\\w+\\.js");
            byte[] body = isScript
                    ? Files.readAllBytes(project.resolve("node_modules/@jofka/client" + path))
                    : ECHO_PAGE.replace("NODE", node.rest().toString()).getBytes(StandardCharsets.UTF_8);
            request.getResponseHeaders().set("Content-Type", isScript ? "text/javascript" : "text/html");
            request.sendResponseHeaders(200, body.length);
            request.getResponseBody().write(body);
        }
    }

    private static String siteOrigin() {
        return "http://127.0.0.1:" + site.getAddress().getPort();
    }

    private static String run(String... command) {
        Map<String, String> environment = Map.of("JOFKA_URL", node.rest().toString());
        Commands.Result result = Commands.run(DEADLINE, List.of(command), new byte[0], environment, project);
        assertThat(result.out() + result.err(), result.exit(), is(0));
        return result.out();
    }

    private static JsonNode get(String path) {
        return Await.served(path, () -> node.api().get(path)).orFail().json();
    }

    private static void post(String topic, String records) {
        node.api()
                .post("/topics/" + topic + "/records", "{\"records\":[" + records + "]}")
                .orFail();
    }

    private static String inRoot(String path) {
        return Folders.root().resolve(path).toString();
    }

    private static String output() {
        try {
            return Files.readString(project.resolve("output"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
