package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Damage to the files of running nodes, as docs/operate/damage.md describes it. */
class DamageIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int BATCHES = 35;
    private static final int PER_BATCH = 100;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.embedded("damage", 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Rest rest() {
        return cluster.node(2).api();
    }

    private static String value(long offset) {
        return offset + "a".repeat(1000);
    }

    /** Returns the four segment files of each node. */
    private static List<List<Path>> fill(String topic) throws IOException {
        cluster.createTopicOn(topic, NODES, Map.of("segment.bytes", "1048576", "min.insync.replicas", "2"));
        cluster.awaitInSync(topic, 3);
        for (int batch = 0; batch < BATCHES; batch++) {
            String records = IntStream.range(batch * PER_BATCH, (batch + 1) * PER_BATCH)
                    .mapToObj(offset -> "{\"value\":\"" + value(offset) + "\"}")
                    .collect(Collectors.joining(","));
            rest().post("/topics/" + topic + "/partitions/0/records", "{\"records\":[" + records + "]}")
                    .orFail();
        }
        String folder = rest().get("/topics/" + topic).orFail().json().get("id").asText() + "-0";
        List<List<Path>> all = new ArrayList<>();
        for (int node : NODES) {
            try (Stream<Path> files =
                    Files.list(cluster.options(node).data().resolve("log").resolve(folder))) {
                all.add(files.filter(file -> file.toString().endsWith(".log"))
                        .sorted()
                        .toList());
            }
            assertThat(all.getLast(), hasSize(4));
        }
        return all;
    }

    private static void flip(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(500);
            int old = open.read();
            open.seek(500);
            open.write(old ^ 2);
        }
    }

    /** Reads to the end, repeating requests while the partition is unavailable; returns the number of records. */
    private static int read(String topic) {
        long[] next = {0};
        int[] count = {0};
        Await.until(DEADLINE, "all records are read", () -> {
            Rest.Answer answer = rest().get(
                            "/topics/" + topic + "/partitions/0/records?format=text&maxRecords=1000&offset=" + next[0]);
            if (answer.served()) {
                for (JsonNode record : answer.json().get("records")) {
                    assertThat(
                            record.get("value").asText(),
                            is(value(record.get("offset").asLong())));
                    count[0]++;
                }
                next[0] = answer.json().get("nextOffset").asLong();
            }
            return next[0] >= BATCHES * PER_BATCH;
        });
        return count[0];
    }

    private static void awaitEqual(List<List<Path>> files) {
        Await.until(
                DEADLINE,
                "the replicas are equal",
                () -> IntStream.range(0, 4)
                        .allMatch(i -> isSame(files.get(0).get(i), files.get(1).get(i))
                                && isSame(files.get(0).get(i), files.get(2).get(i))));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.mismatch(one, other) < 0;
        } catch (NoSuchFileException notYet) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void replicasThatAreAllDamagedRepairEachOther() throws IOException {
        List<List<Path>> files = fill("everywhere");
        flip(files.get(0).get(1));
        flip(files.get(0).get(3));
        Files.write(files.get(1).get(2), new byte[0]);
        Files.delete(files.get(2).get(0));
        assertThat(read("everywhere"), is(BATCHES * PER_BATCH));
        rest().post("/topics/everywhere/partitions/0/damage/repair", "{\"scrub\":true}")
                .orFail();
        awaitEqual(files);
    }

    @Test
    void recordsWithoutACopyAreNamedUntilTheirLossIsAccepted() throws IOException {
        List<List<Path>> files = fill("lost");
        for (List<Path> own : files) {
            flip(own.get(1));
        }
        String damaged = "/topics/lost/partitions/0/records?offset=1000";
        Await.until(DEADLINE, "the loss is known", () -> !rest().get(damaged).unavailable());
        Rest.Answer lost = rest().get(damaged);
        assertThat(lost.problem(), is("records-lost"));
        assertThat(lost.text(), containsString("offsets 1000 to 1099"));
        rest().get("/topics/lost/partitions/0/records?offset=1100").orFail();

        String cursor = rest().send("PUT", "/transactions/open", BodyPublishers.noBody(), Map.of())
                .orFail()
                .json()
                .get("cursor")
                .asText();
        byte[] record = "{\"records\":[{\"value\":\"open\"}]}".getBytes(StandardCharsets.UTF_8);
        rest().post(
                        "/topics/lost/partitions/0/records",
                        record,
                        Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor))
                .orFail();

        String repair = "/topics/lost/partitions/0/damage/repair";
        JsonNode givenUp =
                rest().post(repair, "{\"acceptLoss\":true}").orFail().json().get("givenUp");
        assertThat(givenUp.findValuesAsText("endOffset"), is(List.of("1100")));
        assertThat(
                rest().post("/transactions/open/commit", "{\"cursor\":\"" + cursor + "\"}")
                        .problem(),
                is("fenced-transactional-id"));
        assertThat(read("lost"), is((BATCHES - 1) * PER_BATCH));
        rest().post(repair, "{\"scrub\":true}").orFail();
        awaitEqual(files);
    }

    /** The second marker is found to be damaged only while the loss of the first one is accepted. */
    @Test
    void everyAcceptedLossIsNamed() throws IOException {
        cluster.createTopicOn("alone", List.of(3), Map.of("segment.ms", "1"));
        for (String end : List.of("abort", "commit", "commit", "commit")) {
            String cursor = rest().send("PUT", "/transactions/alone", BodyPublishers.noBody(), Map.of())
                    .orFail()
                    .json()
                    .get("cursor")
                    .asText();
            byte[] record = "{\"records\":[{\"value\":1}]}".getBytes(StandardCharsets.UTF_8);
            rest().post(
                            "/topics/alone/records",
                            record,
                            Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor))
                    .orFail();
            rest().post("/transactions/alone/" + end, "{\"cursor\":\"" + cursor + "\"}")
                    .orFail();
        }
        Await.until(
                DEADLINE,
                "the markers are written",
                () -> rest().get("/topics/alone/partitions/0")
                                .json()
                                .path("lastStableOffset")
                                .asLong()
                        == 8);
        Path folder = cluster.options(3)
                .data()
                .resolve("log")
                .resolve(rest().get("/topics/alone").orFail().json().get("id").asText() + "-0");
        cluster.node(3).stop();
        Files.delete(folder.resolve("aborted"));
        flipBatches(folder, Set.of(3L, 5L));
        cluster.start(3);
        List<String> named = new ArrayList<>();
        Await.until(DEADLINE, () -> "both losses are named: " + named, () -> {
            Rest.Answer answer = rest().post("/topics/alone/partitions/0/damage/repair", "{\"acceptLoss\":true}");
            named.addAll(answer.json().path("givenUp").findValuesAsText("endOffset"));
            return rest().get("/topics/alone/partitions/0/records?offset=2").status() == 200 && named.size() >= 2;
        });
        assertThat(named, containsInAnyOrder("4", "6"));
    }

    private static void flipBatches(Path folder, Set<Long> offsets) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.log")) {
            for (Path file : files) {
                ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
                for (int at = 0; at < bytes.limit(); ) {
                    int end = at + 12 + bytes.getInt(at + 8);
                    if (offsets.contains(bytes.getLong(at))) {
                        bytes.put(end - 3, (byte) (bytes.get(end - 3) ^ 2));
                    }
                    at = end;
                }
                Files.write(file, bytes.array());
            }
        }
    }
}
