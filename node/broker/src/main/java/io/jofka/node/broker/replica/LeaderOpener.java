package io.jofka.node.broker.replica;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.partition.CommittedReplicas;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.LeaderStart;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates a leader from a log on disk: rebuilds its state from snapshot and log. Thread-safe. */
record LeaderOpener(int self, LeaderReplica.Context context, Repair repair, Preparation preparation) {
    /** Upper bound on the ended transactions between the high watermark and the end of a log. */
    private static final int MAX_ENDED = 10_000;

    /** Repairs a log that is being opened. */
    @FunctionalInterface
    interface Repair {
        /** Returns whether the log is free of known damage afterwards. May block. */
        boolean run(TopicPartition partition, Log log);
    }

    /** May append to a log before its leader serves it. */
    @FunctionalInterface
    interface Preparation {
        void run(TopicPartition partition, Log log, int leaderEpoch, ProducerState producers);
    }

    LeaderOpener(int self, LeaderReplica.Context context, Repair repair) {
        this(self, context, repair, (_, _, _, _) -> {});
    }

    long nowNanos() {
        return context.clock().nanos();
    }

    BrokerConfig config() {
        return context.config();
    }

    /**
     * @param log just opened; owned by the new leader from now on, or by the caller if this throws
     * @param previous the role of this node before; a leader that is reopened in its epoch must remember its proposals
     * @throws StorageFailure if the log is damaged before its last flushed offset or ends before the known high
     *     watermark: it is not truncated and cannot lead
     */
    LeaderReplica open(
            TopicPartition partition,
            Log log,
            PartitionImage image,
            PartitionSettings settings,
            PreviousRole previous) {
        long highWatermark = Math.min(
                requireCommitted(partition, log, previous, settings.remoteEnd()),
                Math.max(previous.maxHighWatermark(image), settings.remoteEnd()));
        boolean restarts = !settings.continuesRemote(log);
        if (restarts) {
            // the stored producers may be those of other records
            log.writeBaseSnapshot(BaseSnapshots.unknown(settings.remoteEnd()));
            BaseSnapshots.restart(log, settings.remoteEnd());
        }
        State state = preparedState(partition, log, image.leaderEpoch());
        long end = log.logEndOffset();
        List<EndedTransaction> ended = restarts
                ? List.of()
                : Stream.concat(state.ended().stream(), previous.ended().stream())
                        .toList();
        boolean hasMarkers = settings.rules().forcedMarkers() && !ended.isEmpty();
        if ((settings.rules().forced() || hasMarkers) && log.flushedOffset() < end) {
            // records acknowledged before a kill must be readable from the first moment on
            log.flush();
        }
        log.assignEpoch(image.leaderEpoch());
        boolean mayLackEnd = image.leaderEpoch() > 0 && !log.integrity().isEndConfirmed();
        LeaderMachine<LeaderCommand> machine = new LeaderMachine<>(
                self,
                new LeaderStart(
                        image.leaderEpoch(),
                        settings.logStart(log.logStartOffset()),
                        end,
                        log.flushedOffset(),
                        Math.clamp(highWatermark, log.logStartOffset(), end),
                        awaitedReplicas(image, previous, mayLackEnd),
                        ended),
                settings.rules(),
                state.producers(),
                committed(image));
        LeaderReplica leader = new LeaderReplica(partition, log, machine, state.snapshotOffset(), settings, context);
        if (mayLackEnd) {
            leader.inherited().compareEndWith(image);
        }
        leader.tier().applyRemotePointer(settings, machine);
        settings.remote()
                .filter(remote -> remote.hasRecords() && (state.partial() || BaseSnapshots.isMissing(log, remote)))
                .ifPresent(leader.tier()::loadProducers);
        return leader;
    }

    private State preparedState(TopicPartition partition, Log log, int leaderEpoch) {
        State state = repairedState(partition, log);
        long end = log.logEndOffset();
        preparation.run(partition, log, leaderEpoch, state.producers());
        return log.logEndOffset() == end ? state : state(log);
    }

    /** Returns the offset below which records are known to be committed; throws if some of them are missing. */
    private long requireCommitted(TopicPartition partition, Log log, PreviousRole previous, long remoteEnd) {
        Log.RecoveryReport report = log.recovery();
        if (report.damagedAt() >= 0 && !repair.run(partition, log)) {
            throw new StorageFailure(
                    StorageFailure.Scope.PARTITION,
                    "damaged at offset " + report.damagedAt()
                            + ", before the last flushed offset; the log was not truncated (" + report.detail() + ")");
        }
        long end = log.logEndOffset();
        long knownHighWatermark =
                Math.max(previous.highWatermark(), log.integrity().highWatermark());
        if (Math.max(end, remoteEnd) < knownHighWatermark) {
            throw new StorageFailure(
                    StorageFailure.Scope.PARTITION,
                    "the log ends at offset " + end + ", but records up to " + knownHighWatermark + " were committed");
        }
        return Math.max(knownHighWatermark, remoteEnd);
    }

    /** The replicas that the high watermark waits for until the in-sync replicas change or are reviewed. */
    private static Set<Integer> awaitedReplicas(PartitionImage image, PreviousRole previous, boolean mayLackEnd) {
        return mayLackEnd && image.isr().size() == 1 && image.replicas().size() > 1
                ? Set.copyOf(image.replicas())
                : previous.undecidedIsr().in(image.leaderEpoch(), image.partitionEpoch());
    }

    /**
     * Producer state of a log.
     *
     * @param snapshotOffset -1 if no stored snapshot was usable
     * @param ended the newest transactions that ended after the snapshot: their markers may not be replicated
     * @param partial whether the producers of the records before the local log are missing
     */
    record State(ProducerState producers, long snapshotOffset, List<EndedTransaction> ended, boolean partial) {}

    /** The {@link #state} of a log that was just opened; damaged batches that it depends on are repaired first. */
    State repairedState(TopicPartition partition, Log log) {
        long repairedTo = -1;
        while (true) {
            try {
                log.integrity().restoreAborted();
                return state(log);
            } catch (DamagedRecords damaged) {
                if (damaged.range().toOffset() == repairedTo) {
                    throw damaged;
                }
                repairedTo = damaged.range().toOffset();
                var _ = repair.run(partition, log);
            }
        }
    }

    /** Rebuilds the producer state of a log from its newest usable snapshot and the batches after it. */
    State state(Log log) {
        return state(log, log.latestSnapshot());
    }

    private State state(Log log, Optional<StateSnapshot> snapshot) {
        long end = log.logEndOffset();
        // replays all batches still in the files, even below the log start; a snapshot older than the first segment is
        // not used: batches are missing after it, and a correct next sequence would look like a gap
        long first = log.segments().getFirst().baseOffset();
        Optional<StateSnapshot> stored = snapshot.filter(s -> s.offset() <= end && s.offset() >= Math.min(first, end));
        Optional<ProducerState> decoded = stored.flatMap(this::decode);
        long snapshotOffset = decoded.isPresent() ? stored.orElseThrow().offset() : -1;
        long start = log.logStartOffset();
        // the files of a tiered log may have gaps below its start, or a snapshot from before it was restarted there
        Optional<ProducerState> base = start == 0 || snapshotOffset > start
                ? Optional.empty()
                : log.baseSnapshot()
                        .filter(s -> s.offset() >= start)
                        .flatMap(s -> BaseSnapshots.isUnknown(s)
                                ? Optional.of(new ProducerState(config().maxProducers()))
                                : decode(s))
                        .map(s -> s.before(start));
        ProducerState producers = base.or(() -> decoded)
                .orElseGet(() -> new ProducerState(context.config().maxProducers()));
        long from = base.isPresent() ? start : Math.max(first, snapshotOffset);
        boolean partial = first > 0 && base.isEmpty() && decoded.isEmpty();
        if (partial) {
            producers.markIncomplete();
        }
        Deque<EndedTransaction> ended = new ArrayDeque<>();
        Log.BatchVisitor replaying = replayVisitor(log, producers, from, one -> {
            if (ended.size() == MAX_ENDED) {
                ended.remove();
            }
            ended.add(one);
        });
        long[] next = {from};
        boolean[] isOutdated = {false};
        if (from < end) {
            log.scan(from, header -> {
                isOutdated[0] = base.isEmpty()
                        && decoded.isPresent()
                        && producers.firstOpenTransaction() < from
                        && mayHideMarker(header, next[0]);
                next[0] = header.nextOffset();
                return !isOutdated[0] && replaying.visit(header);
            });
        }
        return isOutdated[0]
                ? state(log, Optional.empty())
                : new State(producers, snapshotOffset, List.copyOf(ended), partial);
    }

    /**
     * Whether compaction may have removed a marker before or from this batch. A transaction that a snapshot has as open would then
     * never end. Its records are gone too, so a replay of the whole log is right.
     */
    private static boolean mayHideMarker(BatchHeader header, long expectedOffset) {
        return header.baseOffset() > expectedOffset || (header.isControl() && header.recordCount() == 0);
    }

    private Optional<ProducerState> decode(StateSnapshot snapshot) {
        return ProducerSnapshot.decode(
                snapshot.bytes(), snapshot.offset(), context.config().maxProducers());
    }

    /** Replays the batches that were just appended at this offset, and reports the transactions that end there. */
    void replay(
            Log log,
            ProducerState producers,
            long from,
            List<BatchHeader> appended,
            Consumer<EndedTransaction> reports) {
        Log.BatchVisitor replaying = replayVisitor(log, producers, from, reports);
        appended.forEach(replaying::visit);
    }

    private Log.BatchVisitor replayVisitor(
            Log log, ProducerState producers, long from, Consumer<EndedTransaction> reports) {
        long nowMs = context.clock().wallMs();
        long[] next = {from};
        return header -> {
            if (header.baseOffset() > next[0]) {
                producers.markIncomplete();
            }
            next[0] = header.nextOffset();
            if (header.lastOffset() >= from && header.hasProducerId()) {
                Optional<ControlRecord> marker = header.isControl() ? marker(log, header) : Optional.empty();
                producers.replay(header, marker, nowMs).ifPresent(ended -> {
                    reports.accept(ended);
                    if (ended.aborted()) {
                        index(log, ended, producers);
                    }
                });
            }
            return true;
        };
    }

    /** Restores entries of the index of aborted transactions: the newest may have been lost in a power failure. */
    private static void index(Log log, EndedTransaction ended, ProducerState producers) {
        boolean known = log.abortedIn(ended.lastOffset(), ended.lastOffset() + 1).stream()
                .anyMatch(a -> a.producerId() == ended.producerId() && a.lastOffset() == ended.lastOffset());
        if (!known) {
            log.addAborted(new AbortedTransaction(
                    ended.producerId(),
                    ended.firstOffset(),
                    ended.lastOffset(),
                    Math.min(producers.firstOpenTransaction(), ended.lastOffset() + 1)));
        }
    }

    private static Optional<ControlRecord> marker(Log log, BatchHeader header) {
        try (LogSlice slice = log.read(header.baseOffset(), header.sizeBytes(), header.nextOffset(), true)) {
            return ControlRecord.read(slice.toBuffer(), 0);
        } catch (BadBatch e) {
            throw new StorageFailure(
                    StorageFailure.Scope.PARTITION, "unreadable control batch at " + header.baseOffset(), e);
        }
    }

    static CommittedReplicas committed(PartitionImage image) {
        return new CommittedReplicas(
                image.partitionEpoch(),
                Set.copyOf(image.isr()),
                Set.copyOf(image.replicas()),
                Set.copyOf(image.adding()));
    }
}
