package io.jofka.node.boot;

import com.google.protobuf.ByteString;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.format.Frame;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a copy of the metadata beside the records, so that any log folder can be understood without the controllers. Only {@link
 * RecoverCommand} reads it. The file has the node, term and index, the packed records, and a CRC-32C of these.
 */
final class MetadataCopy implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(MetadataCopy.class.getName());
    private static final int FORMAT = 1;
    private static final int HEAD_BYTES = 3 * Integer.BYTES + Long.BYTES;
    private static final long PAUSE_MS = 1_000;
    /** Large metadata is copied less often, so that it takes at most this share of a core. */
    private static final int TIME_SHARE = 50;

    record Saved(int term, long index, MetadataImage image) {}

    private final Path file;
    private final NodeContext node;
    private final MetadataImages images;
    private final PeriodicThread thread = new PeriodicThread("jofka-metadata-copy", this::update);
    private long savedIndex = -1;
    private boolean isStarted;
    private boolean hasFailed;

    MetadataCopy(Settings settings, NodeContext node, MetadataImages images) {
        this.file = file(settings);
        this.node = node;
        this.images = images;
    }

    private static Path file(Settings settings) {
        return settings.path("jofka.data-dir").resolve("log").resolve("metadata.copy");
    }

    /** Call it once the metadata is current. */
    synchronized void start() {
        isStarted = true;
        thread.start();
    }

    private synchronized long update() {
        long beganNanos = node.clock().nanos();
        MetadataImage image = (MetadataImage) images.current();
        try {
            if (isStarted && image.index() != savedIndex) {
                write(image);
                savedIndex = image.index();
                hasFailed = false;
            }
        } catch (IOException e) {
            LOGGER.log(
                    hasFailed ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "cannot update " + file + ": " + e);
            hasFailed = true;
        }
        return Math.max(
                PAUSE_MS,
                TIME_SHARE * TimeUnit.NANOSECONDS.toMillis(node.clock().nanos() - beganNanos));
    }

    private void write(MetadataImage image) throws IOException {
        byte[] records = SavedImages.pack(image).toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES + records.length + Integer.BYTES);
        bytes.putInt(FORMAT)
                .putInt(node.nodeId())
                .putInt(image.term())
                .putLong(image.index())
                .put(records);
        bytes.putInt(Frame.crc(bytes.array(), 0, bytes.position()));
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(next);
        if (next.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // it has the hashes of passwords
            Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        try (FileOutputStream out = new FileOutputStream(next.toFile())) {
            out.write(bytes.array());
            out.getFD().sync();
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Empty if it is missing, damaged or that of another node. */
    static Optional<Saved> read(Settings settings) {
        try {
            byte[] bytes = Files.readAllBytes(file(settings));
            ByteBuffer in = ByteBuffer.wrap(bytes);
            int end = bytes.length - Integer.BYTES;
            if (end < HEAD_BYTES
                    || in.getInt(end) != Frame.crc(bytes, 0, end)
                    || in.getInt() != FORMAT
                    || in.getInt() != settings.integer("server.node-id")) {
                return Optional.empty();
            }
            return Optional.of(
                    new Saved(in.getInt(), in.getLong(), SavedImages.unpack(ByteString.copyFrom(in.limit(end)))));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException e) {
            throw new StartFailure("Cannot read " + file(settings) + ": " + e, e);
        }
    }

    @Override
    public void close() {
        thread.close();
        var _ = update();
    }
}
