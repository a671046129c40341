package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.api.model.GroupOffset;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.admin.GroupAdmin;
import io.jofka.tests.MavenProject;
import io.jofka.tests.PageCommands;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeLogs;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The applications of docs/use/frameworks.md: built and tested by Maven outside the checkout, and then stopped in the middle of
 * a batch. The test is their payment service, so it decides when a handler returns.
 */
@Tag("extended")
class FrameworkExamplesIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String PAGE = "docs/use/frameworks.md";
    private static final int ORDERS = 10;

    private final Path scratch = Folders.temporary("framework-example");
    private final Path log = scratch.resolve("shop.log");
    private final int port = Ports.free();
    private final List<Process> processes = new ArrayList<>();
    private final BlockingQueue<HttpExchange> charges = new LinkedBlockingQueue<>();
    private final HttpServer payments;

    FrameworkExamplesIT() throws IOException {
        payments = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        payments.createContext("/", charges::add);
        payments.start();
    }

    @AfterEach
    void end() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        payments.stop(0);
        Folders.delete(scratch);
    }

    @Test
    void theSpringProjectOfThePagePassesItsTest() throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the project is not built");
        MavenProject project = MavenProject.forTests(scratch);
        assertThat(PageCommands.run(PAGE, project.folder(), project.environment()), is(3));
    }

    @Test
    void theHelidonCodeOfThePageIsThatOfTheExample() throws IOException {
        String page = Files.readString(Folders.root().resolve(PAGE));
        String section = page.substring(page.indexOf("## Helidon MP"), page.indexOf("## Two example applications"));
        List<String> blocks = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(section)
                .results()
                .map(block -> block.group(1).indent(4))
                .toList();
        String example = Files.readString(
                Folders.root().resolve("sdk-java/examples/helidon-mp/src/main/java/example/shop/Billing.java"));
        assertThat(blocks, hasSize(2));
        blocks.forEach(block -> assertThat(example, containsString(block)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"helidon-mp", "spring-boot"})
    void anApplicationPassesItsTestsAndSkipsNoOrderWhenItIsStopped(String example) throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the project is not built");
        Path jar = build(example);
        try (TestNode node = TestNode.start(example);
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            GroupAdmin groups = client.admin().groups();
            writeOrders(client);

            Process terminated = start(jar, node);
            for (int order = 0; order < 3; order++) {
                respond(charge(order), 204);
            }
            HttpExchange running = charge(3);
            await("the start", this::isServing);
            terminated.destroy();
            // Spring Boot stops its handlers before its web server, and Helidon after it
            await("the stop", () -> example.equals("spring-boot") ? hasStoppedHandlers() : !isServing());
            respond(running, 204);
            await("the exit", () -> {
                refuseCharges();
                return !terminated.isAlive();
            });
            assertThat(committed(groups), contains(4L));
            assertThat(groups.members("billing"), empty());

            Process killed = start(jar, node);
            respond(charge(4), 204);
            charge(5);
            killed.destroyForcibly().onExit().join();
            groups.members("billing").forEach(member -> groups.removeMember("billing", member.member()));

            start(jar, node);
            HttpExchange first = nextCharge();
            // whether the fifth order was committed before the kill is open
            if (order(first) == 4) {
                respond(first, 204);
                first = nextCharge();
            }
            assertThat(order(first), is(5));
            respond(first, 204);
            for (int order = 6; order < ORDERS; order++) {
                respond(charge(order), 204);
            }
            await("the last commit", () -> committed(groups).equals(List.of((long) ORDERS)));
        }
    }

    private Path build(String example) throws IOException {
        MavenProject project = MavenProject.forTests(scratch);
        Path source = Folders.root().resolve("sdk-java/examples").resolve(example);
        Files.copy(source.resolve("pom.xml"), project.folder().resolve("pom.xml"));
        Folders.copy(source.resolve("src"), project.folder().resolve("src"));
        String output =
                project.run(List.of("mvn", "-B", "package", "-DargLine=-XX:+UseSerialGC -XX:TieredStopAtLevel=1"));
        assertThat(output, containsString("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0"));
        return project.folder().resolve("target/shop.jar");
    }

    /** All orders are in one partition before the application starts, so that its first poll returns them together. */
    private static void writeOrders(JofkaClient client) {
        client.admin().topics().create("orders", 1);
        client.admin().topics().create("orders-dead", 1);
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (int order = 0; order < ORDERS; order++) {
                producer.send("orders", "ada", "{\"id\":" + order + ",\"customer\":\"ada\",\"item\":\"tea\"}")
                        .join();
            }
        }
    }

    private Process start(Path jar, TestNode node) throws IOException {
        List<String> command = Commands.java(List.of(
                "-Dserver.port=" + port,
                "-Dshop.jofka-server=" + node.rest(),
                "-Dshop.payment-url=http://127.0.0.1:" + payments.getAddress().getPort() + "/payments",
                "-jar",
                jar.toString()));
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
        return processes.getLast();
    }

    private static List<Long> committed(GroupAdmin groups) {
        return groups.offsets("billing").stream().map(GroupOffset::offset).toList();
    }

    private HttpExchange nextCharge() {
        await("a request to the payment service", () -> !charges.isEmpty());
        return charges.remove();
    }

    private HttpExchange charge(int order) {
        HttpExchange charge = nextCharge();
        assertThat(order(charge), is(order));
        return charge;
    }

    private static int order(HttpExchange charge) {
        return Integer.parseInt(String.valueOf(charge.getRequestHeaders().getFirst("Idempotency-Key")));
    }

    /** A listener may begin another order before the stop reaches it. */
    private void refuseCharges() {
        while (!charges.isEmpty()) {
            respond(charges.remove(), 503);
        }
    }

    private static void respond(HttpExchange charge, int status) {
        try (charge) {
            charge.sendResponseHeaders(status, -1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasStoppedHandlers() {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest health = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/health"))
                    .build();
            return http.sendAsync(health, BodyHandlers.ofString()).join().body().contains("are not started");
        }
    }

    private boolean isServing() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        } catch (SocketException closed) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(DEADLINE, () -> what + "; the log of the application:\n" + NodeLogs.tail(log), condition);
    }
}
