package io.jofka.tests.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Word count and a join with a table on three nodes, with and without transactions, while nodes and members are killed,
 * stopped and added by turns. It goes on for {@code -Dsoak.seconds=}.
 */
@Tag("cluster")
@Tag("extended")
class StreamsFailoverIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();

    @Test
    void noResultIsMissingOrWrong() {
        try (JofkaClient client = JofkaClient.connect(
                        cluster.rest().stream().map(URI::toString).toArray(String[]::new));
                WordsAndOrdersRun exactlyOnce = new WordsAndOrdersRun(cluster, client, true);
                WordsAndOrdersRun atLeastOnce = new WordsAndOrdersRun(cluster, client, false)) {
            List<WordsAndOrdersRun> runs = List.of(exactlyOnce, atLeastOnce);
            Background.forEach(runs, WordsAndOrdersRun::start);
            long end = System.nanoTime()
                    + Duration.ofSeconds(Long.getLong("soak.seconds", 0)).toNanos();
            do {
                cluster.ids().forEach(node -> disturb(runs, node));
            } while (System.nanoTime() < end);
            Background.forEach(runs, WordsAndOrdersRun::finish);
        }
    }

    private void disturb(List<WordsAndOrdersRun> runs, int node) {
        Background.forEach(runs, run -> {
            run.killOldestMember();
            run.addMember();
            run.awaitMore("a member was killed and replaced");
        });
        cluster.process(node).kill();
        Background.forEach(runs, run -> {
            run.awaitMore("a node was killed");
            run.addMember();
            run.awaitMore("a member was added");
        });
        cluster.start(node);
        Background.forEach(runs, run -> {
            run.stopOldestMember();
            run.awaitMore("a member was stopped");
            run.awaitInSync();
        });
        cluster.awaitInSync("__consumer_offsets", 3);
    }
}
