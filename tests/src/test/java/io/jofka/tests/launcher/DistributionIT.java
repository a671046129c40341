package io.jofka.tests.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The archive of a release, made from the jars of this build and unpacked where nobody can write. */
@Tag("extended")
class DistributionIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @SuppressWarnings("NullAway.Init")
    private static Path home;

    @BeforeAll
    static void unpack() throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "archives are packed with the tar of Linux");
        scratch = Folders.temporary("distribution");
        Path root = Folders.root();
        String archive = run(
                        Map.of("JAVA_HOME", System.getProperty("java.home")),
                        root.resolve("deploy/release/distribution").toString(),
                        scratch.resolve("made").toString())
                .strip();
        Path folder = Files.createDirectory(scratch.resolve("read only"));
        run(Map.of(), "tar", "-xzf", archive, "-C", folder.toString());
        home = folder.resolve(Path.of(archive).getFileName().toString().replace(".tar.gz", ""));
        run(Map.of(), "chmod", "-R", "a-w", folder.toString());
    }

    @AfterAll
    static void delete() {
        if (scratch != null) {
            run(Map.of(), "chmod", "-R", "u+w", scratch.toString());
            Folders.delete(scratch);
        }
    }

    private static String run(Map<String, String> environment, String... command) {
        return Commands.run(DEADLINE, List.of(command), new byte[0], environment, scratch)
                .orFail();
    }

    @Test
    void storesRecordsOfEveryCodecWithoutATemporaryFolder() throws IOException {
        String before = files();
        Map<String, String> environment = Map.of("JOFKA_CACHE_DIR", "", "JAVA_HOME", System.getProperty("java.home"));
        NodeOptions options = NodeOptions.fresh("distribution")
                .withEnvironment(environment)
                .withJvm("-Djava.io.tmpdir=/nowhere", Checkout.countedStart());
        try (NodeProcess node = NodeProcess.startByLauncher(options, home.resolve("bin/jofka"))) {
            node.api().createTopic("codecs", 1, Map.of());
            for (String codec : CODECS) {
                produce(node, codec);
            }
            String libraries = Files.readString(Path.of("/proc/" + node.pid() + "/maps"));
            assertThat(libraries, containsString("/lib/native/linux-"));
            assertThat("the fast codec, not the one in Java", libraries, containsString("/liblz4-java.so"));

            String read = run(
                    environment,
                    home.resolve("bin/jofka").toString(),
                    "consume",
                    "codecs",
                    "--end",
                    "--server",
                    node.rest().toString());
            for (String codec : CODECS) {
                assertThat(read, containsString("compressed with " + codec));
            }
        }
        assertThat("nothing is written beside the program", files(), is(before));
    }

    @Test
    void itsPagesHaveNoDeadLinkAndKeepThoseThatUsersNeed() throws IOException {
        assertThat(PageLinks.dead(home), empty());
        assertThat(
                Files.readString(home.resolve("docs/operate/install.md")),
                allOf(
                        containsString("](../../openapi/openapi.yaml)"),
                        containsString("](../../openapi/generators)"),
                        containsString("](../../sdk-java/examples)")));
    }

    @Test
    void itHasTheLauncherAndTheDirectoriesThatItsPagesName() throws IOException {
        Map<String, String> environment = Map.of("JAVA_HOME", System.getProperty("java.home"));
        String launcher = home.resolve("jofka").toString();
        assertThat(run(environment, launcher, "version"), containsString("Jofka "));
        assertThat(
                Files.readString(home.resolve("docs/operate/failures.md")),
                containsString("/.local/state}/jofka/cluster}/node-3"));
        Commands.Result withoutLibraries = Commands.run(
                DEADLINE,
                List.of(launcher, "install", "-Dmaven.repo.local=" + scratch.resolve("maven")),
                new byte[0],
                environment,
                scratch);
        assertThat(withoutLibraries.exit(), is(1));
        assertThat(withoutLibraries.err(), containsString(".tar.gz is missing"));
    }

    @ParameterizedTest
    @CsvSource({
        "1g,'',96",
        "256M,'',96",
        "100m,'',96",
        "40%,'',96",
        "64m,'',32",
        "65536k,'',32",
        "67108864,'',32",
        "1g,-Xmx64m,32",
        "1g,-XX:MaxHeapSize=64m,32"
    })
    void theInitialHeapFitsIntoTheMaximum(String heap, String option, long initialMiB) {
        String javaHome = System.getProperty("java.home");
        Map<String, String> environment = Map.of(
                "JOFKA_CACHE_DIR",
                "",
                "JAVA_HOME",
                javaHome,
                "JOFKA_HEAP",
                heap,
                "JOFKA_OPTS",
                option + " -XX:+PrintCommandLineFlags --dry-run");
        String flags = run(environment, home.resolve("bin/jofka").toString(), "up");
        assertThat(flags, containsString("-XX:InitialHeapSize=" + (initialMiB << 20) + " "));
    }

    /** The JVM would go on running the classes of its cache: it only compares the date and the size of a jar. */
    @Test
    void aReplacedJarIsRunDespiteTheStartupCache() throws IOException {
        Path other = scratch.resolve("replaced jar");
        run(Map.of(), "mkdir", "-p", other + "/lib/libs");
        run(Map.of(), "cp", "-r", home + "/bin", home + "/VERSION", other.toString());
        run(Map.of(), "sh", "-c", "cp '" + home + "'/lib/*.sh '" + other + "/lib/'");
        Map<String, String> environment = Map.of(
                "JOFKA_CACHE_DIR", scratch.resolve("cache").toString(), "JAVA_HOME", System.getProperty("java.home"));
        for (String version : List.of("old", "new")) {
            makeNode(other.resolve("lib/jofka-node.jar"), version);
            String launcher = other.resolve("bin/jofka").toString();
            assertThat(run(environment, launcher, "cache"), containsString("/cache/node-"));
            assertThat(run(environment, launcher, "up"), is("the " + version + " node\n"));
        }
        // descriptor 3 makes cat wait for the background process
        String starts = """
            cache=$("$0" cache) && rm "$cache"
            flock "$cache.lock" "$0" up 3>&1 >/dev/null | cat
            [ -f "$cache" ] || echo left to the other launcher
            "$0" up 3>&1 >/dev/null | cat
            [ -f "$cache" ] && echo created
            """;
        assertThat(
                run(environment, "sh", "-c", starts, other + "/bin/jofka"),
                is("left to the other launcher\ncreated\n"));
    }

    /** Makes a program that prints a line in place of a node. */
    private static void makeNode(Path jar, String version) throws IOException {
        Path source = scratch.resolve("Node.java");
        Files.writeString(source, """
            public class Node {
                public static void main(String[] settings) {
                    System.out.println("the %s node");
                }
            }
            """.formatted(version));
        Path classes = scratch.resolve("classes");
        tool("javac", "-d", classes.toString(), source.toString());
        tool(
                "jar",
                "--create",
                "--date=2026-01-01T00:00:00Z",
                "--main-class=Node",
                "--file=" + jar,
                "-C",
                classes.toString(),
                "Node.class");
        run(Map.of(), "touch", "-d", "2026-01-01", jar.toString());
    }

    private static void tool(String name, String... arguments) {
        int exit = ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments);
        assertThat(exit, is(0));
    }

    private static void produce(NodeProcess node, String codec) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.kafka(), "compression.type", codec),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("codecs", ("compressed with " + codec + " ").repeat(20)))
                    .get();
        } catch (Exception e) {
            throw new AssertionError("a record compressed with " + codec + " was not stored", e);
        }
    }

    private static String files() {
        return run(Map.of(), "find", home.toString(), "-printf", "%p %s %T@\n");
    }
}
