package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClusterAdmin.ElectionRequest;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The metadata side of a node on the real engine, over its life and over restarts. */
class MetadataPlaneTest {
    @TempDir
    Path directory;

    @Test
    void topicsSurviveARestartWithTheirIdsAndSettings() throws Exception {
        UUID id;
        try (Plane node = Plane.start(directory)) {
            CreatedTopic made = node.create("orders", 3, Map.of("retention.ms", "1000"));
            id = made.id();
            assertThat(made.partitions(), is(3));
            assertThat(
                    node.plane()
                            .images()
                            .current()
                            .topic("orders")
                            .orElseThrow()
                            .id(),
                    is(id));
        }
        try (Plane node = Plane.start(directory)) {
            TopicImage topic = node.plane().images().current().topic("orders").orElseThrow();
            assertThat(topic.id(), is(id));
            assertThat(topic.partitions().size(), is(3));
            assertThat(topic.configs(), is(Map.of("retention.ms", "1000")));
        }
    }

    @Test
    void aNewLifeOfTheNodeBeginsNewLeaderEpochs() throws Exception {
        try (Plane node = Plane.start(directory)) {
            node.create("orders", 2, Map.of());
            assertThat(node.leaderEpoch("orders", 1), is(0));
        }
        try (Plane node = Plane.start(directory)) {
            assertThat(node.leaderEpoch("orders", 0), is(1));
            assertThat(node.leaderEpoch("orders", 1), is(1));
        }
    }

    @Test
    void snapshotsAreLoadedFromH2AndTheTailFromTheLog() throws Exception {
        List<String> before;
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            long index = node.plane().quorum().snapshot().get(20, TimeUnit.SECONDS);
            assertThat(index, is(node.plane().images().current().index()));
            node.create("b", 2, Map.of("cleanup.policy", "compact"));
            before = node.describe();
            assertThat(node.plane().quorum().status().snapshot().orElseThrow().store(), is("checkpoint+h2"));
        }
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
    }

    @Test
    void aDamagedH2ImageIsReplacedFromTheCheckpoint() throws Exception {
        List<String> before;
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            node.plane().quorum().snapshot().get(20, TimeUnit.SECONDS);
            before = node.describe();
        }
        Path image = onlyImage();
        byte[] bytes = Files.readAllBytes(image);
        for (int at = 4096; at < bytes.length; at += 512) {
            bytes[at] ^= 0x5A;
        }
        Files.write(image, bytes);
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
    }

    @Test
    void anH2ImageOfAnOlderProgramIsReplacedFromTheCheckpoint() throws Exception {
        List<String> before;
        try (Plane node = Plane.start(directory)) {
            node.create("a", 3, Map.of());
            node.plane().quorum().snapshot().get(20, TimeUnit.SECONDS);
            before = node.describe();
        }
        // as version 2 wrote it: without the columns for replicas that move
        sql("UPDATE image SET schema_version = 2");
        sql("ALTER TABLE partition_state DROP COLUMN adding");
        sql("ALTER TABLE partition_state DROP COLUMN removing");
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
        assertThat(sql("SELECT schema_version FROM image"), is("6"));
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
    }

    /** The first value that the only image answers; empty where there is none. */
    private String sql(String statement) throws Exception {
        String base = onlyImage().toString().replace(".mv.db", "");
        try (Connection connection = new org.h2.Driver().connect("jdbc:h2:file:" + base, new Properties());
                Statement sql = connection.createStatement()) {
            boolean rows = sql.execute(statement);
            return rows && sql.getResultSet().next() ? sql.getResultSet().getString(1) : "";
        }
    }

    @Test
    void aMissingH2ImageDoesNotMeanThatThereAreNoTopics() throws Exception {
        List<String> before;
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            node.plane().quorum().snapshot().get(20, TimeUnit.SECONDS);
            before = node.describe();
        }
        Files.delete(onlyImage());
        try (Plane node = Plane.start(directory)) {
            assertThat(node.describe(), is(before));
        }
        assertThat(Files.exists(onlyImage()), is(true));
    }

    @Test
    void listenersSeeEveryStepBeforeTheAnswerIsGiven() throws Exception {
        try (Plane node = Plane.start(directory)) {
            List<String> seen = new ArrayList<>();
            node.plane()
                    .images()
                    .onChange((before, after) -> after.changedTopics(before)
                            .ifPresent(ids -> ids.forEach(id -> seen.add(
                                    after.topic(id).map(TopicImage::name).orElse("gone")))));
            node.create("a", 1, Map.of());
            assertThat(seen, contains("a"));
            AdminResult<RemovedTopic> gone = node.plane()
                    .topics()
                    .deleteTopics(
                            List.of(new TopicKey(Optional.of("a"), Optional.empty(), Optional.empty())), false, 60_000)
                    .get(60, TimeUnit.SECONDS);
            assertThat(gone.outcomes().getFirst(), instanceOf(Outcome.Ok.class));
            assertThat(seen, contains("a", "gone"));
            assertThat(node.plane().images().await(gone.index(), 0), is(true));
        }
    }

    @Test
    void manyWaitingCommandsShareFewCommits() throws Exception {
        try (Plane node = Plane.start(directory)) {
            List<CompletableFuture<AdminResult<CreatedTopic>>> responses = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                responses.add(
                        node.plane().topics().createTopics(List.of(Plane.spec("t" + i, 1, Map.of())), false, 20_000));
            }
            for (CompletableFuture<AdminResult<CreatedTopic>> response : responses) {
                assertThat(response.get(20, TimeUnit.SECONDS).outcomes().getFirst(), instanceOf(Outcome.Ok.class));
            }
            assertThat(node.plane().images().current().topics().size(), is(500));
        }
    }

    @Test
    void aCommitWaitsForNoTimer() throws Exception {
        try (Plane node = Plane.start(directory)) {
            node.clock().stop();
            for (int i = 0; i < 50; i++) {
                node.create("t" + i, 1, Map.of());
            }
            assertThat(node.plane().images().current().topics().size(), is(50));
        }
    }

    @Test
    void validationChangesNothing() throws Exception {
        try (Plane node = Plane.start(directory)) {
            long index = node.plane().images().current().index();
            AdminResult<CreatedTopic> response = node.plane()
                    .topics()
                    .createTopics(List.of(Plane.spec("a", 1, Map.of())), true, 60_000)
                    .get(60, TimeUnit.SECONDS);
            assertThat(response.outcomes().getFirst(), instanceOf(Outcome.Ok.class));
            assertThat(node.plane().images().current().index(), is(index));
            assertThat(node.plane().images().current().topics().size(), is(0));
        }
    }

    @Test
    void errorsNameThePartitionThatDoesNotExist() throws Exception {
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            List<ElectionRequest> ballots = Stream.of(
                            new PartitionRef("a", 1), new PartitionRef("a", -1), new PartitionRef("b", 0))
                    .map(place -> new ElectionRequest(place, -1))
                    .toList();
            List<Outcome<Integer>> outcomes = node.plane()
                    .services(node.plane().topics())
                    .cluster()
                    .electLeaders(Election.PREFERRED, ballots, false, 60_000)
                    .get(60, TimeUnit.SECONDS)
                    .outcomes();
            assertThat(outcomes, contains(absent("a", 1), absent("a", -1), absent("b", 0)));
        }
    }

    private static Outcome<Integer> absent(String topic, int partition) {
        return new Outcome.Rejected<>(
                Fault.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + topic + "' has no partition " + partition, "");
    }

    @Test
    void producerIdsAreNeverGivenTwiceAlsoAfterARestart() throws Exception {
        long next;
        try (Plane node = Plane.start(directory)) {
            assertThat(node.block(), is(0L));
            assertThat(node.block(), is(1_000L));
            next = 2_000;
        }
        try (Plane node = Plane.start(directory)) {
            assertThat(node.block(), is(next));
        }
    }

    @Test
    void callsAfterTheEndAreRefusedAndDoNotHang() throws Exception {
        Plane node = Plane.start(directory);
        node.close();
        AdminResult<CreatedTopic> response = node.plane()
                .topics()
                .createTopics(List.of(Plane.spec("a", 1, Map.of())), false, 1_000)
                .get(60, TimeUnit.SECONDS);
        Outcome<CreatedTopic> outcome = response.outcomes().getFirst();
        assertThat(outcome, instanceOf(Outcome.Rejected.class));
        assertThat(((Outcome.Rejected<CreatedTopic>) outcome).fault(), is(Fault.SHUTTING_DOWN));
    }

    @Test
    void eventsTellWhatChanged() throws Exception {
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            assertThat(node.events().stream().filter("topic.created"::equals).count(), is(equalTo(1L)));
            assertThat(node.events().stream().filter("raft.leader"::equals).count(), is(greaterThan(0L)));
        }
    }

    private Path onlyImage() throws Exception {
        try (var files = Files.list(directory.resolve("metadata").resolve("images"))) {
            List<Path> images = files.toList();
            assertThat(images.size(), is(1));
            return images.getFirst();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, -1})
    void theOnlyControllerStartsFromItsLogIfItsSnapshotsAreDamaged(int cutTo) throws Exception {
        List<String> before;
        try (Plane node = Plane.start(directory)) {
            node.create("a", 1, Map.of());
            node.plane().quorum().snapshot().get(20, TimeUnit.SECONDS);
            before = node.describe();
        }
        try (var files = Files.list(directory.resolve("metadata/__cluster_metadata-0"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".checkpoint")).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2] ^= 1;
                Files.delete(file);
                Files.write(file, cutTo < 0 ? bytes : Arrays.copyOf(bytes, cutTo));
            }
        }
        for (int start = 0; start < 2; start++) {
            try (Plane node = Plane.start(directory)) {
                assertThat(node.describe(), is(before));
            }
        }
    }
}
