package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.JofkaClient;
import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The code that the pages print, each piece in a process that is started again whenever it ends. The node starts late and is killed.
 * Handlers throw, are interrupted, compute on all cores and block, and the processes get SIGTERM and SIGKILL while they block.
 */
@Tag("cluster")
@Tag("extended")
class PrintedProgramsIT {
    private static final String GUIDE = "docs/use/sdk.md";
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final List<Integer> ALL = IntStream.range(0, 40).boxed().toList();

    private final List<Program> programs = new ArrayList<>();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    /** A printed piece of code inside {@code Printed.java.txt}. */
    private final class Program {
        private final Path home;
        private final List<String> command;
        private Process process;

        Program(String name, String code, NodeProcess node) throws IOException, ClassNotFoundException {
            home = folder.resolve(name);
            String frame = Files.readString(
                    Folders.root().resolve("tests/src/test/resources/io/jofka/tests/sdk/Printed.java.txt"));
            // the listener and the loop have the same group on the page
            PageCode.compile(
                    home, "Printed", frame.replace("PRINTED_CODE", code.replace("\"billing\"", '"' + name + '"')));
            String classPath = home + File.pathSeparator + System.getProperty("java.class.path");
            command = Commands.java(
                    List.of("-Xmx64m", "-cp", classPath, "Printed", node.rest().toString(), name));
            process = start();
        }

        private Process start() {
            try {
                return new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                home.resolve("output").toFile()))
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        boolean has(String event) {
            return Files.exists(home.resolve(event));
        }

        String read(String file) {
            try {
                return has(file) ? Files.readString(home.resolve(file)) : "";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        List<Integer> handled() {
            return read("handled")
                    .lines()
                    .map(Integer::valueOf)
                    .distinct()
                    .sorted()
                    .toList();
        }

        void awaitExit() {
            Await.until(TIMEOUT, this::toString, () -> !process.isAlive());
        }

        @Override
        public String toString() {
            return home.getFileName() + " has handled " + handled() + ":\n" + read("output");
        }
    }

    @AfterEach
    void kill() {
        programs.forEach(program -> program.process.destroyForcibly());
        programs.forEach(Program::awaitExit);
    }

    private void awaitAll(List<Program> some, Predicate<Program> condition) {
        Await.until(
                TIMEOUT,
                () -> "progress of " + some.stream().filter(condition.negate()).toList(),
                () -> {
                    some.stream()
                            .filter(program -> !program.process.isAlive())
                            .forEach(program -> program.process = program.start());
                    return some.stream().allMatch(condition);
                });
    }

    @Test
    void noRecordIsSkipped() throws Exception {
        NodeProcess node = NodeProcess.start(NodeOptions.fresh("printed").withProperty("jofka.groups.partitions", "1"));
        try (SdkFixture sdk = new SdkFixture(JofkaClient.connect(node.rest().toString()))) {
            // one partition, so that the handlers meet their faults in order
            List.of("orders", "orders-dead", "copy")
                    .forEach(topic -> sdk.client.admin().topics().create(topic, 1));
            sdk.client.admin().queues().set("mailer", "orders");
            node.stop();
            programs.add(new Program("listener", PageCode.after(GUIDE, "## Listener"), node));
            programs.add(new Program("loop", PageCode.after(GUIDE, "## Consumer"), node));
            programs.add(new Program("copiers", PageCode.after(GUIDE, "## Transactions"), node));
            programs.add(new Program("tail", PageCode.after(GUIDE, "## Follow a topic"), node));
            programs.add(new Program("worker", PageCode.after("docs/use/queues.md", "## Java"), node));
            List<Program> readers = List.copyOf(programs);
            Program producer = new Program("producer", PageCode.after(GUIDE, "## Producer"), node);
            programs.add(producer);
            awaitAll(programs, program -> program.has("started"));
            node = node.again();
            producer.awaitExit();
            assertThat(producer.toString(), producer.process.exitValue(), is(0));

            awaitAll(readers, program -> program.has("awaits-restart"));
            node.kill();
            Files.createFile(folder.resolve("after-restart"));
            node = node.again();
            signal(readers, sdk.client);

            awaitAll(readers, program -> program.handled().equals(ALL));
            sdk.awaitCommitted("listener", ALL.size());
            sdk.awaitCommitted("loop", ALL.size());
            sdk.awaitCommitted("copiers", ALL.size());
            assertThat(ids(node, "copy"), is(ALL));
            assertThat(ids(node, "orders-dead"), empty());
            Program search = new Program(
                    "search", PageCode.after(GUIDE, "## Search").replace("value.total > 100", "value.id > 38"), node);
            programs.add(search);
            search.awaitExit();
            assertThat(search.read("output"), containsString("key=order-39"));
        } finally {
            node.close();
        }
    }

    private void signal(List<Program> readers, JofkaClient client) throws IOException {
        awaitAll(readers, program -> program.has("awaits-terminate"));
        forget(readers, "terminating");
        readers.forEach(program -> program.process.destroy());
        readers.forEach(program -> Await.until(TIMEOUT, program::toString, () -> program.has("terminating")));
        Files.createFile(folder.resolve("after-terminate"));
        readers.forEach(Program::awaitExit);
        forget(readers, "awaits-kill");
        endSessions(client);

        awaitAll(readers, program -> program.has("awaits-kill"));
        kill();
        Files.createFile(folder.resolve("after-kill"));
        endSessions(client);
    }

    private static void forget(List<Program> some, String event) throws IOException {
        for (Program program : some) {
            Files.deleteIfExists(program.home.resolve(event));
        }
    }

    /** Spares the test the session timeout of members that have died. */
    private static void endSessions(JofkaClient client) {
        for (String group : List.of("listener", "loop", "copiers")) {
            client.admin()
                    .groups()
                    .members(group)
                    .forEach(member -> client.admin().groups().removeMember(group, member.member()));
        }
    }

    private static List<Integer> ids(NodeProcess node, String topic) {
        List<Integer> ids = new ArrayList<>();
        node.api()
                .get("/topics/" + topic + "/records?from=earliest&isolation=readCommitted&maxRecords=1000")
                .orFail()
                .json()
                .required("records")
                .forEach(record -> ids.add(record.at("/value/id").asInt()));
        return ids;
    }
}
