package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.SharedCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's command line tools by the names of their scripts. Each runs as its script would run it, with the libraries of its
 * own version, but within this process: dozens of new ones would take minutes. One at a time.
 */
final class KafkaTools implements AutoCloseable {
    private static final String PACKAGE = "org.apache.kafka.tools.";
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("kafka-acls", PACKAGE + "AclCommand"),
            Map.entry("kafka-broker-api-versions", PACKAGE + "BrokerApiVersionsCommand"),
            Map.entry("kafka-client-metrics", PACKAGE + "ClientMetricsCommand"),
            Map.entry("kafka-cluster", PACKAGE + "ClusterTool"),
            Map.entry("kafka-configs", PACKAGE + "ConfigCommand"),
            Map.entry("kafka-console-consumer", PACKAGE + "consumer.ConsoleConsumer"),
            Map.entry("kafka-console-producer", PACKAGE + "ConsoleProducer"),
            Map.entry("kafka-consumer-groups", PACKAGE + "consumer.group.ConsumerGroupCommand"),
            Map.entry("kafka-consumer-perf-test", PACKAGE + "ConsumerPerformance"),
            Map.entry("kafka-delete-records", PACKAGE + "DeleteRecordsCommand"),
            Map.entry("kafka-features", PACKAGE + "FeatureCommand"),
            Map.entry("kafka-get-offsets", PACKAGE + "GetOffsetShell"),
            Map.entry("kafka-groups", PACKAGE + "GroupsCommand"),
            Map.entry("kafka-leader-election", PACKAGE + "LeaderElectionCommand"),
            Map.entry("kafka-log-dirs", PACKAGE + "LogDirsCommand"),
            Map.entry("kafka-metadata-quorum", PACKAGE + "MetadataQuorumCommand"),
            Map.entry("kafka-producer-perf-test", PACKAGE + "ProducerPerformance"),
            Map.entry("kafka-reassign-partitions", PACKAGE + "reassign.ReassignPartitionsCommand"),
            Map.entry("kafka-share-groups", PACKAGE + "consumer.group.ShareGroupCommand"),
            Map.entry("kafka-console-share-consumer", PACKAGE + "consumer.ConsoleShareConsumer"),
            Map.entry("kafka-share-consumer-perf-test", PACKAGE + "ShareConsumerPerformance"),
            Map.entry("kafka-verifiable-share-consumer", PACKAGE + "VerifiableShareConsumer"),
            Map.entry("kafka-streams-application-reset", PACKAGE + "StreamsResetter"),
            Map.entry("kafka-topics", PACKAGE + "TopicCommand"),
            Map.entry("kafka-transactions", PACKAGE + "TransactionsCommand"));

    /** Its options come behind the name of what it is to do. */
    private static final String SUBCOMMAND_FIRST = "kafka-cluster";

    private final Supplier<String> bootstrap;
    private final Runnable afterCommand;
    private final URLClassLoader libraries;
    /** What a tool does when its process ends, as sending the last records. */
    private final List<Runnable> hooks = new ArrayList<>();

    private @Nullable Run running;

    /** What a tool printed, to both of its streams, until it ended, and its exit code. */
    record Run(ByteArrayOutputStream printed, List<Integer> exits) {
        Run() {
            this(new ByteArrayOutputStream(), new ArrayList<>());
        }

        String out() {
            return printed.toString(StandardCharsets.UTF_8);
        }

        int exit() {
            return exits.isEmpty() ? 0 : exits.getFirst();
        }
    }

    /** Ends a tool where it would have ended its process. */
    private static final class Exit extends Error {
        private static final long serialVersionUID = 1;

        Exit(int status) {
            super("exit " + status, null, false, false);
        }
    }

    KafkaTools(String bootstrap) throws Exception {
        this(() -> bootstrap, () -> {});
    }

    /** Tools for a cluster. Each command returns when all nodes know its changes, since the next one may ask any. */
    KafkaTools(SharedCluster cluster) throws Exception {
        this(() -> cluster.get().bootstrap(), () -> cluster.get().awaitSameMetadata());
    }

    private KafkaTools(Supplier<String> bootstrap, Runnable afterCommand) throws Exception {
        this.bootstrap = bootstrap;
        this.afterCommand = afterCommand;
        List<URL> jars = new ArrayList<>();
        try (var files = Files.list(KafkaProgram.LIBRARIES)) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        libraries = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Class<?> exit = libraries.loadClass("org.apache.kafka.common.utils.internals.Exit");
        Class<?> procedure = libraries.loadClass("org.apache.kafka.common.utils.internals.Exit$Procedure");
        Object ends = Proxy.newProxyInstance(libraries, new Class<?>[] {procedure}, (_, _, arguments) -> {
            throw exit((Integer) arguments[0]);
        });
        exit.getMethod("setExitProcedure", procedure).invoke(null, ends);
        Class<?> adder = libraries.loadClass("org.apache.kafka.common.utils.internals.Exit$ShutdownHookAdder");
        Object adds = Proxy.newProxyInstance(
                libraries, new Class<?>[] {adder}, (_, _, arguments) -> hooks.add((Runnable) arguments[1]));
        exit.getMethod("setShutdownHookAdder", adder).invoke(null, adds);
    }

    /** Some tools catch what ends them, and end once more: the first time counts, and nothing is printed after it. */
    private Exit exit(int status) {
        System.out.flush();
        Run run = java.util.Objects.requireNonNull(running);
        run.exits().add(status);
        printTo(OutputStream.nullOutputStream());
        return new Exit(status);
    }

    static String mainClass(String tool) {
        return Objects.requireNonNull(CLASSES.get(tool), tool);
    }

    private static void printTo(OutputStream out) {
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
    }

    /** Runs a command line, without the option that names the servers, and expects success. */
    String run(String command) throws Exception {
        return feed("", command);
    }

    /** The same for a tool that reads what it is given. */
    String feed(String input, String command) throws Exception {
        Run run = end(input, command);
        assertThat(command + ": " + run.out(), run.exit(), is(0));
        return run.out();
    }

    /** The same for one that is expected to fail, with exit code 1. */
    String refuse(String command) throws Exception {
        Run run = end("", command);
        assertThat(command + ": " + run.out(), run.exit(), is(1));
        return run.out();
    }

    /** The words of each printed line that has this one. */
    static List<List<String>> rows(String printed, String word) {
        return printed.lines()
                .map(line -> List.of(line.strip().split("\\s+", -1)))
                .filter(words -> words.contains(word))
                .toList();
    }

    private Run end(String input, String command) throws Exception {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        String tool = words.removeFirst();
        words.addAll(tool.equals(SUBCOMMAND_FIRST) ? 1 : 0, List.of("--bootstrap-server", bootstrap.get()));
        Run run = new Run();
        running = run;
        PrintStream out = System.out;
        PrintStream err = System.err;
        InputStream in = System.in;
        Thread self = Thread.currentThread();
        ClassLoader before = self.getContextClassLoader();
        try {
            printTo(run.printed());
            System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
            self.setContextClassLoader(libraries);
            main(mainClass(tool), words);
            printTo(run.printed());
            hooks.forEach(Runnable::run);
        } finally {
            hooks.clear();
            System.setOut(out);
            System.setErr(err);
            System.setIn(in);
            self.setContextClassLoader(before);
        }
        afterCommand.run();
        return run;
    }

    private void main(String name, List<String> arguments) throws Exception {
        try {
            libraries.loadClass(name).getMethod("main", String[].class).invoke(null, (Object)
                    arguments.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            if (!(e.getCause() instanceof Exit)) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        libraries.close();
    }
}
