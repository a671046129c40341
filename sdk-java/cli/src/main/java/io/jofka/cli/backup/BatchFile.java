package io.jofka.cli.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** The growing file of one partition in a backup, with its checksum. Open only during a call. Not thread-safe. */
final class BatchFile {
    private final Path path;
    private MessageDigest digest = BackupDirectory.sha256();
    private long size;

    /** A length to which the file can be cut back. */
    record Mark(long size, MessageDigest digest) {}

    BatchFile(Path path) {
        this.path = path;
    }

    void append(ByteBuffer bytes) throws IOException {
        if (size == 0) {
            Files.createDirectories(path.getParent());
        }
        digest.update(bytes.duplicate());
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                size += file.write(bytes, size);
            }
        }
    }

    Mark mark() {
        return new Mark(size, copy(digest));
    }

    void reset(Mark mark) {
        size = mark.size();
        digest = copy(mark.digest());
    }

    private static MessageDigest copy(MessageDigest digest) {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
        }
    }

    /** Flushes the file and returns its checksum; empty if there is no file. */
    Optional<String> finish() throws IOException {
        if (size == 0) {
            Files.deleteIfExists(path);
            return Optional.empty();
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.truncate(size).force(true);
        }
        return Optional.of(HexFormat.of().formatHex(digest.digest()));
    }
}
