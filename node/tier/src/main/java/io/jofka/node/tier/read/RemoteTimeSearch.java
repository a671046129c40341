package io.jofka.node.tier.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.DataObject;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a record by its timestamp. It opens the most promising object and block first, and another one only if that can
 * have a better record, for example because the expected one is below the log start. Used once.
 */
final class RemoteTimeSearch {
    /** A record, or the first offset and largest timestamp of the object or block with this index. */
    private record Candidate(long offset, long timestampMs, int index) {}

    private final StoreReads reads;
    private final RangeCache<byte[]> cache;
    private final RemoteLog log;
    private final long minTimestampMs;
    private final Comparator<Candidate> bestFirst;
    private @Nullable TimestampedOffset found;

    /** @param largest whether a larger timestamp is better than a lower offset */
    RemoteTimeSearch(StoreReads reads, RangeCache<byte[]> cache, RemoteLog log, long minTimestampMs, boolean largest) {
        this.reads = reads;
        this.cache = cache;
        this.log = log;
        this.minTimestampMs = minTimestampMs;
        this.bestFirst = Comparator.<Candidate>comparingLong(one -> largest ? -one.timestampMs() : 0)
                .thenComparingLong(Candidate::offset);
    }

    CompletableFuture<Optional<TimestampedOffset>> run() {
        if (!log.hasRecords()) {
            return completedFuture(Optional.empty());
        }
        return reads.manifest(log).thenCompose(manifest -> {
            List<DataObject> objects = manifest.getObjectsList();
            Stream<Candidate> candidates = IntStream.range(0, objects.size())
                    .filter(i -> objects.get(i).getEndOffset() > log.logStart())
                    .mapToObj(i -> new Candidate(
                            objects.get(i).getBaseOffset(), objects.get(i).getMaxTimestamp(), i));
            return visit(
                    sorted(candidates),
                    i -> reads.open(log, manifest, objects.get(i)).thenCompose(this::searchObject));
        });
    }

    private CompletableFuture<Optional<TimestampedOffset>> searchObject(ObjectBlocks object) {
        List<Block> blocks = object.trailer().getBlocksList();
        Stream<Candidate> candidates = IntStream.range(0, blocks.size())
                .filter(i -> i + 1 == blocks.size() || blocks.get(i + 1).getBaseOffset() > log.logStart())
                .mapToObj(i -> new Candidate(
                        blocks.get(i).getBaseOffset(), blocks.get(i).getMaxTimestamp(), i));
        return visit(sorted(candidates), i -> cache.get(object.parts(i, 0)).thenAccept(this::searchBlock));
    }

    private void searchBlock(byte[] bytes) {
        for (BatchReader batch : BatchSequence.of(ByteBuffer.wrap(bytes), InflationLimits.defaults())) {
            if (isBetter(
                    new Candidate(batch.header().baseOffset(), batch.header().maxTimestampMs(), 0))) {
                for (LogRecord record : batch) {
                    if (record.offset() >= log.logStart()
                            && isBetter(new Candidate(record.offset(), record.timestampMs(), 0))) {
                        found = new TimestampedOffset(
                                record.offset(),
                                record.timestampMs(),
                                batch.header().leaderEpoch());
                    }
                }
            }
        }
    }

    private Iterator<Candidate> sorted(Stream<Candidate> candidates) {
        return candidates.filter(this::isBetter).sorted(bestFirst).iterator();
    }

    private CompletableFuture<Optional<TimestampedOffset>> visit(
            Iterator<Candidate> candidates, Function<Integer, CompletableFuture<?>> search) {
        Candidate next = candidates.hasNext() ? candidates.next() : null;
        return next != null && isBetter(next)
                ? search.apply(next.index()).thenCompose(_ -> visit(candidates, search))
                : completedFuture(Optional.ofNullable(found));
    }

    private boolean isBetter(Candidate one) {
        return one.timestampMs() >= minTimestampMs
                && one.offset() < log.remoteEnd()
                && (found == null || bestFirst.compare(one, new Candidate(found.offset(), found.timestampMs(), 0)) < 0);
    }
}
