package io.jofka.node.storage.snapshot;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder of metadata images: H2 databases {@code image-<index>-<term>.mv.db}, of which the latest two are kept. A
 * file gets its name only when it is complete and durable. H2 is loaded when the first image is read or written.
 * Writing and reading are each limited to one thread at a time, but may run concurrently with each other.
 */
public final class H2Images {
    private static final String SUFFIX = ".mv.db";
    private static final Pattern NAME = Pattern.compile("image-(\\d{1,19})-(\\d{1,10})\\.mv\\.db");
    private static final int KEPT = 2;

    private final Path directory;
    private final Disk disk;

    /** @param directory created when the first image is written */
    public H2Images(Path directory, Disk disk) {
        this.directory = directory.toAbsolutePath();
        this.disk = disk;
    }

    /** A complete image file. */
    public record Stored(Path file, long index, int term) {}

    /** The image files, newest first; empty if the folder is unreadable. */
    public List<Stored> stored() {
        try {
            return disk.list(directory).stream()
                    .map(this::parse)
                    .flatMap(Optional::stream)
                    .sorted(Comparator.comparingLong(Stored::index).reversed())
                    .toList();
        } catch (IOException e) {
            throw failure("cannot list the folder", e);
        }
    }

    private Optional<Stored> parse(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Stored(
                    directory.resolve(name), Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the image file with this index and term, if there is one. */
    public Optional<Stored> find(long index, int term) {
        return stored().stream()
                .filter(image -> image.index() == index && image.term() == term)
                .findFirst();
    }

    /** Wall-clock time of the last write to an image file, in ms; -1 if unknown. */
    public long writtenAtMs(Stored image) {
        try {
            return Files.getLastModifiedTime(image.file()).toMillis();
        } catch (IOException e) {
            return -1;
        }
    }

    /** Size of an image file in bytes; 0 if unknown. */
    public long sizeBytes(Stored image) {
        try {
            return Files.size(image.file());
        } catch (IOException e) {
            return 0;
        }
    }

    /** Writes an image durably, then deletes all but the latest two. */
    public Stored write(ImageHeader header, List<ImageTable> tables) {
        String base = "image-" + header.index() + "-" + header.term();
        Path written = directory.resolve(base + ".tmp" + SUFFIX);
        Path file = directory.resolve(base + SUFFIX);
        try {
            disk.createDirectories(directory);
            dropUnfinished();
            ImageDatabase.write(directory.resolve(base + ".tmp"), header, tables);
            // closing the database moves blocks after its own sync
            try (DiskFile closed = disk.open(written, false)) {
                closed.force();
            }
            disk.rename(written, file);
            disk.flushDirectory(directory);
            List<Stored> all = stored();
            for (Stored old : all.subList(Math.min(KEPT, all.size()), all.size())) {
                disk.deleteIfExists(old.file());
            }
            return new Stored(file, header.index(), header.term());
        } catch (IOException | SQLException e) {
            throw failure("cannot write " + base, e);
        }
    }

    /**
     * Opens an image for reading. Throws {@link DamagedImage} if the file is not a complete image with the index and
     * term in its name.
     */
    public ImageDatabase open(Stored image) throws DamagedImage {
        return ImageDatabase.open(image);
    }

    private void dropUnfinished() throws IOException {
        for (String name : disk.list(directory)) {
            if (name.contains(".tmp")) {
                disk.deleteIfExists(directory.resolve(name));
            }
        }
    }

    private StorageFailure failure(String what, Exception cause) {
        return new StorageFailure(
                StorageFailure.Scope.PARTITION,
                "Metadata images in " + directory + ": " + what + ": " + cause.getMessage(),
                cause);
    }
}
