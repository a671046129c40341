package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.AppendResponse;
import io.jofka.node.partition.CommittedReplicas;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.LeaderEffect;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.LeaderRules;
import io.jofka.node.partition.LeaderStart;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** A partition with a real leader machine and one follower. A new leader rebuilds its state from what both had, or from more. */
final class SimCopy {
    private static final UUID INCARNATION = new UUID(1, 1);
    private static final int MAX_PRODUCERS = 100;

    /** @param isCopied whether it came from the source, whatever its epoch says */
    record Stored(ByteBuffer bytes, boolean isCopied) {
        BatchHeader header() {
            return BatchHeader.read(bytes, 0);
        }

        Optional<ControlRecord> marker() {
            return header().isControl() ? ControlRecord.read(bytes, 0) : Optional.empty();
        }
    }

    private final Random random;
    private final Set<LinkSim.PlantedFault> faults;
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private final Map<String, AppendResponse> responses = new HashMap<>();
    private ByteBuffer proposed = ByteBuffer.allocate(0);
    private long transactions;
    final List<Stored> log = new ArrayList<>();
    LeaderMachine<String> leader;
    int epoch = CopyEpochs.asCopy(0);

    SimCopy(Random random, Set<LinkSim.PlantedFault> faults) {
        this.random = random;
        this.faults = faults;
        this.leader = open(0, 0);
    }

    long end() {
        return log.isEmpty() ? 0 : log.getLast().header().nextOffset();
    }

    /** The last batch, unless it is deleted. */
    Optional<SourceBatch> last() {
        return leader.logStartOffset() == end()
                ? Optional.empty()
                : Optional.of(SourceBatch.read(log.getLast().bytes(), 0));
    }

    void replicate() {
        step(new LeaderEvent.FollowerFetched<>(2, INCARNATION, epoch, end(), 0));
    }

    void moveStart(long offset) {
        step(new LeaderEvent.StartMoved<>(offset));
    }

    /** The follower takes over, and lacks any part of the uncommitted batches. */
    void failOver() {
        while (!log.isEmpty()
                && log.getLast().header().baseOffset() >= leader.highWatermark()
                && random.nextBoolean()) {
            log.removeLast();
        }
        epoch = CopyEpochs.next(epoch);
        leader = open(leader.logStartOffset(), leader.highWatermark());
    }

    void promote() {
        epoch = CopyEpochs.asWritable(epoch);
        leader = open(leader.logStartOffset(), leader.highWatermark());
    }

    private LeaderMachine<String> open(long start, long highWatermark) {
        List<EndedTransaction> ended = new ArrayList<>();
        ProducerState producers = replay(ended);
        if (!CopyEpochs.isCopy(epoch)) {
            producers
                    .copiedTransactions()
                    .forEach(open -> log.add(new Stored(
                            ProducerEntry.abortMarkerOfCopy(open.producerId(), end(), epoch, 0)
                                    .slice(),
                            false)));
            producers = replay(ended);
        }
        return new LeaderMachine<>(
                1,
                new LeaderStart(epoch, start, end(), end(), highWatermark, Set.of(), ended),
                new LeaderRules(false, 1, false),
                producers,
                new CommittedReplicas(0, Set.of(1, 2), Set.of(1, 2)));
    }

    /** As every replica does it, with a snapshot at any offset. */
    private ProducerState replay(List<EndedTransaction> ended) {
        ended.clear();
        aborted.clear();
        ProducerState producers = new ProducerState(MAX_PRODUCERS);
        int snapshotAt = random.nextInt(log.size() + 1);
        for (int i = 0; i < log.size(); i++) {
            ByteBuffer bytes = ByteBuffer.allocate(BatchFields.HEADER_SIZE)
                    .put(0, log.get(i).bytes(), 0, BatchFields.HEADER_SIZE);
            if (faults.contains(LinkSim.PlantedFault.REMEMBERED_PRODUCERS)) {
                BatchFields.setLeaderEpoch(bytes, 0, 0);
            }
            BatchHeader header = BatchHeader.read(bytes, 0);
            producers.replay(header, log.get(i).marker(), 0).ifPresent(ended::add);
            if (i == snapshotAt) {
                long offset = header.nextOffset();
                producers = ProducerSnapshot.decode(ProducerSnapshot.encode(producers, offset), offset, MAX_PRODUCERS)
                        .orElseThrow();
            }
        }
        ended.stream()
                .filter(EndedTransaction::aborted)
                .forEach(one ->
                        aborted.add(new AbortedTransaction(one.producerId(), one.firstOffset(), one.lastOffset(), 0)));
        return producers;
    }

    AppendResponse copy(CopyStep.Append step) {
        Map<Long, ControlRecord> markers = new HashMap<>();
        int position = step.batches().position();
        for (BatchHeader header : step.headers()) {
            if (header.isControl()) {
                markers.put(
                        header.baseOffset(),
                        ControlRecord.read(step.batches(), position).orElseThrow());
            }
            position += header.sizeBytes();
        }
        return write(step.batches(), new LeaderEvent.Copied<>("", step.headers(), markers, 0))
                .orElseThrow();
    }

    /** Empty while the batch waits for the follower. */
    Optional<AppendResponse> produce(SimBatch batch) {
        ByteBuffer bytes = batch.bytes((short) 0, 0, -1);
        BatchHeader header = BatchHeader.read(bytes, bytes.position());
        return write(
                bytes,
                batch.marker().isPresent()
                        ? new LeaderEvent.MarkerProposed<>(
                                "", header, new ControlRecord(batch.marker().get(), 0), -1, -1, Long.MAX_VALUE, 0)
                        : new LeaderEvent.Proposed<>("", List.of(header), LeaderEvent.Ack.ALL, Long.MAX_VALUE, 0));
    }

    /** The response to the last write, which may have come after it. */
    Optional<AppendResponse> response() {
        return Optional.ofNullable(responses.get(""));
    }

    private Optional<AppendResponse> write(ByteBuffer bytes, LeaderEvent<String> event) {
        responses.clear();
        proposed = bytes.duplicate();
        step(event);
        if (leader.isPlanning()) {
            step(new LeaderEvent.Written<>());
        }
        return response();
    }

    private void step(LeaderEvent<String> event) {
        List<LeaderEffect<String>> effects = new ArrayList<>();
        leader.step(event, effects);
        for (LeaderEffect<String> effect : effects) {
            switch (effect) {
                case LeaderEffect.Store<String> store -> store.batches().forEach(header -> store(header, event));
                case LeaderEffect.Response<String> response -> responses.put(response.ticket(), response.response());
                case LeaderEffect.Aborted<String> abort -> aborted.add(abort.transaction());
                case LeaderEffect.Admit<String> admit ->
                    step(new LeaderEvent.Admitted<>(admit.request(), ++transactions));
                default -> {}
            }
        }
    }

    private void store(BatchHeader header, LeaderEvent<String> cause) {
        byte[] batch = new byte[header.sizeBytes()];
        proposed.get(batch);
        ByteBuffer bytes = ByteBuffer.wrap(batch);
        boolean isCopied = cause instanceof LeaderEvent.Copied<String>;
        BatchFields.setBaseOffset(bytes, 0, header.baseOffset());
        if (!(isCopied && faults.contains(LinkSim.PlantedFault.COPIED_EPOCHS))) {
            BatchFields.setLeaderEpoch(bytes, 0, header.leaderEpoch());
        }
        log.add(new Stored(bytes, isCopied));
    }

    /** What a reader of committed records gets. */
    List<SimBatch.Entry> committed(long from) {
        List<SimBatch.Entry> entries = new ArrayList<>();
        for (Stored stored : log) {
            BatchHeader header = stored.header();
            boolean isAborted = header.isTransactional()
                    && aborted.stream()
                            .anyMatch(one -> one.producerId() == header.producerId()
                                    && one.firstOffset() <= header.baseOffset()
                                    && header.baseOffset() <= one.lastOffset());
            if (!header.isControl() && !isAborted && header.lastOffset() < leader.lastStableOffset()) {
                for (LogRecord record : BatchReader.of(stored.bytes(), 0, InflationLimits.defaults())) {
                    ByteBuffer key = Objects.requireNonNull(record.key());
                    entries.add(new SimBatch.Entry(
                            record.offset(), key.getInt(key.position()), record.timestampMs(), record.value() == null));
                }
            }
        }
        entries.removeIf(entry -> entry.offset() < Math.max(from, leader.logStartOffset()));
        return entries;
    }
}
