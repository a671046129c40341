package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.MavenProject;
import io.jofka.tests.PageCommands;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first steps of docs/use/sdk.md as a newcomer takes them, and the examples. */
@Tag("extended")
class SdkPagesIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("sdk-pages");
        node = TestNode.start("sdk-pages");
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(scratch);
    }

    @Test
    void aNewcomerReadsTheFirstRecord() throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the first steps are not taken");
        MavenProject project = MavenProject.in(scratch);
        assertThat(PageCommands.run("docs/use/sdk.md", node, project.folder(), project.environment()), greaterThan(2));
    }

    @Test
    void theExamplesDoWhatTheySay() throws IOException {
        try (Program followHooks = new Program("FollowHooks")) {
            Await.until(
                    DEADLINE,
                    "the topic of the webhooks is there",
                    () -> node.api().get("/topics/hooks").status() == 200);
            Commands.run(
                            DEADLINE,
                            List.of(
                                    Folders.root()
                                            .resolve("sdk-java/examples/webhook.sh")
                                            .toString(),
                                    node.rest().toString()))
                    .orFail();
            followHooks.awaitLine("application/json from shop: {\"event\":\"order.paid\",\"order\":17}");
        }
        try (Program sendOrders = new Program("SendOrders")) {
            sendOrders.awaitLine("100 orders are stored");
        }
        try (Program pipeline = new Program("InvoicePipeline");
                Program billOrders = new Program("BillOrders")) {
            billOrders.awaitLine("bill for customer-0: {\"order\":100,\"total\":500}");
            pipeline.awaitLine("invoices");
            billOrders.interrupt();
            billOrders.awaitLine("left the group");
        }
        assertThat(
                node.api().get("/topics/invoices/records?maxRecords=1").text(),
                containsString("\"value\":{\"invoice\":{\"order\":"));
    }

    /** An example as a process of its own. */
    private static final class Program implements AutoCloseable {
        private final Path output;
        private final Process process;

        Program(String name) throws IOException {
            output = scratch.resolve(name + ".txt");
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx64m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "io.jofka.examples." + name,
                    node.rest().toString()));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        }

        private String printed() {
            try {
                return Files.readString(output);
            } catch (IOException e) {
                return e.toString();
            }
        }

        void awaitLine(String part) {
            Await.until(
                    DEADLINE, () -> part + " in:\n" + printed(), () -> printed().contains(part));
        }

        /** As Ctrl-C does. */
        void interrupt() {
            process.destroy();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
