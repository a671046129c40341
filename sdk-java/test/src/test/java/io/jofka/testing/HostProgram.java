package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.JofkaClient;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Uses embedded nodes in a JVM that has never had one, and fails if they leave anything behind. Run by {@link HostTest}. */
final class HostProgram {
    /** Threads that the JDK starts on first use, and keeps. */
    private static final Pattern OF_JDK =
            Pattern.compile("ForkJoinPool.*|VirtualThread-.*|.*Poller|Cleaner-.*|Keep-Alive-Timer|Attach Listener");

    /** What a node that is still in memory would keep there. */
    private static final Pattern OF_A_NODE = Pattern.compile(
            "io\\.jofka\\.node\\.(boot\\.NodeCore|broker\\.replica\\.Broker|storage\\.log\\.LogDirectory|peer\\.PeerNetwork"
                    + "|controller\\.runtime\\.MetadataPlane)|io\\.helidon\\.webserver\\.LoomServer|.*GcMetricsNotificationListener");

    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private HostProgram() {}

    public static void main(String[] args) throws Exception {
        // a thread that is left behind must not keep a failed program alive
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            System.getLogger("host").log(System.Logger.Level.ERROR, "the check failed", failure);
            System.exit(1);
        });
        // sets a system property
        var _ = TimeZone.getDefault();
        List<LogRecord> lines = captureLog();
        Map<Object, Object> properties = new HashMap<>(System.getProperties());
        Map<String, String> loggers = configuredLoggers();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        Set<ObjectName> beans = beans();
        Set<String> hooks = shutdownHooks();

        EmbeddedCluster closed = useACluster();
        assertThat(names(lines), everyItem(startsWith("io.jofka.")));
        assertThat(names(lines), hasItem("io.jofka.node.boot.NodeCore"));
        useABucketAndLoggers();
        failToStart();

        Await.until("new threads", () -> threadsBesides(threads), is(empty()));
        Await.until("virtual threads", HostProgram::virtualThreads, is(empty()));
        Await.until("open files", HostProgram::openFiles, is(empty()));
        Await.until("objects of nodes", HostProgram::objectsOfNodes, is(empty()));
        assertThat(closed.nodes(), hasSize(3));
        assertThat(new HashMap<>(System.getProperties()), is(properties));
        assertThat(configuredLoggers(), is(loggers));
        assertThat(beans(), is(beans));
        assertThat(shutdownHooks(), is(hooks));
        assertThat(ObjectInputFilter.Config.getSerialFilter(), is(nullValue()));
        assertThat(list(TEMPORARY), is(empty()));
    }

    private static EmbeddedCluster useACluster() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3, Map.of("jofka.lab.enabled", "true"))) {
            JofkaClient client = cluster.client();
            client.admin().topics().create(new TopicSpec("t", 3, 3, null, null));
            Records.write(client, "t", "one");
            Records.read(client, "t", 1);
            client.admin().quorum().createSnapshot();
            assertThat(Http.get(cluster.node(1), "/metrics").statusCode(), is(200));
            return cluster;
        }
    }

    private static void useABucketAndLoggers() throws Exception {
        try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EmbeddedNode node = EmbeddedNode.start(Map.of(
                        "jofka.tier.url", "s3://bucket",
                        "jofka.tier.endpoint", "http://127.0.0.1:" + store.getLocalPort(),
                        "jofka.tier.access-key", "key",
                        "jofka.tier.secret-key", "secret"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafkaAddress()))) {
            // the node has created its client for the store
            store.accept().close();
            ConfigResource loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry("root", "ERROR"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(loggers, List.of(change)))
                    .all()
                    .get();
            assertThat(
                    admin.describeConfigs(List.of(loggers))
                            .values()
                            .values()
                            .iterator()
                            .next()
                            .get()
                            .get("root")
                            .value(),
                    is("ERROR"));
        }
    }

    /** In the constructor of the node, when it opens a port, and while it waits for other controllers. */
    private static void failToStart() throws Exception {
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                NodePorts ports = NodePorts.reserve();
                NodePorts second = NodePorts.reserve();
                NodePorts third = NodePorts.reserve()) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "jofka.cluster.id",
                    "incomplete",
                    "jofka.data-dir",
                    directory.path().toString(),
                    "jofka.peer.port",
                    "" + ports.peer(),
                    "server.port",
                    "" + ports.rest(),
                    "server.cluster.peers",
                    "1@127.0.0.1:%d,2@127.0.0.1:%d,3@127.0.0.1:%d"
                            .formatted(ports.peer(), second.peer(), third.peer())));
            CompletableFuture<String> rejection = new CompletableFuture<>();
            Thread starter = Thread.ofPlatform().start(() -> rejection.complete(rejection(settings)));
            try (ServerSocket other = new ServerSocket(second.peer(), 1, InetAddress.getLoopbackAddress())) {
                other.accept().close();
            }
            starter.interrupt();
            assertThat(rejection.get(), containsString("was interrupted"));
            try (ServerSocket taken = new ServerSocket(ports.peer(), 1, InetAddress.getLoopbackAddress())) {
                assertThat(rejection(settings), containsString("internal port " + taken.getLocalPort()));
            }
            settings.put("jofka.oauth.issuer", "no address");
            assertThat(rejection(settings), containsString("jofka.oauth"));
        }
    }

    private static String rejection(Map<String, String> settings) {
        return String.valueOf(assertThrows(IllegalStateException.class, () -> EmbeddedNode.start(settings))
                .getMessage());
    }

    private static List<LogRecord> captureLog() {
        List<LogRecord> lines = new CopyOnWriteArrayList<>();
        Logger.getLogger("").addHandler(new Handler() {
            @Override
            public void publish(LogRecord line) {
                lines.add(line);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        return lines;
    }

    private static List<String> names(List<LogRecord> lines) {
        return lines.stream().map(LogRecord::getLoggerName).toList();
    }

    private static Map<String, String> configuredLoggers() {
        Map<String, String> configured = new TreeMap<>();
        for (String name : Collections.list(LogManager.getLogManager().getLoggerNames())) {
            Logger logger = Logger.getLogger(name);
            if (logger.getLevel() != null || logger.getFilter() != null || logger.getHandlers().length > 0) {
                List<?> formats = Stream.of(logger.getHandlers())
                        .map(Handler::getFormatter)
                        .toList();
                configured.put(name, logger.getLevel() + " " + logger.getFilter() + " " + formats);
            }
        }
        return configured;
    }

    private static List<String> threadsBesides(Set<Thread> known) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !known.contains(thread))
                .map(Thread::getName)
                .filter(OF_JDK.asMatchPredicate().negate())
                .toList();
    }

    /** The stacks of those that run code of Jofka or its web server. */
    private static List<String> virtualThreads() throws IOException {
        Path dump = TEMPORARY.resolve("threads.txt");
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        String all = Files.readString(dump);
        Files.delete(dump);
        return Stream.of(all.split("\n\n", -1))
                .filter(stack -> stack.contains("VirtualThread.run(") && stack.matches("(?s).*io\\.(jofka|helidon).*"))
                .toList();
    }

    /** Sockets and files in the temporary folder, except for the node's jars, which are open as long as the JVM runs. */
    private static List<String> openFiles() throws IOException {
        List<String> open = new ArrayList<>();
        Path descriptors = Path.of("/proc/self/fd");
        for (Path descriptor : Files.isDirectory(descriptors) ? list(descriptors) : List.<Path>of()) {
            try {
                String file = Files.readSymbolicLink(descriptor).toString();
                if (isNetworkSocket(file)
                        || (file.startsWith(TEMPORARY.toString()) && !file.endsWith(".jar (deleted)"))) {
                    open.add(file);
                }
            } catch (NoSuchFileException closed) {
                // that of the listing itself
            }
        }
        return open;
    }

    private static boolean isNetworkSocket(String file) throws IOException {
        String inode = file.replaceAll("\\D", "");
        return file.startsWith("socket:")
                && !Files.readString(Path.of("/proc/self/net/unix")).contains(" " + inode);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** The histogram collects the garbage first. */
    private static List<String> objectsOfNodes() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram
                .lines()
                .filter(line -> Stream.of(line.split(" +", -1)).anyMatch(OF_A_NODE.asMatchPredicate()))
                .toList();
    }

    private static Set<ObjectName> beans() {
        return ManagementFactory.getPlatformMBeanServer().queryNames(null, null);
    }

    private static Set<String> shutdownHooks() throws ReflectiveOperationException {
        Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
        hooks.setAccessible(true);
        return ((Map<?, ?>) hooks.get(null))
                .keySet().stream().map(String::valueOf).collect(Collectors.toSet());
    }
}
