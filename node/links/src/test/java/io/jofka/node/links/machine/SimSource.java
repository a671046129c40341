package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.ControlRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A model of a Kafka partition without topic ids. It elects uncleanly, compacts, trims and is created again. */
final class SimSource {
    static final int PRODUCERS = 3;
    static final long DELETE_RETENTION_MS = 400;
    private static final int KEYS = 4;

    /** Above that of the copy's cluster. */
    private static final int COORDINATOR_EPOCH = 5;

    /** The bytes of a response; none if the offset is out of range. */
    record Response(Optional<ByteBuffer> batches, long highWatermark, long start) {}

    private final Random random;
    private final List<SimBatch> log = new ArrayList<>();
    private final int[] sequences = new int[PRODUCERS];

    /** When compaction first saw a batch, by its id. */
    private final Map<Long, Long> cleanedMs = new HashMap<>();

    /** The values of aborted transactions, with the offset of their marker. */
    private final Map<Long, Long> aborted = new HashMap<>();

    /** A transaction whose marker is lost may end a second time, with the other outcome. */
    private final Set<Long> everCommitted = new HashSet<>();

    /** The base offset and the CRC of every batch that was served from below the high watermark. */
    final Set<List<Long>> served = new HashSet<>();

    int epoch;
    long start;
    long highWatermark;
    boolean hasLostRecords;
    private long end;
    private long cleanedTo;
    private long lowHighWatermark = -1;
    private long lastValue;

    SimSource(Random random) {
        this.random = random;
    }

    void produce() {
        int producer = random.nextInt(-1, PRODUCERS);
        boolean isOpen = openTransactions().containsKey((long) producer);
        if (isOpen && random.nextBoolean()) {
            endTransaction(producer);
            return;
        }
        List<SimBatch.Entry> entries = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            entries.add(new SimBatch.Entry(
                    end + entries.size(), random.nextInt(KEYS), ++lastValue, random.nextInt(4) == 0));
        }
        int sequence = producer < 0 ? -1 : sequences[producer];
        if (producer >= 0) {
            sequences[producer] += entries.size();
        }
        boolean transactional = isOpen || (producer >= 0 && random.nextBoolean());
        append(new SimBatch(
                end,
                end + entries.size() - 1,
                lastValue,
                producer,
                sequence,
                transactional,
                Optional.empty(),
                entries));
    }

    private void endTransaction(long producer) {
        boolean commits = random.nextBoolean();
        long first = openTransactions().getOrDefault(producer, end);
        List<Long> values = log.stream()
                .filter(batch -> batch.producer() == producer && batch.base() >= first)
                .flatMap(batch -> batch.entries().stream())
                .map(SimBatch.Entry::value)
                .toList();
        if (commits) {
            everCommitted.addAll(values);
        } else {
            values.forEach(value -> aborted.put(value, end));
        }
        ControlRecord.Outcome outcome = commits ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT;
        append(new SimBatch(end, end, ++lastValue, producer, -1, true, Optional.of(outcome), List.of()));
    }

    private void append(SimBatch batch) {
        log.add(batch);
        end = batch.next();
    }

    /** The first offsets by producer. */
    private Map<Long, Long> openTransactions() {
        Map<Long, Long> open = new TreeMap<>();
        for (SimBatch batch : log) {
            if (batch.marker().isPresent()) {
                open.remove(batch.producer());
            } else if (batch.transactional()) {
                open.putIfAbsent(batch.producer(), batch.base());
            }
        }
        return open;
    }

    void replicate() {
        highWatermark = end;
        lowHighWatermark = -1;
    }

    /** Ends all transactions, as stopped clients do. */
    void settle() {
        openTransactions().keySet().forEach(this::endTransaction);
        replicate();
    }

    /** The new leader reports a high watermark that is too low, until its followers have fetched. */
    void elect() {
        truncate(highWatermark);
        lowHighWatermark = boundaryFrom(Math.max(start, cleanedTo));
    }

    void electUncleanly() {
        long offset = boundaryFrom(start);
        hasLostRecords |= offset < highWatermark;
        truncate(offset);
    }

    void createAgain() {
        hasLostRecords = true;
        start = 0;
        truncate(0);
    }

    private long boundaryFrom(long offset) {
        List<Long> boundaries = log.stream()
                .map(SimBatch::base)
                .filter(base -> base >= offset && base <= highWatermark)
                .toList();
        return boundaries.isEmpty() ? highWatermark : boundaries.get(random.nextInt(boundaries.size()));
    }

    private void truncate(long offset) {
        log.removeIf(batch -> batch.base() >= offset);
        aborted.values().removeIf(marker -> marker >= offset);
        end = offset;
        highWatermark = offset;
        lowHighWatermark = -1;
        epoch++;
    }

    /** The start may lie inside a batch. */
    void trim() {
        start = random.nextLong(start, reportedHighWatermark() + 1);
    }

    private long reportedHighWatermark() {
        return lowHighWatermark < 0 ? highWatermark : lowHighWatermark;
    }

    /** Tombstones and markers stay for the retention after the first pass over them. The last batch always stays. */
    void compact(long nowMs) {
        long stable = reportedHighWatermark();
        for (long undecided = stable; ; stable = undecided) {
            undecided = firstUndecidedBefore(stable);
            if (undecided == stable) {
                break;
            }
        }
        long bound = Math.min(stable, log.isEmpty() ? 0 : log.getLast().base());
        cleanedTo = Math.max(cleanedTo, bound);
        Map<Integer, Long> latest = new HashMap<>();
        committed(0).stream()
                .filter(entry -> entry.offset() < bound)
                .forEach(entry -> latest.put(entry.key(), entry.value()));
        Set<Long> hasRecords = new HashSet<>();
        List<SimBatch> kept = new ArrayList<>();
        for (SimBatch batch : log) {
            if (batch.base() >= bound) {
                kept.add(batch);
                continue;
            }
            boolean isExpired = nowMs - cleanedMs.computeIfAbsent(batch.id(), _ -> nowMs) > DELETE_RETENTION_MS;
            SimBatch thinner = batch.with(batch.entries().stream()
                    .filter(entry -> Objects.equals(latest.get(entry.key()), entry.value()))
                    .filter(entry -> !(entry.isTombstone() && isExpired))
                    .toList());
            if (batch.marker().isPresent() && hasRecords.remove(batch.producer())) {
                cleanedMs.remove(batch.id());
                kept.add(batch);
            } else if (batch.marker().isPresent()
                    ? !isExpired
                    : !thinner.entries().isEmpty()) {
                kept.add(thinner);
                if (batch.transactional() && batch.marker().isEmpty()) {
                    hasRecords.add(batch.producer());
                }
            }
        }
        log.clear();
        log.addAll(kept);
    }

    /** The first offset of a transaction that has no marker before this offset, or the offset itself. */
    private long firstUndecidedBefore(long offset) {
        Map<Long, Long> open = new HashMap<>();
        for (SimBatch batch : log.stream().filter(one -> one.base() < offset).toList()) {
            if (batch.marker().isPresent()) {
                open.remove(batch.producer());
            } else if (batch.transactional()) {
                open.putIfAbsent(batch.producer(), batch.base());
            }
        }
        return open.values().stream().reduce(offset, Math::min);
    }

    boolean isAborted(long value) {
        return aborted.containsKey(value) && !everCommitted.contains(value);
    }

    /** What a reader of committed records gets once all transactions have ended. */
    List<SimBatch.Entry> committed(long from) {
        return log.stream()
                .flatMap(batch -> batch.entries().stream())
                .filter(entry -> entry.offset() >= from && !aborted.containsKey(entry.value()))
                .toList();
    }

    /** A response may lack room for any batch, and may end inside one. */
    Response fetch(long offset) {
        long reported = reportedHighWatermark();
        if (offset < start || offset > end) {
            return new Response(Optional.empty(), -1, -1);
        }
        List<ByteBuffer> batches = log.stream()
                .filter(batch -> batch.last() >= offset && batch.last() < reported)
                .limit(random.nextInt(5))
                .map(batch -> batch.bytes(SimBatch.epochOf(batch.producer()), COORDINATOR_EPOCH, epoch))
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer batch : batches) {
            served.add(identity(SourceBatch.read(batch, batch.position())));
            bytes.put(batch);
        }
        int cut = batches.size() > 1 && random.nextBoolean() ? random.nextInt(1, BatchFields.HEADER_SIZE) : 0;
        return new Response(Optional.of(bytes.flip().limit(bytes.limit() - cut)), reported, start);
    }

    static List<Long> identity(SourceBatch batch) {
        return List.of(batch.header().baseOffset(), (long) batch.crc());
    }
}
