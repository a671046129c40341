package io.jofka.node.storage.log;

import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** What a log remembers in order to find, report and repair damage. Thread-safe. */
final class IntegrityState {
    private static final System.Logger LOG = System.getLogger(IntegrityState.class.getName());

    /**
     * The part that the checkpoint stores.
     *
     * @param highWatermark at most the flushed offset
     * @param abortedEntries the number of durable entries in the index of aborted transactions; -1 if unknown
     * @param scrubOffset where the scrubber continues; -1 between two passes
     * @param scrubbedMs when the last pass ended, or the log was created
     * @param endConfirmed see {@code LogIntegrity.isEndConfirmed}; kept only while the process runs
     */
    record Stored(long highWatermark, int abortedEntries, long scrubOffset, long scrubbedMs, boolean endConfirmed) {
        static final int BYTES = 28;
        /** For the checkpoints of earlier versions. */
        static final Stored UNKNOWN = new Stored(0, -1, -1, 0, false);

        void write(ByteBuffer out) {
            out.putLong(highWatermark)
                    .putInt(abortedEntries)
                    .putLong(scrubOffset)
                    .putLong(scrubbedMs);
        }

        static Stored read(ByteBuffer in) {
            return new Stored(in.getLong(), in.getInt(), in.getLong(), in.getLong(), false);
        }
    }

    private final LogInternals log;
    private final AtomicLong highWatermark = new AtomicLong();
    /** The first offset that was appended since the files were last looked for. */
    private final AtomicLong writtenFrom = new AtomicLong(Long.MAX_VALUE);

    private volatile long purgeBelow = Long.MAX_VALUE;
    private volatile long scrubOffset = -1;
    /** Where the pass ends; a log may grow faster than the scrubber reads. */
    private volatile long scrubEnd;

    private volatile long scrubbedMs;
    private volatile boolean endConfirmed;

    /** Whether damage was ever found. If not, the segments need not be searched for it. */
    private volatile boolean everDamaged;

    IntegrityState(LogInternals log) {
        this.log = log;
        this.scrubbedMs = log.context.clock().wallMs();
    }

    /** @param validTo the offset up to which the log is as it was at the checkpoint */
    void restore(Stored stored, long validTo) {
        highWatermark.set(Math.min(stored.highWatermark(), validTo));
        scrubOffset = stored.scrubOffset();
        scrubEnd = validTo;
        scrubbedMs = stored.scrubbedMs();
        log.aborted.setExpectedEntries(stored.abortedEntries());
    }

    Stored stored() {
        return new Stored(
                Math.min(highWatermark(), log.journal.durablePoint().offset()),
                log.aborted.durableEntries(),
                storedScrubOffset(),
                scrubbedMs,
                endConfirmed);
    }

    /** A log forgets its damage when it is closed, as at each change of its leader. The scrubber then has to find it again. */
    private long storedScrubOffset() {
        List<Segment> damaged = damagedSegments();
        if (damaged.isEmpty()) {
            return scrubOffset;
        }
        Segment first = damaged.getFirst();
        List<DamagedRange> ranges = ranges(first);
        long offset = ranges.isEmpty() ? first.baseOffset() : ranges.getFirst().fromOffset();
        return scrubOffset < 0 ? offset : Math.min(scrubOffset, offset);
    }

    long highWatermark() {
        return highWatermark.get();
    }

    void advanceHighWatermark(long offset) {
        if (offset > highWatermark.get()) {
            highWatermark.accumulateAndGet(Math.min(offset, log.endOffset()), Math::max);
            log.markChanged();
        }
    }

    void appended(long offset) {
        if (offset < writtenFrom.get()) {
            writtenFrom.set(offset);
        }
    }

    boolean isWritten() {
        return writtenFrom.get() < Long.MAX_VALUE;
    }

    long takeWrittenFrom() {
        return writtenFrom.getAndSet(Long.MAX_VALUE);
    }

    void truncated(long endOffset) {
        highWatermark.accumulateAndGet(endOffset, Math::min);
    }

    boolean isEndConfirmed() {
        return endConfirmed;
    }

    void confirmEnd() {
        endConfirmed = true;
    }

    long purgeBelow() {
        return purgeBelow;
    }

    void purgeBelow(long offset) {
        purgeBelow = offset;
    }

    long scrubOffset() {
        return scrubOffset;
    }

    long scrubbedMs() {
        return scrubbedMs;
    }

    long scrubEnd() {
        return scrubEnd;
    }

    void startScrub() {
        scrubEnd = log.endOffset();
        scrubFrom(0);
    }

    void scrubFrom(long offset) {
        scrubOffset = offset;
        log.markChanged();
    }

    void finishScrub() {
        scrubbedMs = log.context.clock().wallMs();
        scrubFrom(-1);
    }

    /** Records and reports damage, unless the file has changed because the segment is no longer in use. */
    void recordDamage(Segment segment, SegmentDamage.Bytes bytes) {
        if (segment.isRetired()) {
            throw new RetiredSegment();
        }
        if (log.isClosed()) {
            throw failure(segment, bytes);
        }
        if (segment.damage.add(bytes)) {
            everDamaged = true;
            log.context.metrics().damageFound.increment();
            report("log.damaged", "A log is damaged at", range(segment, bytes));
        }
    }

    void markUnlinked(Segment segment) {
        segment.damage.markUnlinked();
        everDamaged = true;
    }

    /** @param messagePrefix the start of the message; the offsets are appended to it */
    void report(String type, String messagePrefix, DamagedRange range) {
        String text = messagePrefix + " " + range.offsets();
        LOG.log(System.Logger.Level.WARNING, text + ": " + log.paths.file(range.file()) + ", " + range.cause());
        log.context
                .events()
                .publish(
                        type,
                        text,
                        Map.of(
                                "partition", log.paths.partition().toString(),
                                "damagedAt", range.fromOffset(),
                                "endOffset", range.toOffset(),
                                "file", range.file(),
                                "detail", range.cause()));
    }

    DamagedRecords failure(Segment segment, SegmentDamage.Bytes bytes) {
        return new DamagedRecords(log.paths.partition(), range(segment, bytes));
    }

    DamagedRange range(Segment segment, SegmentDamage.Bytes bytes) {
        return new DamagedRange(
                bytes.fromOffset(),
                bytes.toOffset(),
                LogPaths.name(segment.baseOffset(), LogPaths.LOG),
                bytes.cause(),
                segment.damage.isLost());
    }

    /** The damage in a segment that readers can meet. */
    List<DamagedRange> ranges(Segment segment) {
        return segment.damage.ranges().stream()
                .filter(bytes -> bytes.toOffset() > log.startOffset())
                .map(bytes -> range(segment, bytes))
                .toList();
    }

    /** The segments that have to be written again. */
    List<Segment> damagedSegments() {
        return everDamaged
                ? Stream.of(log.segments())
                        .filter(segment ->
                                segment.damage.isUnlinked() || !ranges(segment).isEmpty())
                        .toList()
                : List.of();
    }

    boolean isDamaged() {
        return !damagedSegments().isEmpty();
    }
}
