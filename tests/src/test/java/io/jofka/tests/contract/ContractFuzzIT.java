package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Whatever is asked, right or wrong by the OpenAPI document, is answered as the document says: no 5xx without a reason, no
 * hang, no success for what is wrong. {@code -Dseed=} chooses other requests.
 */
class ContractFuzzIT {
    private static final int REQUESTS = Integer.getInteger("fuzz.requests", 2_000);

    /** Operations that must have done what they are for, so that the run has seen more than refusals. */
    private static final int SERVED = 40;

    @Test
    void oneNodeAnswersAsTheDocumentSays() throws InterruptedException {
        long given = Long.getLong("seed", 0);
        try (TestNode node = TestNode.start("fuzz")) {
            node.api().createTopic("box", 3, Map.of());
            fuzz(given == 0 ? 1 : given, List.of(node.rest()));
        }
    }

    @Test
    void aClusterAnswersAsTheDocumentSays() throws InterruptedException {
        long given = Long.getLong("seed", 0);
        try (TestCluster cluster = TestCluster.embedded("fuzz", 3)) {
            cluster.createTopic("box", 3, 3, Map.of());
            fuzz(given == 0 ? 2 : given, cluster.rest());
        }
    }

    private static void fuzz(long seed, List<URI> nodes) throws InterruptedException {
        ContractFuzz fuzz = new ContractFuzz(seed, nodes);
        fuzz.run(REQUESTS);
        String found = fuzz.faults().entrySet().stream()
                .map(fault -> fault.getKey() + "\n    " + fault.getValue() + "\n")
                .collect(Collectors.joining());
        assertThat("seed " + seed, found, is(""));
        assertThat("seed " + seed + ": " + fuzz.served(), fuzz.served().size(), greaterThan(SERVED));
    }
}
