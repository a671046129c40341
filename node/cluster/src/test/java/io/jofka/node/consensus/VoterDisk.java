package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.generated.QuorumStateData;
import org.apache.kafka.server.common.KRaftVersion;
import org.jspecify.annotations.Nullable;

/** What one node has on disk of the metadata log. It outlives processes, until it is wiped. One thread. */
final class VoterDisk {
    final Fuse fuse;
    UUID directoryId;
    final SimulatedRaftLog log;
    final Vote vote = new Vote();
    final Forced forced = new Forced();
    MetadataDirectory.Membership membership;
    /** Whether an engine has run on it. */
    boolean isFormatted;

    /** Where the engine's own log is kept beside the one in memory, if it is. */
    private final Optional<Path> folder;

    private @Nullable TwinLog opened;

    VoterDisk(
            Fuse fuse,
            UUID directoryId,
            MetadataDirectory.Membership membership,
            Consumer<Mark> marks,
            Optional<Path> folder) {
        this.folder = folder;
        this.fuse = fuse;
        this.directoryId = directoryId;
        this.membership = membership;
        this.log = new SimulatedRaftLog(fuse, marks);
    }

    boolean isInFiles() {
        return folder.isPresent();
    }

    /** The log for a run of the engine; {@link #close} ends the run. */
    RaftLog open(RaftConfig config, Clock clock) {
        close();
        log.open();
        if (folder.isEmpty()) {
            return log;
        }
        try {
            Path directory = folder.get().resolve(RaftEngine.LOG.toString());
            Files.createDirectories(directory);
            opened = new TwinLog(
                    log, RaftEngine.openFiles(config, directory, new EngineTime(clock), new NoBackground()));
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException("the files of node " + config.nodeId() + " cannot be opened", e);
        }
    }

    void close() {
        if (opened != null) {
            opened.close();
            opened = null;
        }
    }

    void cutPower(SplittableRandom random, SimulatedQuorum.Planted planted) {
        boolean lies = planted == SimulatedQuorum.Planted.NO_FLUSH;
        log.cutPower(random, lies);
        forced.cutPower(random, lies);
        if (planted == SimulatedQuorum.Planted.NO_VOTE) {
            vote.data = vote.before;
        }
    }

    /** As {@link RaftLogCheck}: a log that is shorter than what was known to be forced is refused as damaged. */
    void check() {
        if (log.endOffset().offset() < forced.value()) {
            throw new AssertionError("a sound log of " + log.endOffset().offset() + " is refused: " + forced.value()
                    + " had been marked as forced");
        }
    }

    /** Durable when written, as {@link VoteFile}. */
    final class Vote implements QuorumStateStore {
        private @Nullable QuorumStateData data;
        private @Nullable QuorumStateData before;

        @Override
        public Optional<ElectionState> readElectionState() {
            return Optional.ofNullable(data).map(ElectionState::fromQuorumStateData);
        }

        @Override
        public void writeElectionState(ElectionState latest, KRaftVersion version) {
            fuse.burn();
            before = data;
            data = latest.toQuorumStateData(version.quorumStateVersion());
        }

        @Override
        public Path path() {
            return Path.of("vote");
        }

        @Override
        public void clear() {
            fuse.burn();
            data = null;
        }
    }

    /** As {@link FlushedIndexFile}: after a power cut it has any of the values that were written since it was forced. */
    final class Forced implements GuardedRaftLog.FlushedIndexStore {
        private final List<Long> written = new ArrayList<>(List.of(0L));

        long value() {
            return written.getLast();
        }

        @Override
        public OptionalLong read() {
            return OptionalLong.of(value());
        }

        @Override
        public void write(long endIndex) {
            fuse.burn();
            written.add(endIndex);
        }

        @Override
        public void writeAndFlush(long endIndex) {
            write(endIndex);
            written.clear();
            written.add(endIndex);
        }

        private void cutPower(SplittableRandom random, boolean lies) {
            long left = lies ? 0 : written.get(random.nextInt(written.size()));
            written.clear();
            written.add(left);
        }

        @Override
        public void close() {
            // memory only
        }
    }
}
