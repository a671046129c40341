package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the static classes in this one as the tests of a user. */
@Timeout(300)
class JofkaExtensionTest {
    private static final Set<EmbeddedNode> SEEN = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    @JofkaTest(settings = "num.partitions = 4")
    static class Annotated {
        Annotated(EmbeddedNode node) {
            SEEN.add(node);
        }

        @BeforeAll
        static void createTopic(JofkaClient client) {
            client.admin().topics().create(new TopicSpec("t", null, null, null, null));
        }

        @Test
        void hasTheSetting(JofkaClient client) {
            try (client) {
                assertThat(client.admin().topics().partitions("t"), hasSize(4));
            }
        }

        @Nested
        class Inner {
            @Test
            void hasTheTopic(JofkaClient client, EmbeddedCluster cluster) throws Exception {
                SEEN.addAll(cluster.nodes());
                Records.write(client, "t", "hello");
                assertThat(Records.read(client, "t", 1), contains("hello"));
            }
        }
    }

    @Test
    void theAnnotationSharesANodeWithNestedClasses() {
        assertThat(failures(Annotated.class, 2), is(empty()));
        assertStopped(1);
    }

    static class StaticField {
        @RegisterExtension
        static final JofkaExtension JOFKA = JofkaExtension.create();

        private static final URI EARLY = JOFKA.restUri();

        @RepeatedTest(2)
        void hasTheNodeThatWasNeededEarly(EmbeddedNode node) {
            SEEN.add(node);
            assertThat(node.restUri(), is(EARLY));
            assertThat(JOFKA.kafkaAddress(), is(node.kafkaAddress()));
        }
    }

    @Test
    void aStaticFieldSharesANode() {
        assertThat(failures(StaticField.class, 2), is(empty()));
        assertStopped(1);
    }

    abstract static class SharedField {
        @RegisterExtension
        static final JofkaExtension JOFKA = JofkaExtension.create();

        @Test
        void hasARunningNode(EmbeddedNode node) {
            SEEN.add(node);
            assertThat(node.isRunning(), is(true));
        }
    }

    static class FirstHeir extends SharedField {}

    static class SecondHeir extends SharedField {}

    @Test
    void classesThatInheritAStaticFieldShareItsNode() {
        assertThat(failures(List.of(FirstHeir.class, SecondHeir.class), 2), is(empty()));
        assertStopped(1);
    }

    @JofkaTest
    static class Outer {
        @Test
        void hasOneNode(EmbeddedCluster cluster) {
            SEEN.addAll(cluster.nodes());
        }

        @Nested
        @JofkaTest(nodes = 2)
        class Inner {
            @Test
            void hasItsOwnNodes(EmbeddedCluster cluster) {
                SEEN.addAll(cluster.nodes());
                assertThat(cluster.nodes(), hasSize(2));
            }
        }
    }

    @Test
    void aNestedClassGetsWhatItsOwnAnnotationAsksFor() {
        assertThat(failures(Outer.class, 2), is(empty()));
        assertStopped(3);
    }

    @JofkaTest
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class FailsHalfway {
        private static final List<JofkaClient> CLIENTS = new ArrayList<>();

        @Test
        void first(EmbeddedCluster cluster, JofkaClient client) {
            CLIENTS.add(client);
            cluster.stopNode(1);
            Thread.currentThread().interrupt();
            throw new AssertionError("halfway");
        }

        @Test
        void second(JofkaClient client) {
            assertThat(client.admin().topics().list("t"), is(empty()));
            assertThat(
                    assertThrows(
                                    RuntimeException.class,
                                    () -> CLIENTS.getLast().admin().topics().list("t"))
                            .getMessage(),
                    containsString("closed"));
        }
    }

    @Test
    void aFailedTestLeavesNeitherAStoppedNodeNorItsClient() {
        assertThat(failures(FailsHalfway.class, 1), contains(containsString("halfway")));
    }

    @JofkaTest
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class LeavesWorkBehind {
        private static final CountDownLatch INTERRUPTED = new CountDownLatch(1);

        @Test
        void first(JofkaClient client) throws Exception {
            client.admin().topics().create("t", 1);
            client.admin().queues().set("q", "t");
            Records.write(client, "t", "hello");
            Consumer<String, String> consumer = client.consumer("g", Serde.text(), Serde.text());
            consumer.subscribe("t");
            Await.until("the records", () -> consumer.poll(Duration.ofSeconds(1)), hasSize(1));
            CountDownLatch started = new CountDownLatch(1);
            client.worker("q", Serde.text(), Serde.text())
                    .lockTime(Duration.ofHours(1))
                    .start(job -> {
                        started.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            INTERRUPTED.countDown();
                        }
                    });
            started.await();
        }

        @Test
        void second(JofkaClient client) {
            assertThat(client.admin().groups().members("g"), is(empty()));
            assertThat("the record was not handled", client.admin().groups().offsets("g"), is(empty()));
            assertThat(INTERRUPTED.getCount(), is(0L));
            var queue = client.admin().queues().get("q");
            assertThat(queue.locked(), is(0L));
            assertThat("the record is released", queue.ready() + queue.delayed(), is(1L));
        }
    }

    @Test
    void consumersAndJobsEndWithTheirTest() {
        assertThat(failures(LeavesWorkBehind.class, 2), is(empty()));
    }

    @JofkaTest
    @Execution(ExecutionMode.CONCURRENT)
    static class Parallel {
        private static final CountDownLatch STOPPED = new CountDownLatch(1);
        private static final CountDownLatch OTHER_ENDED = new CountDownLatch(1);

        @RegisterExtension
        static final TestWatcher WATCHER = new TestWatcher() {
            @Override
            public void testFailed(ExtensionContext context, Throwable cause) {
                OTHER_ENDED.countDown();
            }
        };

        @Test
        void stopsANode(EmbeddedCluster cluster) throws InterruptedException {
            cluster.stopNode(1);
            STOPPED.countDown();
            OTHER_ENDED.await();
            assertThat(cluster.node(1).isRunning(), is(false));
        }

        @Test
        void failsMeanwhile() throws InterruptedException {
            STOPPED.await();
            throw new AssertionError("meanwhile");
        }

        @AfterAll
        static void theNodeRunsAgain(EmbeddedCluster cluster) {
            assertThat(cluster.node(1).isRunning(), is(true));
        }
    }

    @Test
    void aFailedTestDoesNotStartTheNodeThatAParallelTestHasStopped() {
        assertThat(failures(Parallel.class, 1), contains(containsString("meanwhile")));
    }

    static class InstanceField {
        @RegisterExtension
        final JofkaExtension jofka = JofkaExtension.create().withSetting("jofka.rack", "a");

        @RepeatedTest(2)
        void beginsWithoutTopics() {
            SEEN.add(jofka.cluster().node(1));
            assertThat(jofka.client().admin().topics().list("t"), is(empty()));
            jofka.client().admin().topics().create("t", 1);
        }
    }

    @Test
    void anInstanceFieldGivesEachTestANode() {
        assertThat(failures(InstanceField.class, 2), is(empty()));
        assertStopped(2);
    }

    @JofkaTest(settings = "jofka.rack")
    static class WithoutValue {
        @Test
        void neverRuns(EmbeddedNode node) {
            SEEN.add(node);
        }
    }

    @Test
    void aSettingNeedsAValue() {
        assertThat(failures(WithoutValue.class, 0), contains(containsString("not of the form key=value")));
    }

    static class WithFault {
        @RegisterExtension
        static final JofkaExtension JOFKA = JofkaExtension.create().withNodes(3);

        @Test
        void breaksANode(EmbeddedCluster cluster, JofkaClient client) throws Exception {
            SEEN.addAll(cluster.nodes());
            int leader = Objects.requireNonNull(client.admin().quorum().get().leader());
            EmbeddedNode broken = cluster.node(leader % 3 + 1);
            // the node cannot store its vote in the next election
            Files.move(
                    broken.dataFolder().resolve("metadata"), broken.dataFolder().resolve("moved"));
            cluster.node(leader).closeWithoutHandover();
            Await.until("the broken node runs", broken::isRunning, is(false));
            assertThat(
                    Http.get(cluster.node(broken.id() % 3 + 1), "/health/live").statusCode(), is(200));
        }
    }

    @Test
    void aFatalFaultEndsOnlyItsNodeAndFailsTheTestAndTheRun() {
        String fault = "has failed: The metadata log failed";
        assertThat(failures(WithFault.class, 0), contains(List.of(containsString(fault), containsString(fault))));
        assertStopped(3);
    }

    private static void assertStopped(int nodes) {
        assertThat(SEEN, hasSize(nodes));
        for (EmbeddedNode node : SEEN) {
            assertThat(node.isRunning(), is(false));
            assertThat(Files.exists(node.dataFolder()), is(false));
        }
    }

    private static List<String> failures(Class<?> tests, long passing) {
        return failures(List.of(tests), passing);
    }

    private static List<String> failures(List<Class<?>> tests, long passing) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(tests.stream()
                                        .map(each -> selectClass(each))
                                        .toList())
                                // only for the classes that ask for it
                                .configurationParameters(Map.of(
                                        "junit.jupiter.execution.parallel.enabled", "true",
                                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "4"))
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        List<String> failures = summary.getFailures().stream()
                .map(failure ->
                        failure.getException() + " " + failure.getException().getCause())
                .toList();
        assertThat(failures.toString(), summary.getTestsSucceededCount(), is(passing));
        return failures;
    }
}
