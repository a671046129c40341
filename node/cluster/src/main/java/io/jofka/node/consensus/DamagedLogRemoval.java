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
    static MetadataFolder run(RaftConfig config, MetadataFolder folder, EventSink events) {
        // the others need a majority of their own to elect the leader that it catches up with
        boolean replaceable = !config.isVoter() || config.otherVoters().size() >= 2;
        try {
            Optional<String> damage = replaceable ? damage(folder) : Optional.empty();
            if (damage.isEmpty()) {
                removeSpareSnapshots(folder, events);
                return folder;
            }
            MetadataFolder lost = folder.with(MetadataFolder.Membership.LOST);
            Path aside = moveAside(folder);
            String sentence = "The metadata log is damaged (" + damage.get() + "). It was moved to " + aside
                    + " and is fetched again from the controllers.";
            report(events, sentence, damage.get());
            return lost;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot check the metadata log: " + e.getMessage(), e);
        }
    }

    private static Optional<String> damage(MetadataFolder folder) throws IOException {
        Path log = RaftEngine.logDirectory(folder);
        OptionalLong forced = forcedEnd(folder);
        if (!Files.exists(log)) {
            return forced.orElse(0) > 0 ? Optional.of("its folder is missing") : Optional.empty();
        }
        Optional<String> ofLog =
                missingRecords(folder).or(() -> SnapshotFiles.in(log).loss());
        return ofLog.isPresent() ? ofLog : voteDamage(folder, forced);
    }

    private static Optional<String> voteDamage(MetadataFolder folder, OptionalLong forced) throws IOException {
        Path vote = folder.directory().resolve(VoteFile.NAME);
        if (!Files.exists(vote)) {
            // a power failure can lose the flushed index of a log that has records
            boolean hasHistory = forced.orElse(0) > 0 || RaftLogCheck.hasRecords(RaftEngine.logDirectory(folder));
            return hasHistory ? Optional.of("the vote file is missing") : Optional.empty();
        }
        try {
            var _ = ChecksummedProperties.read(vote);
            return Optional.empty();
        } catch (UnusableMetadataFolderException | IOException e) {
            return Optional.of("the vote file is unreadable");
        }
    }

    /** Any node can do without damaged snapshots while its log still has their records. */
    private static void removeSpareSnapshots(MetadataFolder folder, EventSink events) throws IOException {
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
            ChecksummedProperties.forceFolder(aside);
            ChecksummedProperties.forceFolder(log);
        }
    }

    private static Optional<String> missingRecords(MetadataFolder folder) throws IOException {
        return RaftLogCheck.missingRecords(RaftEngine.logDirectory(folder), forcedEnd(folder));
    }

    private static OptionalLong forcedEnd(MetadataFolder folder) throws IOException {
        try (ForcedIndexFile mark = ForcedIndexFile.open(folder.directory().resolve(ForcedIndexFile.NAME))) {
            return mark.read();
        }
    }

    private static void report(EventSink events, String sentence, String detail) {
        LOGGER.log(Level.WARNING, sentence);
        events.publish("metadata.damaged", sentence, Map.of("detail", detail));
    }

    /** The flushed index goes last: until then, a crash leaves the damage to be found again. */
    private static Path moveAside(MetadataFolder folder) throws IOException {
        Path directory = folder.directory();
        Path aside = Files.createTempDirectory(directory, "damaged-");
        Path log = RaftEngine.logDirectory(folder);
        if (Files.exists(directory.resolve(VoteFile.NAME))) {
            Files.move(directory.resolve(VoteFile.NAME), aside.resolve(VoteFile.NAME));
        }
        if (Files.exists(log)) {
            Files.move(log, aside.resolve(log.getFileName()));
        }
        ChecksummedProperties.forceFolder(aside);
        ChecksummedProperties.forceFolder(directory);
        Files.deleteIfExists(directory.resolve(ForcedIndexFile.NAME));
        ChecksummedProperties.forceFolder(directory);
        return aside;
    }
}
