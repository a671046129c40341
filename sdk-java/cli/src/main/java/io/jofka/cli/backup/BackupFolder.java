package io.jofka.cli.backup;

import io.jofka.api.PrivateFiles;
import io.jofka.api.model.BackupContent;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a backup: the objects that a node has written, {@code backup.json} with a summary of them, and {@code SHA256SUMS},
 * which {@code sha256sum -c} can check. The latter is written last. One call at a time.
 */
public final class BackupFolder {
    private static final String SUMMARY = "backup.json";
    private static final String SUMS = "SHA256SUMS";
    private static final Pattern OBJECT = Pattern.compile("[\\p{XDigit}-]{36}/(chunks|backups)/\\w[\\w.-]*");
    private static final Pattern STORE_OBJECT = Pattern.compile("[\\p{XDigit}-]{36}/(backups|cluster)/.*\\.metadata");

    private final Path root;
    private final Map<String, String> sums = new TreeMap<>();
    private final NavigableMap<String, Long> sizes = new TreeMap<>();

    private BackupFolder(Path root) {
        this.root = root;
    }

    /** For a new backup. */
    public static BackupFolder create(Path root) throws IOException {
        Files.createDirectories(root);
        try (Stream<Path> files = Files.list(root)) {
            if (files.anyMatch(file -> !file.endsWith("lost+found"))) {
                throw new IOException(root + " is not empty. Choose a new folder for each backup.");
            }
        }
        // the files are private even if this fails, as for a mount point of another user
        var _ = PrivateFiles.restrict(root);
        return new BackupFolder(root);
    }

    /** Opens a finished backup, or the folder of a store. */
    public static BackupFolder open(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(root
                    + (Files.exists(root) ? " is not a folder. If it is an archive, unpack it." : " does not exist."));
        }
        BackupFolder folder = new BackupFolder(root);
        folder.addFiles(root, "");
        if (folder.sizes.containsKey(SUMS)) {
            folder.readSums();
        } else if (folder.sizes.keySet().stream().noneMatch(STORE_OBJECT.asMatchPredicate())) {
            throw new IOException(root + " has no finished backup: " + SUMS + " is missing.");
        }
        return folder;
    }

    /** Leaves out what file managers and file systems add, and goes no deeper than a store. */
    private void addFiles(Path directory, String prefix) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (prefix.isEmpty()
                        ? !name.matches("[\\w-][\\w.-]*")
                        : !name.matches("[\\w.-]+") || name.startsWith("._")) {
                    continue;
                }
                if (Files.isRegularFile(entry)) {
                    sizes.put(prefix + name, Files.size(entry));
                } else if (Files.isDirectory(entry) && prefix.split("/", -1).length <= 3) {
                    addFiles(entry, prefix + name + "/");
                }
            }
        }
    }

    private void readSums() throws IOException {
        for (String line : Files.readAllLines(root.resolve(SUMS), StandardCharsets.ISO_8859_1)) {
            String[] parts = line.split(" [ *]", 2);
            if (parts.length != 2) {
                throw new IOException(root.resolve(SUMS) + " is damaged.");
            }
            sums.put(parts[1], parts[0]);
        }
        if (!sums.containsKey(SUMMARY)) {
            throw new IOException(root.resolve(SUMS) + " is damaged: it does not list " + SUMMARY + ".");
        }
    }

    /** A line with the size and the key for the files after a key, as many as fit. */
    byte[] list(String after, int maxBytes) {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, Long> file : sizes.tailMap(after, false).entrySet()) {
            String line = file.getValue() + " " + file.getKey() + "\n";
            if (lines.length() + line.length() > maxBytes) {
                break;
            }
            lines.append(line);
        }
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** A sentence if the file has a checksum, but is missing or does not match it. */
    Optional<String> damage(String key) throws IOException {
        if (!sums.containsKey(key)) {
            return Optional.empty();
        } else if (!sizes.containsKey(key)) {
            return Optional.of(root + "/" + key + " is missing.");
        }
        MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(root.resolve(key)), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest()).equals(sums.get(key))
                ? Optional.empty()
                : Optional.of(root.resolve(key) + " is damaged: its checksum is wrong.");
    }

    byte[] read(String key, long from, int length) throws IOException {
        if (!sizes.containsKey(key)) {
            throw new IOException("The node asks for a file that " + root + " does not have.");
        }
        try (FileChannel file = FileChannel.open(root.resolve(key))) {
            return Channels.newInputStream(file.position(from)).readNBytes(length);
        }
    }

    void write(String key, byte[] content) throws IOException {
        if (!OBJECT.matcher(key).matches()) {
            throw new IOException("The node sends a file that does not belong to a backup.");
        }
        Files.createDirectories(root.resolve(key).getParent());
        store(key, content);
    }

    private void store(String key, byte[] content) throws IOException {
        Path path = root.resolve(key);
        if (!Files.exists(path)) {
            PrivateFiles.createFile(path);
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(file).write(content);
            file.force(true);
        }
        sums.put(key, HexFormat.of().formatHex(sha256().digest(content)));
    }

    /** Completes a new backup. */
    public void finish(BackupContent content) throws IOException {
        store(SUMMARY, Json.write(content));
        StringBuilder lines = new StringBuilder();
        sums.forEach((key, sum) -> lines.append(sum).append("  ").append(key).append('\n'));
        String unfinished = SUMS + ".new";
        store(unfinished, lines.toString().getBytes(StandardCharsets.UTF_8));
        Files.move(root.resolve(unfinished), root.resolve(SUMS), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Reads all files, and throws unless they are as they were written. */
    public void verify() throws IOException {
        for (String key : sums.keySet()) {
            requireIntact(key);
        }
        for (String key : sizes.keySet()) {
            if (!sums.isEmpty()
                    && !sums.containsKey(key)
                    && (OBJECT.matcher(key).matches() || key.matches("topics/.*\\.batches|schemas\\.json"))) {
                throw new IOException(root.resolve(SUMS) + " is damaged: it does not list " + key + ".");
            }
        }
    }

    private void requireIntact(String key) throws IOException {
        Optional<String> damage = damage(key);
        if (damage.isPresent()) {
            throw new IOException(damage.get());
        }
    }

    /** What the backup has. */
    public BackupContent content() throws IOException {
        if (sums.isEmpty()) {
            throw new IOException(
                    root + " is a store, which its nodes read. Name it as file:" + root.toAbsolutePath() + ".");
        }
        requireIntact(SUMMARY);
        BackupContent content = Json.read(Files.readAllBytes(root.resolve(SUMMARY)), BackupContent.class);
        if (content.format() < 1 || content.format() > BackupContent.FORMAT) {
            throw new IOException(root + " has the backup format " + content.format() + "; this version reads up to "
                    + BackupContent.FORMAT + ". Use a newer jofka.");
        }
        return content;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
