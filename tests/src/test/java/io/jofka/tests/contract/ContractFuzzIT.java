package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.queues.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever is asked, right or wrong by the OpenAPI document, is answered as the document says: no 5xx without a reason
 * ({@link Unavailability}), no hang, no success for what is wrong ({@link Tolerance}). Every operation succeeds at least
 * once ({@link Examples}). Half of the random requests come from a fixed seed, the others from {@code -Dseed=}, which by
 * default changes with the sources.
 */
class ContractFuzzIT {
    private static final int REQUESTS = Integer.getInteger("fuzz.requests", 2_000);

    @Test
    void oneNodeAnswersAsTheDocumentSays(@TempDir Path store, @TempDir Path links) throws IOException {
        try (Receiver webhook = new Receiver(_ -> 200);
                TestNode source = startSource(links);
                TestNode node = TestNode.start(withAllFeatures(NodeOptions.fresh("fuzz"), webhook, store, links))) {
            fuzz(1, List.of(node.rest()), webhook, source, Examples.ONLY_IN_A_CLUSTER);
        }
    }

    @Test
    @Tag("extended")
    void aClusterAnswersAsTheDocumentSays(@TempDir Path store, @TempDir Path links) throws IOException {
        try (Receiver webhook = new Receiver(_ -> 200);
                TestNode source = startSource(links);
                TestCluster cluster =
                        TestCluster.embedded("fuzz", 3, options -> withAllFeatures(options, webhook, store, links))) {
            cluster.awaitOnline();
            fuzz(2, cluster.rest(), webhook, source, Set.of());
        }
    }

    /** The cluster that the link {@code old} follows. */
    private static TestNode startSource(Path links) throws IOException {
        TestNode source = TestNode.start("fuzz-source");
        Files.writeString(links.resolve("old.properties"), "bootstrap.servers=" + source.kafka());
        return source;
    }

    /** The webhook and the source of the link are the only addresses that a node may call. No node counts as failed because the machine is busy. */
    private static NodeOptions withAllFeatures(NodeOptions options, Receiver webhook, Path store, Path links) {
        return Receiver.allowed(options.withLongSessions())
                .withProperty("jofka.push.allow", webhook.url())
                .withProperty("jofka.tier.url", "file:" + store)
                .withProperty("jofka.links.dir", links.toString())
                .withProperty("jofka.lab.enabled", "true")
                .withProperty("jofka.controller.session", "2m")
                .withProperty("jofka.controller.balance-interval", "1h")
                .withProperty("jofka.groups.partitions", "3")
                .withProperty("jofka.queues.partitions", "3");
    }

    private static void fuzz(long fixedSeed, List<URI> nodes, Receiver webhook, TestNode source, Set<String> unserved) {
        source.api().createTopic("linked", 1, Map.of());
        long given = Long.getLong("seed", 0);
        long seed = given != 0 ? given : Long.getLong("seeds.base", 1) + 2;
        try (ContractFuzz fuzz = new ContractFuzz(seed, nodes)) {
            Set<String> withoutExample;
            try {
                new Examples(fuzz, nodes.size(), webhook.url()).run();
                withoutExample = fuzz.unserved();
                fuzz.sendRandom(fixedSeed, REQUESTS / 2);
                fuzz.sendRandom(seed, REQUESTS / 2);
                fuzz.sendStrangePaths();
            } catch (AssertionError e) {
                throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage() + "\n" + fuzz.faults(), e);
            }
            assertThat("-Dseed=" + seed + "\n" + fuzz.faults(), fuzz.faults().isEmpty(), is(true));
            assertThat("operations without a successful example", withoutExample, is(unserved));
        }
    }
}
