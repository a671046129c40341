package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The file {@code meta} and its copy: the cluster that a log directory belongs to, the directory's id and its format
 * version.
 *
 * @param format 2 while the directory has a journal, which versions that support only 1 would ignore
 * @param copied whether a copy was written; earlier versions wrote none
 * @param journalId the id in all frames of the journal; 0 without one
 */
record DirectoryMeta(int format, UUID directoryId, String clusterId, boolean copied, long journalId) {
    private static final System.Logger LOG = System.getLogger(DirectoryMeta.class.getName());
    private static final int KIND = 0x4a464d45;
    private static final int VERSION = 1;
    private static final int PLAIN_FORMAT = 1;
    private static final int FORMAT = 2;
    static final String FILE = "meta";
    private static final String COPY = "meta.copy";

    /**
     * Reads the files and restores one from the other, or creates them in an empty directory. Rejects a directory that
     * this node must not write to, with a clear message.
     */
    static DirectoryMeta loadOrCreate(Disk disk, Path root, String clusterId, NodeContext node) throws IOException {
        Optional<DirectoryMeta> original = read(disk, root.resolve(FILE));
        Optional<DirectoryMeta> copy = read(disk, root.resolve(COPY));
        DirectoryMeta found = original.or(() -> copy).orElse(null);
        if (found == null) {
            requireUnused(disk, root);
            found = new DirectoryMeta(PLAIN_FORMAT, node.random().nextUuid(), clusterId, false, 0);
            found.write(disk, root.resolve(FILE));
        }
        if (found.format > FORMAT) {
            throw rejected(root + " has format " + found.format + "; this version supports formats up to " + FORMAT);
        }
        if (!found.clusterId.equals(clusterId)) {
            throw rejected(root + " belongs to cluster " + found.clusterId + ", not to " + clusterId);
        }
        DirectoryMeta meta = new DirectoryMeta(found.format, found.directoryId, clusterId, true, found.journalId);
        try {
            if (!copy.equals(Optional.of(meta))) {
                meta.restore(disk, root.resolve(COPY), found.copied && copy.isEmpty(), node);
            }
            if (!original.equals(Optional.of(meta))) {
                meta.restore(disk, root.resolve(FILE), found.copied && original.isEmpty(), node);
            }
        } catch (DiskFullException full) {
            LOG.log(System.Logger.Level.WARNING, "no space left for two copies of " + root.resolve(FILE));
        }
        return meta;
    }

    /** @param id 0 for no journal */
    DirectoryMeta withJournal(long id) {
        return new DirectoryMeta(id == 0 ? PLAIN_FORMAT : FORMAT, directoryId, clusterId, true, id);
    }

    /** Writes the copy and the file; durable on return. */
    void store(Disk disk, Path root) throws IOException {
        write(disk, root.resolve(COPY));
        write(disk, root.resolve(FILE));
    }

    private static void requireUnused(Disk disk, Path root) throws IOException {
        List<String> names = disk.list(root);
        if (names.contains(FILE) || names.contains(COPY)) {
            throw rejected(root.resolve(FILE) + " is damaged or is not a Jofka file, and there is no valid " + COPY);
        }
        if (names.stream().anyMatch(name -> DirectoryInventory.partitionOf(name).isPresent())) {
            throw rejected(root + " contains logs but no file '" + FILE + "', so their cluster is unknown");
        }
    }

    private void restore(Disk disk, Path file, boolean wasDamaged, NodeContext node) throws IOException {
        write(disk, file);
        if (wasDamaged) {
            String message = "A file of the log directory was damaged or missing and has been restored from its copy";
            LOG.log(System.Logger.Level.WARNING, message + ": " + file);
            node.events().publish("log.repaired", message, Map.of("file", String.valueOf(file.getFileName())));
        }
    }

    private void write(Disk disk, Path file) throws IOException {
        byte[] cluster = clusterId.getBytes(StandardCharsets.UTF_8);
        ByteBuffer content = ByteBuffer.allocate(4 + UuidBytes.SIZE + 4 + cluster.length + 1 + 8);
        UuidBytes.put(content.putInt(format), directoryId)
                .putInt(cluster.length)
                .put(cluster);
        // last, because the files of earlier versions end before this
        content.put((byte) (copied ? 1 : 0));
        if (journalId != 0) {
            content.putLong(journalId);
        }
        ChecksummedFile.replace(disk, file, KIND, VERSION, content.flip());
    }

    private static Optional<DirectoryMeta> read(Disk disk, Path file) {
        try {
            return ChecksummedFile.read(disk, file, KIND, VERSION).map(in -> {
                int format = in.getInt();
                UUID id = UuidBytes.get(in);
                byte[] cluster = new byte[in.getInt()];
                in.get(cluster);
                boolean copied = in.hasRemaining() && in.get() != 0;
                long journalId = in.remaining() >= 8 ? in.getLong() : 0;
                return new DirectoryMeta(format, id, new String(cluster, StandardCharsets.UTF_8), copied, journalId);
            });
        } catch (IOException failure) {
            LOG.log(System.Logger.Level.WARNING, "cannot read " + file, failure);
            return Optional.empty();
        }
    }

    private static StorageFailure rejected(String why) {
        return new StorageFailure(StorageFailure.Scope.DIRECTORY, why);
    }
}
