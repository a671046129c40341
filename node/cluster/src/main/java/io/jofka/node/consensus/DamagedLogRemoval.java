package io.jofka.node.consensus;

import io.jofka.node.common.EventSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sets a damaged metadata log aside at the start, if the other voters can replace it. A voter then returns like one that
 * has lost its disk (docs/internals/decisions/0012-wiped-voters.md), but never takes the cluster for a new one.
 */
final class DamagedLogRemoval {
    private static final System.Logger LOGGER = System.getLogger(DamagedLogRemoval.class.getName());

    private DamagedLogRemoval() {}

    /** Returns the folder with the membership that it has afterwards. */
    static MetadataDirectory run(RaftConfig config, MetadataDirectory folder, EventSink events) {
        // the others need a majority of their own to elect the leader that it catches up with
        boolean replaceable = !config.isVoter() || config.otherVoters().size() >= 2;
        try {
            Optional<String> damage = replaceable ? findDamage(folder) : Optional.empty();
            if (damage.isEmpty()) {
                removeSpareSnapshots(folder, events);
                return folder;
            }
            MetadataDirectory lost = folder.with(MetadataDirectory.Membership.LOST);
            Path aside = moveAside(folder);
            String message = "The metadata log is damaged (" + damage.get() + "). It was moved to " + aside
                    + " and is fetched again from the controllers.";
            report(events, message, damage.get());
            return lost;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot check the metadata log: " + e.getMessage(), e);
        }
    }

    private static Optional<String> findDamage(MetadataDirectory folder) throws IOException {
        Path log = RaftEngine.logDirectory(folder);
        OptionalLong flushed = flushedEnd(folder);
        if (!Files.exists(log)) {
            return flushed.orElse(0) > 0 ? Optional.of("its folder is missing") : Optional.empty();
        }
        Optional<String> ofLog =
                missingRecords(folder).or(() -> SnapshotFiles.in(log).loss());
        return ofLog.isPresent() ? ofLog : voteDamage(folder, flushed);
    }

    private static Optional<String> voteDamage(MetadataDirectory folder, OptionalLong flushed) throws IOException {
        Path vote = folder.directory().resolve(VoteFile.NAME);
        if (!Files.exists(vote)) {
            // a power failure can lose the flushed index of a log that has records
            boolean hasHistory = flushed.orElse(0) > 0 || RaftLogCheck.hasRecords(RaftEngine.logDirectory(folder));
            return hasHistory ? Optional.of("the vote file is missing") : Optional.empty();
        }
        try {
            var _ = ChecksummedProperties.read(vote);
            return Optional.empty();
        } catch (UnusableMetadataDirectoryException | IOException e) {
            return Optional.of("the vote file is unreadable");
        }
    }

    /** Any node can do without damaged snapshots while its log still has their records. */
    private static void removeSpareSnapshots(MetadataDirectory folder, EventSink events) throws IOException {
        Path log = RaftEngine.logDirectory(folder);
        if (!Files.exists(log)) {
            return;
        }
        SnapshotFiles snapshots = SnapshotFiles.in(log);
        if (snapshots.sufficient()
                && !snapshots.damaged().isEmpty()
                && missingRecords(folder).isEmpty()) {
            Path aside = Files.createTempDirectory(folder.directory(), "damaged-");
            for (Path file : snapshots.damaged()) {
                Files.move(file, aside.resolve(file.getFileName()));
                String detail = "the snapshot " + file.getFileName();
                report(
                        events,
                        "The metadata is damaged (" + detail + "). It was moved to " + aside
                                + "; the log has its records.",
                        detail);
            }
            ChecksummedProperties.flushDirectory(aside);
            ChecksummedProperties.flushDirectory(log);
        }
    }

    private static Optional<String> missingRecords(MetadataDirectory folder) throws IOException {
        return RaftLogCheck.missingRecords(RaftEngine.logDirectory(folder), flushedEnd(folder));
    }

    private static OptionalLong flushedEnd(MetadataDirectory folder) throws IOException {
        try (FlushedIndexFile mark = FlushedIndexFile.open(folder.directory().resolve(FlushedIndexFile.NAME))) {
            return mark.read();
        }
    }

    private static void report(EventSink events, String message, String detail) {
        LOGGER.log(Level.WARNING, message);
        events.publish("metadata.damaged", message, Map.of("detail", detail));
    }

    /** Deletes the flushed index last, so that the damage is detected again after a crash during the move. */
    private static Path moveAside(MetadataDirectory folder) throws IOException {
        Path directory = folder.directory();
        Path aside = Files.createTempDirectory(directory, "damaged-");
        Path log = RaftEngine.logDirectory(folder);
        if (Files.exists(directory.resolve(VoteFile.NAME))) {
            Files.move(directory.resolve(VoteFile.NAME), aside.resolve(VoteFile.NAME));
        }
        if (Files.exists(log)) {
            Files.move(log, aside.resolve(log.getFileName()));
        }
        ChecksummedProperties.flushDirectory(aside);
        ChecksummedProperties.flushDirectory(directory);
        Files.deleteIfExists(directory.resolve(FlushedIndexFile.NAME));
        ChecksummedProperties.flushDirectory(directory);
        return aside;
    }
}
