package io.jofka.cli.backup;

import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.json.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of a backup: the batches of each partition as they are stored, {@code backup.json}, and {@code SHA256SUMS},
 * which {@code sha256sum -c} can check. The latter is written last, so a backup without it is unfinished. Not
 * thread-safe.
 */
public final class BackupDirectory {
    /** Format 3 adds queues, 4 schemas, and 5 the open records of queues. A backup has the lowest format that holds its content, so that earlier versions can restore it. */
    static final int FORMAT = 5;

    static final int WITH_SCHEMAS = 4;

    static final int WITHOUT_SCHEMAS = 3;
    private static final String MANIFEST = "backup.json";
    private static final String ACCESS = "access.json";
    private static final String SCHEMAS = "schemas.json";
    private static final String DETAILS = "details.json";
    private static final String SUMS = "SHA256SUMS";
    private static final int BUFFER = 1 << 16;

    private final Path root;
    private final Map<String, String> sums = new TreeMap<>();

    private final Map<String, BatchFile> logs = new HashMap<>();

    private BackupDirectory(Path root) {
        this.root = root;
    }

    /** Creates the folder for a new backup. */
    static BackupDirectory create(Path root) throws IOException {
        Files.createDirectories(root);
        try (Stream<Path> files = Files.list(root)) {
            if (files.anyMatch(file -> !file.endsWith("lost+found"))) {
                throw new IOException(root + " is not empty. Choose a new folder for each backup.");
            }
        }
        return new BackupDirectory(root);
    }

    /** Opens a finished backup and checks all files. Reads each of them once. */
    public static BackupDirectory open(Path root) throws IOException {
        return open(root, topic -> true);
    }

    /** Checks the shared files and those of some topics, so that damage elsewhere does not stop their restore. */
    public static BackupDirectory open(Path root, Predicate<String> topics) throws IOException {
        Path list = root.resolve(SUMS);
        if (!Files.exists(list)) {
            throw new IOException(
                    Files.exists(root)
                            ? root + " has no finished backup: " + SUMS + " is missing."
                            : root + " does not exist.");
        }
        BackupDirectory directory = new BackupDirectory(root);
        for (String line : Files.readAllLines(list)) {
            String[] parts = line.split(" [ *]", 2);
            if (parts.length != 2) {
                throw new IOException(list + " is damaged.");
            }
            directory.sums.put(parts[1], parts[0]);
        }
        for (Map.Entry<String, String> file : directory.sums.entrySet()) {
            if (topicOf(file.getKey()).map(topics::test).orElse(true)) {
                directory.check(file.getKey(), file.getValue());
            }
        }
        return directory;
    }

    /** Empty for shared files. Those include the idempotency keys, which every restore reads. */
    private static Optional<String> topicOf(String file) {
        String[] parts = file.split("/", -1);
        return parts.length == 3 && !parts[1].startsWith("__") ? Optional.of(parts[1]) : Optional.empty();
    }

    private void check(String name, String sum) throws IOException {
        String advice = topicOf(name).isPresent()
                ? " Other topics can be restored with --topic."
                : " The backup cannot be restored.";
        Path file = root.resolve(name);
        if (!Files.exists(file)) {
            throw new IOException(file + " is missing." + advice);
        }
        MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            byte[] buffer = new byte[BUFFER];
            while (in.read(buffer) >= 0) {
                // the digest sees all bytes
            }
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(sum)) {
            throw new IOException(file + " is damaged: its checksum is wrong." + advice);
        }
    }

    public Manifest manifest() throws IOException {
        if (!sums.containsKey(MANIFEST)) {
            throw new IOException(root.resolve(SUMS) + " is damaged: it does not list " + MANIFEST + ".");
        }
        Manifest manifest = Json.read(Files.readAllBytes(root.resolve(MANIFEST)), Manifest.class);
        if (manifest.format() < 1 || manifest.format() > FORMAT) {
            throw new IOException(root + " has the backup format " + manifest.format() + "; this version reads up to "
                    + FORMAT + ". Use a newer jofka.");
        }
        if (manifest.format() > WITHOUT_SCHEMAS && !sums.containsKey(SCHEMAS)) {
            throw new IOException(root.resolve(SUMS) + " is damaged: it does not list " + SCHEMAS + ".");
        }
        for (SavedTopic topic : manifest.topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                SavedPartition partition = topic.partitions().get(i);
                if (partition.records() > 0 && !sums.containsKey(log(topic.name(), i))) {
                    throw new IOException(
                            root.resolve(SUMS) + " is damaged: it does not list " + log(topic.name(), i) + ".");
                }
            }
        }
        return manifest;
    }

    private static String log(String topic, int partition) {
        return "topics/" + topic + "/" + partition + ".batches";
    }

    /** The file for the batches of a partition. */
    BatchFile newLog(String topic, int partition) {
        return logs.computeIfAbsent(log(topic, partition), name -> new BatchFile(root.resolve(name)));
    }

    /** Only the owner can read the file, since it has hashes of passwords. */
    void writeAccess(SavedAccess access) throws IOException {
        Path file = root.resolve(ACCESS);
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        write(ACCESS, Json.write(access));
    }

    /** Empty if users, ACLs and quotas were not saved. */
    Optional<SavedAccess> access() throws IOException {
        return sums.containsKey(ACCESS)
                ? Optional.of(Json.read(Files.readAllBytes(root.resolve(ACCESS)), SavedAccess.class))
                : Optional.empty();
    }

    void writeSchemas(SavedRegistry registry) throws IOException {
        write(SCHEMAS, Json.write(registry));
    }

    SavedRegistry schemas() throws IOException {
        return sums.containsKey(SCHEMAS)
                ? Json.read(Files.readAllBytes(root.resolve(SCHEMAS)), SavedRegistry.class)
                : SavedRegistry.EMPTY;
    }

    void writeDetails(SavedDetails details) throws IOException {
        write(DETAILS, Json.write(details));
    }

    SavedDetails details() throws IOException {
        return sums.containsKey(DETAILS)
                ? Json.read(Files.readAllBytes(root.resolve(DETAILS)), SavedDetails.class)
                : SavedDetails.NONE;
    }

    /** Opens the batches of a partition, which has none if there is no file. */
    SavedLog readLog(String topic, int partition) throws IOException {
        Path file = root.resolve(log(topic, partition));
        return new SavedLog(
                Files.exists(file)
                        ? new BufferedInputStream(Files.newInputStream(file), BUFFER)
                        : InputStream.nullInputStream());
    }

    /** Completes the files of the partitions, so that they can be read. */
    void finishLogs() throws IOException {
        for (Map.Entry<String, BatchFile> log : logs.entrySet()) {
            log.getValue().finish().ifPresent(sum -> sums.put(log.getKey(), sum));
        }
        logs.clear();
    }

    /** Completes the backup. */
    void finish(Manifest manifest) throws IOException {
        finishLogs();
        write(MANIFEST, Json.write(manifest));
        StringBuilder lines = new StringBuilder();
        sums.forEach((name, sum) -> lines.append(sum).append("  ").append(name).append('\n'));
        String unfinished = SUMS + ".new";
        write(unfinished, lines.toString().getBytes(StandardCharsets.UTF_8));
        Files.move(root.resolve(unfinished), root.resolve(SUMS), StandardCopyOption.ATOMIC_MOVE);
    }

    private void write(String name, byte[] content) throws IOException {
        Files.write(
                root.resolve(name),
                content,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
        sums.put(name, HexFormat.of().formatHex(sha256().digest(content)));
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
