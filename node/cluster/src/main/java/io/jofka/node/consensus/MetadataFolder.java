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
record MetadataFolder(
        Path directory, String clusterId, int nodeId, UUID directoryId, Membership membership, FileChannel lock) {
    /** Whether the node may vote with the contents of this folder. */
    enum Membership {
        /** The node may vote, or is not a voter. */
        SETTLED,
        /** The folder is new; whether the cluster is new too is not known yet. */
        NEW,
        /** The cluster has a history that this folder has lost: the node only follows until it has caught up. */
        LOST,
        /** The cluster has a history without this folder: the node only follows until it is added as a voter. */
        GUEST;

        /** Whether the engine can start without asking the other voters first. */
        boolean isClear() {
            return this == SETTLED || this == GUEST;
        }
    }

    private static final String FILE = "identity";
    private static final String FORMAT = "1";
    private static final String LOCK = "lock";

    /** Opens the folder of the configured node, and formats it if it is empty. */
    static MetadataFolder open(RaftConfig config, RandomSource seed) {
        Path directory = config.directory();
        try {
            Path file = directory.resolve(FILE);
            Files.createDirectories(directory);
            FileChannel lock = lock(directory);
            if (Files.exists(file)) {
                return read(config, file, lock);
            }
            if (!isEmpty(directory)) {
                throw new UnusableMetadataFolderException("The folder " + directory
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
    private static FileChannel lock(Path directory) throws IOException {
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
            throw new UnusableMetadataFolderException("The folder " + directory + " is in use by another process.");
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

    private static MetadataFolder format(RaftConfig config, Path file, RandomSource seed, FileChannel lock)
            throws IOException {
        String clusterId = config.clusterId().isEmpty() ? clusterId(seed.nextUuid()) : config.clusterId();
        boolean manyVoters = config.isVoter() && !config.isOnlyVoter();
        MetadataFolder made = new MetadataFolder(
                config.directory(),
                clusterId,
                config.nodeId(),
                manyVoters ? VoterDirectory.directoryId(clusterId, config.nodeId()) : seed.nextUuid(),
                manyVoters ? Membership.NEW : Membership.SETTLED,
                lock);
        made.write(file);
        ChecksummedProperties.forceName(config.directory());
        ChecksummedProperties.forceName(config.directory().resolve(".."));
        return made;
    }

    private void write(Path file) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("format", FORMAT);
        values.put("clusterId", clusterId);
        values.put("nodeId", Integer.toString(nodeId));
        values.put("directoryId", directoryId.toString());
        values.put("membership", membership.name());
        ChecksummedProperties.write(file, values);
    }

    /** Returns the folder with another membership; durable on return. */
    MetadataFolder with(Membership newMembership) {
        MetadataFolder changed = new MetadataFolder(directory, clusterId, nodeId, directoryId, newMembership, lock);
        try {
            changed.write(directory.resolve(FILE));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the identity file in " + directory, e);
        }
        return changed;
    }

    /** Returns the folder as that of a node unknown to the cluster; durable on return. */
    MetadataFolder asGuest(UUID newDirectoryId) {
        return new MetadataFolder(directory, clusterId, nodeId, newDirectoryId, Membership.GUEST, lock)
                .with(Membership.GUEST);
    }

    /** Whether the node votes with this folder from its first start on. */
    boolean mayVote(RaftConfig config) {
        return config.isVoter() && membership == Membership.SETTLED;
    }

    /**
     * The directory id for the engine: a folder that may not vote yet counts as a different replica than the voter
     * (KIP-853).
     */
    UUID engineDirectoryId() {
        return engineDirectoryId(directoryId, membership);
    }

    static UUID engineDirectoryId(UUID directoryId, Membership membership) {
        return membership.isClear()
                ? directoryId
                : UUID.nameUUIDFromBytes(("lost/" + directoryId).getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static MetadataFolder read(RaftConfig config, Path file, FileChannel lock) throws IOException {
        Path directory = config.directory();
        Map<String, String> values = ChecksummedProperties.read(file);
        if (!FORMAT.equals(values.get("format"))) {
            throw new UnusableMetadataFolderException("The folder " + directory + " has format " + values.get("format")
                    + "; this version reads format " + FORMAT + ". Nothing was changed.");
        }
        if (!Integer.toString(config.nodeId()).equals(values.get("nodeId"))) {
            throw new UnusableMetadataFolderException("The folder " + directory + " belongs to node "
                    + values.get("nodeId") + ", and this is node " + config.nodeId() + ". Nothing was changed.");
        }
        String clusterId = String.valueOf(values.get("clusterId"));
        if (!config.clusterId().isEmpty() && !config.clusterId().equals(clusterId)) {
            throw new UnusableMetadataFolderException("The folder " + directory + " belongs to the cluster " + clusterId
                    + ", but this node is configured for " + config.clusterId() + ". Nothing was changed.");
        }
        try {
            return new MetadataFolder(
                    directory,
                    clusterId,
                    config.nodeId(),
                    UUID.fromString(String.valueOf(values.get("directoryId"))),
                    Membership.valueOf(values.getOrDefault("membership", Membership.SETTLED.name())),
                    lock);
        } catch (IllegalArgumentException e) {
            throw new UnusableMetadataFolderException(
                    "The identity file in " + directory + " is invalid. Nothing was changed.");
        }
    }

    /** Formats an id like Kafka's cluster ids: 22 characters, the UUID in URL-safe Base64 without padding. */
    private static String clusterId(UUID id) {
        byte[] bytes = UuidBytes.put(ByteBuffer.allocate(UuidBytes.SIZE), id).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
