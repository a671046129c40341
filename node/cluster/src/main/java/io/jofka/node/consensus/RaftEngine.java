package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.KafkaRaftClientDriver;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/** One run of the Raft engine (kafka-raft) on the files of a metadata folder. Thread-safe once constructed. */
final class RaftEngine implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(RaftEngine.class.getName());
    static final TopicPartition LOG = new TopicPartition("__cluster_metadata", 0);
    private static final Uuid LOG_ID = Uuid.METADATA_TOPIC_ID;

    /** Maximum total size of log and snapshots; every remaining segment is read at startup. */
    private static final int RETENTION_BYTES = 32 << 20;

    /** Interval between checks for a possible successor. */
    private static final int SUCCESSOR_CHECK_MS = 100;

    private static final ConfigDef CONFIG = new ConfigDef(QuorumConfig.CONFIG_DEF);

    static {
        MetadataLogConfig.CONFIG_DEF.configKeys().values().forEach(CONFIG::define);
    }

    private final EngineTime time;
    private final KafkaScheduler scheduler;
    private final ExpirationTimer expiration = new ExpirationTimer();
    private final Metrics metrics = new Metrics();
    private final GuardedRaftLog log;
    private final RaftReplica replica;
    private final KafkaRaftClientDriver<byte[]> driver;

    RaftEngine(
            RaftConfig config,
            MetadataDirectory folder,
            Network net,
            Clock clock,
            ElectionObserver elections,
            RaftClient.Listener<byte[]> listener,
            FaultHandler faults) {
        writeBootstrap(config, folder);
        flushDirectoryEntries(folder);
        time = new EngineTime(clock);
        scheduler = new KafkaScheduler(1, true, "jofka-metadata-");
        scheduler.startup();
        LogContext context = new LogContext("[metadata log] ");
        log = openLog(config, logDirectory(folder), time, scheduler);
        replica = new RaftReplica(
                config,
                folder.identity(),
                log,
                time,
                net,
                elections,
                channel -> new KafkaRaftClient<>(
                        OptionalInt.of(config.nodeId()),
                        uuid(folder.directoryId()),
                        new ByteSerde(),
                        channel,
                        log,
                        time,
                        expiration,
                        context,
                        config.isVoter(),
                        folder.identity().engineClusterId(),
                        VoterDirectory.bootstrap(config),
                        VoterDirectory.endpoints(config.nodeId()),
                        VoterDirectory.versions(),
                        quorum(config, Map.of())));
        KafkaRaftClient<byte[]> client = replica.client();
        try {
            replica.initialize(new VoteFile(folder.directory()), metrics);
        } catch (RuntimeException e) {
            closeQuietly("log", log::close);
            closeQuietly("timer", expiration::close);
            closeQuietly("scheduler", scheduler::shutdown);
            throw e;
        }
        client.register(listener);
        driver = new Driver(client, faults, context);
    }

    static GuardedRaftLog openLog(RaftConfig config, Path directory, Time time, Scheduler scheduler) {
        try {
            FlushedIndexFile mark = FlushedIndexFile.open(directory.resolveSibling(FlushedIndexFile.NAME));
            RaftLogCheck.Report report = RaftLogCheck.check(directory, mark.read());
            if (!report.damage().isEmpty()) {
                LOGGER.log(System.Logger.Level.WARNING, "truncating torn metadata log tail: {0}", report.damage());
            }
            // they have no checksums, and the engine writes them again when it reads the log
            for (String derived : List.of("leader-epoch-checkpoint", "partition.metadata")) {
                Files.deleteIfExists(directory.resolve(derived));
            }
            RaftLog files = openFiles(config, directory, time, scheduler);
            return GuardedRaftLog.wrap(
                    files, mark, new RaftDamage(files, id -> FileRawSnapshotWriter.create(directory, id), time));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the metadata log: " + e.getMessage(), e);
        }
    }

    /** Opens the engine's log without checking it first. */
    static RaftLog openFiles(RaftConfig config, Path directory, Time time, Scheduler scheduler) throws IOException {
        MetadataLogConfig values = new MetadataLogConfig(new AbstractConfig(CONFIG, values(config), false));
        return KafkaRaftLog.createLog(LOG, LOG_ID, directory.toFile(), time, scheduler, values, config.nodeId());
    }

    void start() {
        driver.start();
    }

    /**
     * Stops the engine's thread. A leader waits up to 5 s for another leader to be elected, unless there is no possible
     * successor.
     */
    void leave(SuccessorCheck successors) {
        driver.initiateShutdown();
        try {
            driver.join(SUCCESSOR_CHECK_MS);
            while (driver.isAlive()) {
                if (!successors.hasSuccessor()) {
                    var _ = replica.client().shutdown(0);
                }
                driver.join(SUCCESSOR_CHECK_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    GuardedRaftLog log() {
        return log;
    }

    RaftReplica replica() {
        return replica;
    }

    static Path logDirectory(MetadataDirectory folder) {
        return folder.directory().resolve(LOG.topic() + "-" + LOG.partition());
    }

    /** Writes the first snapshot, which contains the voters; a folder without it was never started. */
    private static void writeBootstrap(RaftConfig config, MetadataDirectory folder) {
        Path directory = logDirectory(folder);
        if (Files.exists(directory)) {
            return;
        }
        try {
            if (!folder.mayVote(config)) {
                // an observer gets the voters from the leader
                Files.createDirectory(directory);
                return;
            }
            Path temporary = folder.directory().resolve("bootstrap.tmp");
            if (Files.exists(temporary)) {
                try (var files = Files.list(temporary)) {
                    for (Path file : files.toList()) {
                        Files.delete(file);
                    }
                }
            }
            Files.createDirectories(temporary);
            VoterDirectory.write(
                    VoterDirectory.voters(config.voters(), folder.clusterId(), folder.nodeId(), folder.directoryId()),
                    FileRawSnapshotWriter.create(temporary, Snapshots.BOOTSTRAP_SNAPSHOT_ID));
            ChecksummedProperties.flushDirectory(temporary);
            Files.move(temporary, directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot format the metadata folder: " + e.getMessage(), e);
        }
    }

    /**
     * Flushes the folder's entries on every start, because the previous one may have stopped just after the move:
     * acknowledged records must not disappear with their folder.
     */
    private static void flushDirectoryEntries(MetadataDirectory folder) {
        try {
            ChecksummedProperties.flushDirectory(folder.directory());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot flush the metadata folder: " + e.getMessage(), e);
        }
    }

    /** The engine's settings; {@code others} override the defaults. */
    static QuorumConfig quorum(RaftConfig config, Map<String, Object> others) {
        Map<String, Object> values = values(config);
        values.putAll(others);
        return new QuorumConfig(new AbstractConfig(CONFIG, values, false));
    }

    private static Map<String, Object> values(RaftConfig config) {
        Map<String, Object> values = new HashMap<>();
        values.put("controller.quorum.election.timeout.ms", config.electionMs());
        values.put("controller.quorum.fetch.timeout.ms", config.fetchMs());
        // when a term ends, the second candidate gives the first one half this time
        values.put("controller.quorum.election.backoff.max.ms", config.electionMs());
        values.put("controller.quorum.append.linger.ms", 0);
        values.put("metadata.log.segment.bytes", config.segmentBytes());
        values.put("metadata.max.retention.bytes", RETENTION_BYTES);
        return values;
    }

    static Uuid uuid(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Stops this run; committed records are already on disk. Never throws. */
    @Override
    public void close() {
        if (driver.isAlive()) {
            closeQuietly("driver", driver::shutdown);
        }
        closeQuietly("client", replica.client()::close);
        closeQuietly("log", log::close);
        closeQuietly("timer", expiration::close);
        closeQuietly("scheduler", scheduler::shutdown);
        closeQuietly("metrics", metrics::close);
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void closeQuietly(String what, Step step) {
        try {
            step.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOGGER.log(System.Logger.Level.WARNING, what + " did not close", e);
        }
    }

    /**
     * Polls the engine. While no leader is known, the engine asks observers to poll again immediately, which would keep
     * a core busy.
     */
    private final class Driver extends KafkaRaftClientDriver<byte[]> {
        private static final long PAUSE_NANOS = 5_000_000;
        private volatile boolean failed;

        Driver(KafkaRaftClient<byte[]> client, FaultHandler faults, LogContext context) {
            super(client, "jofka-metadata-", faults, context);
        }

        @Override
        public void doWork() {
            try {
                super.doWork();
            } catch (RuntimeException e) {
                failed = true;
                throw e;
            }
            if (client().leaderAndEpoch().leaderId().isEmpty() && !replica.isActiveVoter()) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }

        /**
         * Returns false after a fault, so that the thread does not log it again: the fault handler has already handled
         * it, and most faults come from {@link GuardedRaftLog} and are harmless.
         */
        @Override
        public boolean isRunning() {
            return !failed && super.isRunning();
        }
    }
}
