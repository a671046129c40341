package io.jofka.node.consensus;

import io.jofka.node.common.RandomSource;
import io.jofka.node.common.UuidBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A formatted metadata folder and its owner. Folders of another node, with another format, or with data but no identity
 * are rejected, so that metadata of different nodes is never mixed, or existing metadata treated as missing.
 */
record MetadataDirectory(
        Path directory,
        String clusterId,
        long lineage,
        int nodeId,
        UUID directoryId,
        Membership membership,
        FileChannel lock) {
    /** Whether the node may vote with the contents of this folder. */
    enum Membership {
        /** The folder has bootstrapped the cluster, or has replaced that of a voter that lost its disk. */
        SETTLED,
        /** The folder is new; whether the cluster is new too is not known yet. */
        NEW,
        /** The cluster has a history that this folder has lost, so it needs a new directory id. */
        LOST,
        /** The folder has joined an existing cluster under a new directory id, and votes if that id is added to the voters. */
        GUEST;

        /** Whether the engine can start without asking the other voters first. */
        boolean canStartWithoutRecovery() {
            return this == SETTLED || this == GUEST;
        }
    }

    private static final String FILE = "identity";
    private static final String FORMAT = "1";

    /** Format after a quorum reset, which has a lineage. */
    private static final String RECOVERED_FORMAT = "2";

    static final String LOCK = "lock";

    /** Opens the folder of the configured node, and formats it if it is empty. */
    static MetadataDirectory open(RaftConfig config, RandomSource seed) {
        Path directory = config.directory();
        try {
            Path file = directory.resolve(FILE);
            Files.createDirectories(directory);
            FileChannel lock = lock(directory);
            if (Files.exists(file)) {
                try {
                    return read(config, file, lock);
                } catch (RuntimeException unusable) {
                    lock.close();
                    throw unusable;
                }
            }
            if (!isEmpty(directory)) {
                throw new UnusableMetadataDirectoryException("The folder " + directory
                        + " contains files but no identity: it is not a metadata folder, or its identity file is lost."
                        + " Nothing was changed.");
            }
            return format(config, file, seed, lock);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The metadata folder " + directory + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Locks the folder: two processes using it would destroy it. */
    static FileChannel lock(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean locked;
        try {
            locked = channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            locked = false;
        }
        if (!locked) {
            channel.close();
            throw new UnusableMetadataDirectoryException("The folder " + directory + " is in use by another process.");
        }
        return channel;
    }

    /** Releases the lock, so that another process can use the folder. */
    void unlock() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release the lock on " + directory, e);
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.noneMatch(entry -> !entry.getFileName().toString().endsWith(".tmp")
                    && !entry.getFileName().toString().equals(LOCK));
        }
    }

    private static MetadataDirectory format(RaftConfig config, Path file, RandomSource seed, FileChannel lock)
            throws IOException {
        boolean hasRecords = hasPartitions(config.directory().resolveSibling("log"));
        if (hasRecords && config.isOnlyVoter()) {
            lock.close();
            throw new UnusableMetadataDirectoryException("The folder " + config.directory()
                    + " has no metadata, but the folder 'log' beside it has records, which a new cluster would not know."
                    + " Put the metadata back, run 'jofka raft recover', or use an empty data directory.");
        }
        Membership joining = hasRecords ? Membership.LOST : Membership.NEW;
        String clusterId = config.clusterId().isEmpty() ? clusterId(seed.nextUuid()) : config.clusterId();
        boolean manyVoters = config.isVoter() && !config.isOnlyVoter();
        MetadataDirectory made = new MetadataDirectory(
                config.directory(),
                clusterId,
                0,
                config.nodeId(),
                manyVoters ? VoterDirectory.directoryId(clusterId, config.nodeId()) : seed.nextUuid(),
                config.isOnlyVoter() ? Membership.SETTLED : joining,
                lock);
        made.write(file);
        ChecksummedProperties.flushParentDirectory(config.directory());
        ChecksummedProperties.flushParentDirectory(config.directory().resolve(".."));
        return made;
    }

    private static boolean hasPartitions(Path log) throws IOException {
        if (!Files.isDirectory(log)) {
            return false;
        }
        try (var entries = Files.list(log)) {
            return entries.anyMatch(entry -> entry.getFileName().toString().matches("[\\p{XDigit}-]{36}-\\d+"));
        }
    }

    private void write(Path file) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("format", lineage == 0 ? FORMAT : RECOVERED_FORMAT);
        if (lineage != 0) {
            values.put("lineage", Long.toString(lineage));
        }
        values.put("clusterId", clusterId);
        values.put("nodeId", Integer.toString(nodeId));
        values.put("directoryId", directoryId.toString());
        values.put("membership", membership.name());
        ChecksummedProperties.write(file, values);
    }

    /** Returns the folder with another membership; durable on return. */
    MetadataDirectory with(Membership newMembership) {
        return with(newMembership, directoryId, lineage);
    }

    /** Returns the folder as another replica; durable on return. */
    MetadataDirectory with(Membership newMembership, UUID newDirectoryId, long newLineage) {
        MetadataDirectory changed =
                new MetadataDirectory(directory, clusterId, newLineage, nodeId, newDirectoryId, newMembership, lock);
        try {
            changed.write(directory.resolve(FILE));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the identity file in " + directory, e);
        }
        return changed;
    }

    /** Whether the node votes with this folder from its first start on. */
    boolean mayVote(RaftConfig config) {
        return config.isVoter() && membership == Membership.SETTLED;
    }

    ReplicaIdentity identity() {
        return new ReplicaIdentity(clusterId, lineage, directoryId);
    }

    static boolean isFormatted(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    private static MetadataDirectory read(RaftConfig config, Path file, FileChannel lock) throws IOException {
        Path directory = config.directory();
        Map<String, String> values = ChecksummedProperties.read(file);
        if (!FORMAT.equals(values.get("format")) && !RECOVERED_FORMAT.equals(values.get("format"))) {
            throw new UnusableMetadataDirectoryException(
                    "The folder " + directory + " has format " + values.get("format") + "; this version reads formats "
                            + FORMAT + " and " + RECOVERED_FORMAT + ". Nothing was changed.");
        }
        if (!Integer.toString(config.nodeId()).equals(values.get("nodeId"))) {
            throw new UnusableMetadataDirectoryException("The folder " + directory + " belongs to node "
                    + values.get("nodeId") + ", and this is node " + config.nodeId() + ". Nothing was changed.");
        }
        String clusterId = String.valueOf(values.get("clusterId"));
        if (!config.clusterId().isEmpty() && !config.clusterId().equals(clusterId)) {
            throw new UnusableMetadataDirectoryException("The folder " + directory + " belongs to the cluster "
                    + clusterId
                    + ", but this node is configured for " + config.clusterId()
                    + ". Nothing was changed. To keep its data, set jofka.cluster.id=" + clusterId + " on all nodes.");
        }
        try {
            return new MetadataDirectory(
                    directory,
                    clusterId,
                    Long.parseLong(values.getOrDefault("lineage", "0")),
                    config.nodeId(),
                    UUID.fromString(String.valueOf(values.get("directoryId"))),
                    Membership.valueOf(values.getOrDefault("membership", Membership.SETTLED.name())),
                    lock);
        } catch (IllegalArgumentException e) {
            throw new UnusableMetadataDirectoryException(
                    "The identity file in " + directory + " is invalid. Nothing was changed.");
        }
    }

    /** Formats an id like Kafka's cluster ids: 22 characters, the UUID in URL-safe Base64 without padding. */
    private static String clusterId(UUID id) {
        byte[] bytes = UuidBytes.put(ByteBuffer.allocate(UuidBytes.SIZE), id).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
