package io.jofka.node.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A small text file of {@code name=value} lines, followed by their CRC-32C. It is replaced atomically; content and
 * directory entry are durable when {@link #write} returns.
 */
final class ChecksummedProperties {
    private static final String CRC = "crc32c=";
    private static final int MAX_BYTES = 64 << 10;

    private ChecksummedProperties() {}

    /** Reads the values; throws {@link UnusableMetadataDirectoryException} if the file is damaged. */
    static Map<String, String> read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw damaged(file);
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        int at = text.lastIndexOf(CRC);
        if (at < 0 || !text.substring(at).equals(CRC + crc(text.substring(0, at)) + "\n")) {
            throw damaged(file);
        }
        Map<String, String> values = new LinkedHashMap<>();
        text.substring(0, at).lines().forEach(line -> {
            int equals = line.indexOf('=');
            values.put(line.substring(0, Math.max(0, equals)), line.substring(equals + 1));
        });
        return values;
    }

    private static UnusableMetadataDirectoryException damaged(Path file) {
        return new UnusableMetadataDirectoryException("The file " + file + " is damaged. Nothing was changed.");
    }

    static void write(Path file, Map<String, String> values) throws IOException {
        StringBuilder text = new StringBuilder();
        values.forEach(
                (name, value) -> text.append(name).append('=').append(value).append('\n'));
        long crc = crc(text.toString());
        text.append(CRC).append(crc).append('\n');
        ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8));
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        flushParentDirectory(file);
    }

    /** Makes the creation, renaming or deletion of a file or folder durable. */
    static void flushParentDirectory(Path path) throws IOException {
        Path directory = path.toAbsolutePath().normalize().getParent();
        if (directory != null) {
            flushDirectory(directory);
        }
    }

    /** Flushes the entries of a folder. */
    static void flushDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static long crc(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }
}
