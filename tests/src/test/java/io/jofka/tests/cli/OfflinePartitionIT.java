package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Commands that need every partition, while the only replica of one is down. */
@Tag("cluster")
class OfflinePartitionIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    @Test
    void aBackupNamesThePartitionThatItLacks(@TempDir Path folder) {
        TestCluster cluster = SHARED.get();
        cluster.createTopicOn("fragile", List.of(3), Map.of());
        cluster.createTopicOn("sound", List.of(1), Map.of());
        Shell shell = new Shell(cluster.node(1), folder);
        shell.run("echo a | jofka produce fragile && echo b | jofka produce sound")
                .orFail();
        cluster.node(3).stop();
        try {
            Commands.Result backup = shell.run("jofka backup all --timeout 3");
            assertThat(backup.exit(), not(0));
            assertThat(backup.err(), containsString("fragile"));
            assertThat(shell.run("jofka restore all --prefix old.").err(), containsString("no finished backup"));
            assertThat(
                    shell.run("jofka backup rest --topic sound").orFail(), startsWith("Saved 1 topic with 1 record"));
        } finally {
            cluster.start(3);
        }
        assertThat(shell.run("jofka backup later").orFail(), startsWith("Saved 2 topics with 2 records"));
    }
}
