package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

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

/** Commands and defaults around topics with one replica, and a node that is down. */
@Tag("extended")
class OfflinePartitionIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.embedded("offline-partition");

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
            assertThat(shell.run("jofka node await-sync --within 1s").exit(), is(7));
            Commands.Result backup = shell.run("jofka backup all");
            assertThat(backup.exit(), is(6));
            assertThat(backup.out(), containsString("Partition fragile-0 cannot be read"));
            assertThat(
                    shell.run("jofka restore all --prefix old. --dry-run").out(),
                    containsString("Damage: Partition fragile-0"));
            assertThat(
                    shell.run("jofka restore all --topic sound --dry-run").orFail(),
                    stringContainsInOrder("Would restore", ": 1 topic with 1 record"));
            assertThat(
                    shell.run("jofka backup rest --topic sound").orFail(), startsWith("Saved 1 topic with 1 record"));
        } finally {
            cluster.start(3);
        }
        assertThat(shell.run("jofka backup later").orFail(), startsWith("Saved 2 topics with 2 records"));
    }

    @Test
    void newTopicsAreReplicatedWhileANodeIsDownAndOldOnesArePointedOut(@TempDir Path folder) {
        TestCluster cluster = SHARED.get();
        cluster.createTopicOn("single", List.of(1), Map.of());
        Shell shell = new Shell(cluster.node(1), folder);
        cluster.node(3).stop();
        try {
            assertThat(
                    shell.run(
                                    "jofka topic create safe && echo a | jofka produce safe && jofka config list --topic safe --changed")
                            .orFail(),
                    allOf(containsString("replication factor 3"), containsString("min.insync.replicas  2")));
        } finally {
            cluster.start(3);
        }
        cluster.awaitInSync("safe", 3);
        assertThat(
                shell.run("jofka topic replicate single 3 --dry-run && jofka topic list")
                        .err(),
                containsString("destroys records of single;"));
        shell.run("jofka topic replicate single 3").orFail();
        cluster.awaitInSync("single", 3);
        assertThat(shell.run("jofka node decommission 3 --wait --dry-run").exit(), is(2));
        assertThat(shell.run("jofka topic list").err(), is(""));
    }
}
