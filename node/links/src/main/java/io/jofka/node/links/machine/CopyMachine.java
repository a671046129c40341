package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.node.common.Invariant;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.ProducerEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the leader of a copy asks its source, and what it does with the response. Pure, and not thread-safe. It is built from
 * the log of the copy, so nothing else is stored.
 *
 * <p>Invariants:
 * <ol>
 *   <li>The copy only grows at its end. It is never truncated, because it must not repeat a loss of its source.
 *   <li>After an interruption, nothing is appended until the last batch has been compared with the source's.
 *   <li>It fetches new batches at its end, or beyond it if the source has deleted the offsets between.
 * </ol>
 *
 * <p>Offsets alone do not show that the source still has the same log:
 * <ol>
 *   <li>The copy has the offsets up to 99.
 *   <li>The source elects a leader that has only those up to 89. It gives the offsets 90 to 119 to other records.
 *   <li>A fetch at 100 would succeed, and join two histories. So the copy first fetches offset 99 again, finds another batch, and stops.
 * </ol>
 */
public final class CopyMachine {
    /** The {@link #request} for the start offset of the source. */
    public static final long FIND_START = -1;

    /** In place of the time at which a copy last had all records of the source. */
    public static final long NEVER = -1;

    private enum Phase {
        /** Fetches the last batch of the copy. */
        COMPARE,
        /** Fetches at the end of the copy, only to learn whether the source's log is shorter. A low high watermark does not prove that. */
        PROBE,
        COPY
    }

    /**
     * The state of the topic at the time of a response.
     *
     * @param compacted whether the source may remove records from the middle of its log
     * @param wasCompacted whether it may have done so before, with an earlier setting
     * @param completeUntilMs when the copy began empty, or last had all records of the source; or {@link #NEVER}
     */
    public record Topic(boolean compacted, boolean wasCompacted, long deleteRetentionMs, long completeUntilMs) {
        boolean mayHaveGaps() {
            return compacted || wasCompacted;
        }
    }

    private long end;
    private Optional<SourceBatch> last;

    /** Whether the last batch is this cluster's own, so that only an equal batch of the source proves a common history. */
    private boolean adopted;

    private Phase phase;

    /** Where to fetch while copying; beyond the end if the source has deleted the records between. */
    private long position;

    /** Those with an open transaction at the end, while the position is beyond it. */
    private List<Long> openProducers = List.of();

    private long outOfRangeAt = -1;
    private long sourceStart;
    private long sourceEnd;
    private long sourceEndMs;
    private long completeUntilMs = NEVER;
    private boolean compared;

    /** Whether the log is empty, but may have ended with records of its own. */
    private boolean hasUnknownPast;

    /** For a log that has no records, and that this cluster may have written itself. */
    public static CopyMachine adoptingEmpty(long end) {
        CopyMachine machine = new CopyMachine(end, Optional.empty());
        machine.hasUnknownPast = end > 0;
        return machine;
    }

    /** @param last the batch that ends the local log; empty if it has no records */
    public CopyMachine(long end, Optional<SourceBatch> last) {
        this.end = end;
        this.last = last;
        this.adopted =
                last.isPresent() && !CopyEpochs.isCopy(last.get().header().leaderEpoch());
        this.phase = last.isPresent() ? Phase.COMPARE : Phase.COPY;
        this.position = end;
    }

    /** The offset to fetch, or {@link #FIND_START}. Responses to any other request must be dropped. */
    public long request() {
        if (outOfRangeAt >= 0) {
            return FIND_START;
        }
        return switch (phase) {
            case COMPARE -> end - 1;
            case PROBE -> end;
            case COPY -> position;
        };
    }

    /** Whether the source has confirmed, since the last interruption, that its log continues the records of the copy. */
    public boolean isCompared() {
        return compared || (last.isEmpty() && !hasUnknownPast);
    }

    /** The offset before which the copy may delete its records. */
    public long start(long highWatermark) {
        return compared ? Math.min(sourceStart, highWatermark) : 0;
    }

    /** The connection, the source's leader or its epoch has changed, so its log may be another one. */
    public void interrupted() {
        phase = last.isPresent() ? Phase.COMPARE : Phase.COPY;
        position = end;
        outOfRangeAt = -1;
        compared = false;
    }

    public void outOfRange() {
        outOfRangeAt = request();
        compared = false;
    }

    /** @param open the producers that have an open transaction in the copy */
    public CopyStep startFound(long start, List<Long> open) {
        long asked = outOfRangeAt;
        outOfRangeAt = -1;
        if (start <= asked) {
            return diverged("the copy ends at offset " + end + ", but the source's log is shorter");
        } else if (adopted) {
            return diverged("the source has deleted offset " + (end - 1) + ", so the logs cannot be compared");
        }
        openProducers = open;
        phase = Phase.COPY;
        position = start;
        Invariant.check(position >= end, "a copy that ends at %s continues at %s", end, position);
        return CopyStep.NOTHING;
    }

    /**
     * @param bytes batches below the source's high watermark; the last one may be cut off
     * @param askedMs when the request was sent
     */
    public CopyStep fetched(ByteBuffer bytes, long highWatermark, long start, long askedMs, Topic topic) {
        if (start > request()) {
            // Jofka continues at its start without an error if the offsets between have never had records
            outOfRange();
            return CopyStep.NOTHING;
        } else if (phase == Phase.PROBE) {
            phase = Phase.COMPARE;
            return CopyStep.NOTHING;
        }
        if (hasUnknownPast && start < end) {
            return diverged(
                    "the source has records before offset " + end + ", where the empty log of this cluster ends");
        }
        FetchedBatches fetched = FetchedBatches.parse(bytes);
        List<SourceBatch> batches = fetched.valid();
        if (batches.isEmpty() && !fetched.obstacle().equals(CopyStep.NOTHING)) {
            return fetched.obstacle();
        }
        int skippedBytes = 0;
        if (phase == Phase.COMPARE) {
            if (batches.isEmpty()) {
                phase = highWatermark < end ? Phase.PROBE : Phase.COMPARE;
                return CopyStep.NOTHING;
            }
            SourceBatch first = batches.getFirst();
            boolean overlaps = first.header().baseOffset() < end;
            Optional<CopyStep> stop = compare(first, topic);
            if (stop.isPresent()) {
                return stop.get();
            }
            phase = Phase.COPY;
            skippedBytes = overlaps ? first.header().sizeBytes() : 0;
            batches = batches.subList(overlaps ? 1 : 0, batches.size());
        }
        CopyStep step = batches.isEmpty()
                ? fillExpired(highWatermark, askedMs)
                : copy(bytes.slice(bytes.position() + skippedBytes, sizeOf(batches)), batches, askedMs, topic);
        compared = !(step instanceof CopyStep.Stop);
        if (compared) {
            Invariant.check(phase == Phase.COPY, "a copy continues without a comparison");
            adopted = false;
            hasUnknownPast = false;
            sourceStart = start;
            sourceEnd = highWatermark;
            sourceEndMs = askedMs;
            if (last.isEmpty() || end == sourceEnd) {
                completeUntilMs = askedMs;
            }
        }
        return step;
    }

    /** Compaction may have removed the last batch of a copy at the source. The source may never have had the last batch of an adopted log. */
    private Optional<CopyStep> compare(SourceBatch first, Topic topic) {
        boolean overlaps = first.header().baseOffset() < end;
        if (overlaps ? !first.matches(last.orElseThrow()) : !topic.mayHaveGaps()) {
            return Optional.of(diverged(
                    "the records differ from those of the source at offset " + (end - 1) + ", and perhaps before"));
        }
        return !overlaps && adopted
                ? Optional.of(diverged(
                        "the source has compacted offset " + (end - 1) + " away, so the logs cannot be compared"))
                : Optional.empty();
    }

    /** If the source has deleted all its records, an empty batch gives the copy the same end. */
    private CopyStep fillExpired(long highWatermark, long nowMs) {
        if (position == end || highWatermark != position) {
            return CopyStep.NOTHING;
        } else if (openProducers.size() == position - end) {
            return append(ByteBuffer.allocate(0), List.of(), position, nowMs);
        }
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.skip(1);
        ByteBuffer empty = builder.build(position - 1, -1);
        return append(empty, List.of(SourceBatch.read(empty, empty.position())), position - 1, nowMs);
    }

    private CopyStep copy(ByteBuffer bytes, List<SourceBatch> batches, long askedMs, Topic topic) {
        long next = end;
        boolean lacksRecords = false;
        for (SourceBatch batch : batches) {
            if (batch.header().baseOffset() < next) {
                return diverged("the source's batch at offset " + batch.header().baseOffset()
                        + " does not continue the copy at " + next);
            }
            lacksRecords |= batch.header().baseOffset() > Math.max(next, position) || batch.lacksRecords();
            next = batch.header().nextOffset();
        }
        if (lacksRecords
                && topic.mayHaveGaps()
                && last.isPresent()
                && behindMs(askedMs, topic) >= topic.deleteRetentionMs()) {
            return new CopyStep.Stop(
                    LinkedTopicRow.State.STALE,
                    "the copy was behind for longer than delete.retention.ms, so compaction may have removed tombstones"
                            + " or the ends of transactions after offset " + end);
        }
        long first = batches.getFirst().header().baseOffset();
        return position == end || first == end
                ? new CopyStep.Append(bytes, batches, 0)
                : append(bytes, batches, first, askedMs);
    }

    /** An adopted log may have been behind ever since its last batch, for example while its cluster was down. */
    private long behindMs(long nowMs, Topic topic) {
        long completeMs = Math.max(completeUntilMs, topic.completeUntilMs());
        long sinceMs = completeMs == NEVER ? last.orElseThrow().header().maxTimestampMs() : completeMs;
        return completeMs == NEVER && sinceMs > nowMs ? Long.MAX_VALUE : nowMs - sinceMs;
    }

    /**
     * Appends after offsets that the source has deleted, as Kafka Streams does every few seconds. They may have had the markers of the open
     * transactions, so these are aborted there: the source has deleted their records too, and one that goes on begins again with its next batch.
     *
     * @param first the offset of the first batch
     */
    private CopyStep append(ByteBuffer bytes, List<SourceBatch> batches, long first, long nowMs) {
        if (openProducers.size() > first - end) {
            return new CopyStep.Stop(
                    LinkedTopicRow.State.STALE,
                    "the source deleted offsets " + end + " to " + (position - 1)
                            + " before they were copied, and perhaps with them the end of an open transaction");
        }
        List<ByteBuffer> parts = new ArrayList<>();
        List<SourceBatch> parsed = new ArrayList<>();
        for (long producer : openProducers) {
            ByteBuffer marker = ProducerEntry.abortMarkerOfCopy(producer, end + parts.size(), -1, nowMs);
            parts.add(marker);
            parsed.add(SourceBatch.read(marker, marker.position()));
        }
        parts.add(bytes);
        parsed.addAll(batches);
        ByteBuffer all = ByteBuffer.allocate(sizeOf(parsed));
        parts.forEach(all::put);
        return new CopyStep.Append(all.flip(), parsed, last.isPresent() ? position - end : 0);
    }

    /** The batches of this step are in the log. If that is uncertain, the owner builds a new machine from the log. */
    public void appended(CopyStep.Append step) {
        long first = step.parsed().getFirst().header().baseOffset();
        long next = step.parsed().getLast().header().nextOffset();
        Invariant.check(first >= end && next > first, "a copy that ends at %s got %s to %s", end, first, next);
        last = Optional.of(step.parsed().getLast());
        end = next;
        position = end;
        if (end == sourceEnd) {
            completeUntilMs = sourceEndMs;
        }
    }

    private static int sizeOf(List<SourceBatch> batches) {
        return batches.stream().mapToInt(batch -> batch.header().sizeBytes()).sum();
    }

    private static CopyStep diverged(String detail) {
        return new CopyStep.Stop(LinkedTopicRow.State.DIVERGED, detail);
    }
}
