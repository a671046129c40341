package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.RandomSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.internals.RecordsIterator;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RawSnapshotReader;

/**
 * Makes a stopped node the only voter, when a majority of the voters is lost for good. Each step leaves a folder on which
 * the reset can be repeated. Not thread-safe.
 */
public final class QuorumReset implements AutoCloseable {
    /** Other nodes and clients may have seen later terms and indexes than this node. */
    private static final int TERM_MARGIN = 10_000;

    private static final long INDEX_MARGIN = 1_000_000_000;

    private final MetadataDirectory folder;
    private final Clock clock;
    private final KafkaScheduler scheduler = new KafkaScheduler(1, true, "jofka-metadata-");
    private final GuardedRaftLog log;

    /** @throws UnusableMetadataDirectoryException if the folder is in use, is another node's or has no metadata */
    public QuorumReset(RaftConfig config, Clock clock, RandomSource random) {
        if (!MetadataDirectory.isFormatted(config.directory())
                || !Files.exists(config.directory().resolve(RaftEngine.LOG.toString()))) {
            throw new UnusableMetadataDirectoryException("The folder " + config.directory()
                    + " has no metadata. Check jofka.data-dir, or use another node.");
        }
        this.clock = clock;
        folder = MetadataDirectory.open(config, random);
        scheduler.startup();
        try {
            log = RaftEngine.openLog(config, RaftEngine.logDirectory(folder), new EngineTime(clock), scheduler);
        } catch (RuntimeException damaged) {
            folder.unlock();
            throw damaged;
        }
    }

    /** Sets the files of an unusable folder aside, and leaves one with an empty log. */
    public static void replaceDirectory(RaftConfig config, String clusterId, RandomSource random) {
        try {
            Path directory = Files.createDirectories(config.directory());
            try (FileChannel lock = MetadataDirectory.lock(directory);
                    Stream<Path> files = Files.list(directory)) {
                List<Path> old = files.filter(
                                file -> !file.endsWith(MetadataDirectory.LOCK) && !file.endsWith("lost+found"))
                        .toList();
                Path aside = Files.createTempDirectory(directory, "before-recovery-");
                for (Path file : old) {
                    Files.move(file, aside.resolve(file.getFileName()));
                }
                var lost = MetadataDirectory.Membership.LOST;
                Files.createDirectory(RaftEngine.logDirectory(
                        new MetadataDirectory(directory, clusterId, 0, config.nodeId(), random.nextUuid(), lost, lock)
                                .with(lost)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write to " + config.directory() + ": " + e.getMessage(), e);
        }
    }

    /** Term of the last entry. */
    public int term() {
        return log.lastFetchedEpoch();
    }

    /** Index of the last entry. */
    public long index() {
        return log.endOffset().offset() - 1;
    }

    /** Passes on the records of the snapshot and then of the whole log, whose end may have been committed by others. */
    public void replay(Consumer<MetadataLog.Committed> target) {
        long next = 0;
        Optional<RawSnapshotReader> snapshot = log.latestSnapshot();
        if (snapshot.isPresent()) {
            next = snapshot.get().snapshotId().offset();
            long index = next - 1;
            read(snapshot.get().records(), record -> target.accept(new MetadataLog.Committed(index, record.bytes())));
        }
        while (next <= index()) {
            long end =
                    read(log.read(next, Isolation.UNCOMMITTED, KafkaRaftClient.MAX_BATCH_SIZE_BYTES).records, target);
            if (end <= next) {
                throw new UnusableMetadataDirectoryException("The metadata log is damaged at index " + next + ".");
            }
            next = end;
        }
    }

    /** Returns the offset after the last batch. */
    private static long read(Records records, Consumer<MetadataLog.Committed> target) {
        long end = 0;
        try (RecordsIterator<byte[]> batches = new RecordsIterator<>(
                records,
                new ByteSerde(),
                BufferSupplier.create(),
                KafkaRaftClient.MAX_BATCH_SIZE_BYTES,
                true,
                new LogContext())) {
            while (batches.hasNext()) {
                Batch<byte[]> batch = batches.next();
                EngineListener.toIndexedRecords(batch).forEach(target);
                end = batch.lastOffset() + 1;
            }
        }
        return end;
    }

    /** Starts a new lineage whose state is these records. Keeps a copy of the earlier files. */
    public void reset(int lastTerm, long lastIndex, Iterator<byte[]> records) {
        try {
            VoteFile vote = new VoteFile(folder.directory());
            int term = Math.max(
                            lastTerm,
                            vote.readElectionState().map(ElectionState::epoch).orElse(0))
                    + TERM_MARGIN;
            copyFiles();
            // first, so that the new voter set can never reach a node of the old lineage
            var _ = folder.with(
                    MetadataDirectory.Membership.SETTLED,
                    folder.directoryId(),
                    Math.max(folder.lineage() + 1, clock.wallMs()));
            RaftReplica.skipVotes(vote, term);
            Path directory = RaftEngine.logDirectory(folder);
            VoterDirectory.write(
                    VoterDirectory.voters(
                            List.of(folder.nodeId()), folder.clusterId(), folder.nodeId(), folder.directoryId()),
                    FileRawSnapshotWriter.create(directory, new OffsetAndEpoch(lastIndex + INDEX_MARGIN, term)),
                    records);
            ChecksummedProperties.flushDirectory(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write to " + folder.directory() + ": " + e.getMessage(), e);
        }
    }

    private void copyFiles() throws IOException {
        Path copy = Files.createTempDirectory(folder.directory(), "before-recovery-");
        for (Path directory : List.of(folder.directory(), RaftEngine.logDirectory(folder))) {
            Path target =
                    Files.createDirectories(copy.resolve(folder.directory().relativize(directory)));
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    // closing another descriptor of the lock file would release the lock
                    if (!file.endsWith(MetadataDirectory.LOCK)) {
                        Files.copy(file, target.resolve(file.getFileName()));
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        log.close();
        folder.unlock();
        try {
            scheduler.shutdown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
