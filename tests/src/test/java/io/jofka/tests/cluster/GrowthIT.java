package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single node becomes a cluster, by the steps of the manual. */
@Tag("cluster")
@Tag("extended")
class GrowthIT {
    private static final List<Integer> THREE = List.of(1, 2, 3);

    @Test
    void aGrownClusterSurvivesALostDiskAndIsRecoveredFromOneNode() {
        try (GrowingCluster cluster = new GrowingCluster("recover", TestNode::start)) {
            cluster.startSingleNode();
            assertThat(
                    cluster.run(1, "! jofka node resilience --within 1"),
                    containsString("does not survive the loss of node 1."));
            assertThat(cluster.run(1, "jofka node resilience || echo exit code $?"), containsString("exit code 1"));
            cluster.growToThree();
            cluster.run(1, "jofka node resilience --within 60");
            cluster.node(1).stop();
            Folders.delete(cluster.options(1).data());
            cluster.assertHasTheFirstData(2);
            cluster.start(List.of(1));
            cluster.awaitResilient(1);

            cluster.node(2).stop();
            assertThat(recover(cluster.options(2), "--accept-loss").err(), containsString("these are running: [1, 3]"));
            cluster.node(3).stop();
            Await.until(
                    GrowingCluster.DEADLINE,
                    "node 1 is not ready",
                    () -> !cluster.node(1).api().ready());
            assertThat(cluster.read(1, "/resilience").path("hasQuorum").asBoolean(), is(false));
            assertThat(cluster.read(1, "/nodes").has("controller"), is(false));
            assertThat(cluster.run(1, "! jofka node await-sync --within 1"), not(containsString("All replicas")));
            cluster.node(1).stop();
            Folders.delete(cluster.options(2).data());
            assertThat(recover(cluster.options(1)).err(), containsString("Add --accept-loss"));
            assertThat(recover(cluster.options(1), "--accept-loss").orFail(), containsString("the only voter"));
            cluster.start(List.of(1, 2));
            assertThat(
                    NodeProcess.startRefused(cluster.options(3), GrowingCluster.DEADLINE),
                    containsString("is from before 'jofka raft recover'"));
            assertThat(
                    cluster.run(1, "! jofka node elect --accept-loss 2>&1"), containsString("may have more records"));
            Folders.delete(cluster.options(3).data().resolve("metadata"));
            cluster.start(List.of(3));
            cluster.awaitVoters(THREE);
            assertThat(
                    cluster.run(3, "jofka node elect").replaceAll(" +", " "),
                    matchesPattern("(?s).*jobs 0 [13] 1\\b.*"));
            assertThat(cluster.run(3, "! jofka node resilience"), containsString("repair: jofka node elect"));
            cluster.run(3, "jofka node elect --accept-loss");
            cluster.awaitResilient(3);
            cluster.node(1).stop();
            cluster.assertHasTheFirstData(3);
        }
    }

    @Test
    void logsThatAreNewerThanTheRecoveredMetadataKeepTheirRecords(@TempDir Path saved) {
        try (GrowingCluster cluster = new GrowingCluster("newer", TestNode::start)) {
            cluster.startSingleNode();
            cluster.growToThree();
            cluster.run(1, "jofka topic create audit -p 1 -r 3 -c retention.ms=1 -c segment.ms=1");
            cluster.node(1).stop();
            cluster.run(2, "jofka config set --topic audit retention.ms=-1 && jofka topic create newer -p 1 -r 2");
            cluster.run(2, "echo kept | jofka produce audit && echo nameless | jofka produce newer");
            String id = cluster.read(2, "/topics/newer").path("id").asText();
            List.of(2, 3).forEach(node -> cluster.node(node).stop());
            List.of(2, 3)
                    .forEach(node -> Folders.delete(cluster.options(node).data().resolve("metadata")));

            recover(cluster.options(1), "--accept-loss").orFail();
            cluster.start(THREE);
            cluster.awaitVoters(THREE);
            assertThat(
                    cluster.run(1, "! jofka config reset --all-nodes recovery.mode 2>&1"),
                    containsString("jofka node elect"));
            assertThat(
                    cluster.run(1, "jofka node elect --accept-loss 2>&1"),
                    containsString("jofka config reset --all-nodes recovery.mode"));

            assertThat(cluster.read(1, "/topics/audit/records?from=earliest").toString(), containsString("kept"));
            assertThat(
                    cluster.read(1, "/topics/recovered-" + id + "/records?from=earliest")
                            .toString(),
                    containsString("nameless"));
            assertThat(
                    cluster.read(1, "/topics/audit/partitions/0/records?offset=-1")
                            .toString(),
                    containsString("kept"));
            cluster.run(1, "jofka topic create newer -p 1 -r 3 && echo again | jofka produce newer");
            assertThat(
                    cluster.read(1, "/topics/newer/partitions/0/records?offset=1")
                            .toString(),
                    containsString("again"));
            assertThat(
                    cluster.run(
                            1,
                            "jofka backup " + saved + " --topic newer && ! jofka restore " + saved
                                    + " --prefix old- 2>&1"),
                    containsString("recovery mode"));
            cluster.run(1, cluster.read(1, "/resilience").findValue("command").asText());
            assertThat(cluster.run(1, "jofka node resilience || [ $? = 1 ]"), not(containsString("recovery mode")));
        }
    }

    @ParameterizedTest
    @CsvSource({"once, 10000000000, 10002", "repeated, 40000000000, 40002", "twice from a snapshot, 40000000000, 40002"
    })
    void aLogFolderIsEnoughAndNoOffsetOrSchemaIdGetsASecondMeaning(
            String way, long offset, int schemaId, @TempDir Path snapshot) {
        try (GrowingCluster cluster = new GrowingCluster("copy", TestNode::start)) {
            cluster.startSingleNode();
            String id = cluster.read(1, "/topics/jobs").path("id").asText();
            String cursor = cluster.read(1, "/topics/jobs/records?from=latest")
                    .path("cursor")
                    .asText();
            cluster.node(1).stop();
            Path data = cluster.options(1).data();
            List.of("metadata", "log/checkpoint", "log/" + id + "-0")
                    .forEach(lost -> Folders.delete(data.resolve(lost)));

            Folders.copy(data, snapshot.resolve("data"));
            assertThat(
                    recover(cluster.options(1), "--accept-loss").orFail(),
                    containsString("in the copy beside its records"));
            if (way.equals("repeated")) {
                // as on another machine: only the metadata knows of the first recovery
                Folders.delete(stateDirectory(cluster.options(1)));
            } else if (way.equals("twice from a snapshot")) {
                Folders.delete(data);
                Folders.copy(snapshot.resolve("data"), data);
            }
            if (way.equals("repeated") || way.equals("twice from a snapshot")) {
                assertThat(recover(cluster.options(1), "--accept-loss").orFail(), containsString("recovery number 2 "));
            }
            cluster.start(List.of(1));

            cluster.run(1, "jofka node elect --accept-loss && seq 2 | jofka produce jobs");

            for (String position : List.of("records?cursor=" + cursor, "partitions/0/records?offset=1")) {
                assertThat(
                        cluster.read(1, "/topics/jobs/" + position)
                                .path("records")
                                .findValuesAsText("offset"),
                        is(List.of(Long.toString(offset), Long.toString(offset + 1))));
            }
            Await.until(
                    Duration.ofSeconds(90),
                    "the gap is recorded",
                    () -> cluster.read(1, "/topics/jobs/partitions/0").has("skippedOffsets"));
            assertThat(cluster.read(1, "/groups/billing/lag").path("lagRecords").asLong(), is(2L));
            assertThat(cluster.run(1, "jofka consume jobs --group billing --end --format value"), is("1\n2\n"));
            assertThat(cluster.read(1, "/queues/mail").path("topics").toString(), containsString("jobs"));
            assertThat(
                    cluster.node(1)
                            .api()
                            .post("//subjects/new/versions", "{\"schema\":\"\\\"int\\\"\"}")
                            .json()
                            .path("id")
                            .asInt(),
                    is(schemaId));
        }
    }

    @Test
    void aClusterThatWasFoundedWithoutTheFirstDataStaysApartFromIt() throws IOException {
        try (GrowingCluster cluster = new GrowingCluster("apart", TestNode::start)) {
            cluster.startSingleNode();
            cluster.node(1).stop();
            Path data = cluster.options(1).data();
            Path unmounted = Files.move(data, data.resolveSibling(data.getFileName() + "-unmounted"));
            cluster.list(THREE);
            cluster.start(THREE);
            cluster.node(1).stop();
            Folders.delete(data);
            Files.move(unmounted, data);
            cluster.start(List.of(1));
            THREE.forEach(id -> cluster.node(id).awaitLog("two clusters with the same id"));
            cluster.assertHasTheFirstData(1);
            for (int id : List.of(2, 3)) {
                assertThat(cluster.node(id).alive(), is(true));
                cluster.node(id).stop();
                Folders.delete(cluster.options(id).data());
            }
            cluster.start(List.of(2, 3));
            cluster.awaitVoters(THREE);
            cluster.assertHasTheFirstData(3);
        }
    }

    @Test
    void copiesThatAreNewerThanTheRecoveredMetadataAcceptRecords(@TempDir Path links) throws IOException {
        try (GrowingCluster cluster = new GrowingCluster(
                        "linked",
                        options -> TestNode.start(options.withProperty("jofka.links.dir", links.toString())));
                TestNode source = TestNode.start(NodeOptions.fresh("linked-source"))) {
            Files.writeString(links.resolve("old.properties"), "bootstrap.servers=" + source.kafka());
            String atSource = " -s " + source.rest();
            cluster.startSingleNode();
            cluster.growToThree();
            cluster.run(1, "jofka topic create copy-known -p 1 -r 3");
            cluster.node(1).stop();
            for (String topic : List.of("copy-known", "copy-new")) {
                cluster.run(
                        2,
                        "jofka topic create " + topic + " -p 1" + atSource + " && echo copied | jofka produce " + topic
                                + atSource);
            }
            cluster.run(
                    2, "jofka link create old --topics 'copy-*' --replicas 2 && jofka link promote old --within 3m");
            String id = cluster.read(2, "/topics/copy-new").path("id").asText();
            List.of(2, 3).forEach(node -> cluster.node(node).stop());
            List.of(2, 3)
                    .forEach(node -> Folders.delete(cluster.options(node).data().resolve("metadata")));

            recover(cluster.options(1), "--accept-loss").orFail();
            cluster.start(THREE);
            cluster.awaitVoters(THREE);
            cluster.run(1, "jofka node elect --accept-loss");

            for (String topic : List.of("copy-known", "recovered-" + id)) {
                cluster.run(1, "echo later | jofka produce " + topic);
                assertThat(
                        cluster.run(1, "jofka consume " + topic + " --from earliest -n 2"),
                        stringContainsInOrder("copied", "later"));
            }
        }
    }

    static Commands.Result recover(NodeOptions options, String... arguments) {
        List<String> command = new ArrayList<>(List.of("-Djofka.data-dir=" + options.data()));
        options.properties().forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-cp", NodeProcess.jar().toString(), "io.jofka.node.boot.RecoverCommand"));
        command.addAll(List.of(arguments));
        return Commands.run(
                GrowingCluster.DEADLINE,
                Commands.java(command),
                new byte[0],
                Map.of("XDG_STATE_HOME", stateDirectory(options).toString()),
                Path.of("."));
    }

    private static Path stateDirectory(NodeOptions options) {
        return options.data().resolveSibling(options.data().getFileName() + "-state");
    }

    @Test
    void aSingleNodeOfTheLastReleaseGrowsIntoThree() {
        try (GrowingCluster cluster = new GrowingCluster("growth-earlier", NodeProcess::start)) {
            cluster.startSingleNode(options -> NodeProcess.start(options, EarlierBuild.jar(EarlierBuild.LAST)));
            GrowthUnderLoadIT.underLoad(cluster, target -> {
                cluster.growToThree();
                GrowthUnderLoadIT.killInTurn(cluster, THREE, target, false);
                GrowthUnderLoadIT.killInTurn(cluster, THREE, target, true);
            });
        }
    }

    @Test
    void aCopyWhoseLogIsOlderThanItsCheckpointIsRecoveredWithoutItsMembers(@TempDir Path older) {
        try (GrowingCluster cluster = new GrowingCluster("torn", TestNode::start)) {
            cluster.startSingleNode();
            Path log = cluster.options(1)
                    .data()
                    .resolve("log/" + cluster.read(1, "/topics/jobs").path("id").asText() + "-0");
            Folders.copy(log, older.resolve("log"));
            cluster.run(1, "seq 2 | jofka produce jobs");
            cluster.node(1)
                    .api()
                    .put("/groups/readers/members/old", "{\"topics\":[\"jobs\"]}")
                    .orFail();
            cluster.node(1).stop();
            Folders.delete(log);
            Folders.copy(older.resolve("log"), log);
            recover(cluster.options(1), "--accept-loss").orFail();
            cluster.start(List.of(1));

            assertThat(
                    cluster.run(1, "jofka node elect --accept-loss 2>&1"), containsString("jofka topic repair jobs 0"));
            assertThat(cluster.read(1, "/groups/readers/members").toString(), not(containsString("old")));
            cluster.run(1, "jofka topic repair jobs 0 --accept-loss && echo new | jofka produce jobs");
            assertThat(
                    cluster.read(1, "/topics/jobs/partitions/0/records?offset=100")
                            .toString(),
                    containsString("new"));
        }
    }
}
