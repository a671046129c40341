package io.jofka.tests.faults;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Flips, zeroes, cuts and deletes the files of a topic and of a node, and waits for their repair. */
final class FileDamage {
    private static final Duration REPAIRED = Duration.ofSeconds(60);
    private static final int PAGE = 4096;
    /** A node does not start without its identity, which protects the folders of other nodes and clusters. */
    private static final Set<String> SPARED = Set.of("identity", "lock");

    private enum Kind {
        FLIP,
        ZERO,
        CUT,
        DELETE
    }

    private final TestCluster cluster;
    private final String topic;
    private @Nullable String topicId;

    FileDamage(TestCluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** Must be called while all nodes run, before the first damage. */
    void prepare() {
        topicId = ReplicaFiles.topicId(cluster, topic);
    }

    /**
     * Damages one file, or the whole folder, of every partition; returns a description.
     *
     * @param ofNode whether to damage a file of the metadata and one of the log directory too
     */
    List<String> strike(int node, boolean ofNode, RandomGenerator random) {
        Path data = cluster.options(node).data();
        List<String> words = new ArrayList<>();
        try {
            for (int partition = 0; partition < FaultRun.PARTITIONS; partition++) {
                Path folder = data.resolve("log").resolve(topicId + "-" + partition);
                List<Path> files = files(folder, 1);
                if (random.nextInt(12) == 0) {
                    for (Path file : files) {
                        Files.deleteIfExists(file);
                    }
                    words.add(node + "/" + partition + (folder.toFile().delete() ? " DELETE" : " DELETE files"));
                } else {
                    List<Path> segments = files.stream()
                            .filter(file -> file.toString().endsWith(".log"))
                            .toList();
                    words.add(
                            node + "/" + partition + " " + damageOne(random.nextBoolean() ? segments : files, random));
                }
            }
            if (ofNode) {
                words.add(node + "/log " + damageOne(files(data.resolve("log"), 1), random));
                words.add(node + "/metadata " + damageOne(files(data.resolve("metadata"), 2), random));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words;
    }

    private static List<Path> files(Path folder, int depth) {
        List<Path> files = new ArrayList<>();
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            if (file.isFile() && !SPARED.contains(file.getName())) {
                files.add(file.toPath());
            } else if (depth > 1 && !file.getName().startsWith("damaged-")) {
                files.addAll(files(file.toPath(), depth - 1));
            }
        }
        return files.stream().sorted().toList();
    }

    private static String damageOne(List<Path> files, RandomGenerator random) throws IOException {
        if (files.isEmpty()) {
            return "no file";
        }
        Path file = files.get(random.nextInt(files.size()));
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        var _ = file.toFile().setWritable(true);
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = open.size();
            long position = random.nextLong(Math.max(1, size));
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(kind == Kind.ZERO ? PAGE : 1, size - position));
            switch (kind) {
                case FLIP -> {
                    if (open.read(bytes, position) > 0) {
                        open.write(
                                bytes.put(0, (byte) (bytes.get(0) ^ (1 << random.nextInt(8))))
                                        .flip(),
                                position);
                    }
                }
                case ZERO -> open.write(bytes, position);
                case CUT -> open.truncate(position);
                case DELETE -> Files.deleteIfExists(file);
            }
            return kind + " " + file.getFileName().toString().replaceFirst("^0+(?=\\d)", "") + "@" + position + "/"
                    + size;
        } catch (NoSuchFileException e) {
            return "the node has removed " + file.getFileName();
        }
    }

    /** Has all replicas checked, until a whole check finds nothing. */
    void awaitRepair() {
        Rest api = cluster.node(cluster.ids().getFirst()).api();
        for (int partition = 0; partition < FaultRun.PARTITIONS; partition++) {
            String repair = path(partition) + "/repair";
            var _ = Await.served(repair, () -> api.post(repair, "{\"scrub\":true}"));
        }
        for (int partition = 0; partition < FaultRun.PARTITIONS; partition++) {
            String path = path(partition);
            Await.until(
                    REPAIRED,
                    () -> "repaired: " + api.get(path).json(),
                    () -> isWhole(Await.served(path, () -> api.get(path)).json()));
        }
    }

    private String path(int partition) {
        return "/topics/" + topic + "/partitions/" + partition + "/damage";
    }

    private static boolean isWhole(JsonNode damage) {
        return damage.get("replicas")
                .valueStream()
                .allMatch(replica -> !replica.hasNonNull("error")
                        && !replica.get("scrubbing").asBoolean()
                        && replica.path("damaged").isEmpty());
    }
}
