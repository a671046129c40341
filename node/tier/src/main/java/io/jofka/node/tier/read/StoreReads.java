package io.jofka.node.tier.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.MessageLite;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.MemorySlice;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.read.RangeCache.Part;
import io.jofka.node.tier.read.RangeCache.Range;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * Finds records through manifest, trailer and block, and reads ahead for sequential readers. Manifests and trailers have
 * their own quarter of the cache, so that they are still there when a reader's block arrives. Thread-safe.
 */
public final class StoreReads implements RemoteReads {
    private static final int MAX_REQUEST_BYTES = 4 << 20;
    private static final int MAX_OBJECTS_AHEAD = 16;
    /** Trailers that are read ahead must not evict the manifest and trailer that their reader needs. */
    private static final double MAX_TRAILER_SHARE = 0.25;

    private static final int MANIFEST_BYTES_PER_VERSION = 64;
    /** A parsed manifest or trailer takes about this many times its stored size. */
    private static final int PARSED_FACTOR = 3;

    private static final long EVENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ObjectStore store;
    private final NodeContext node;
    private final RangeCache<MessageLite> indexes;
    private final RangeCache<byte[]> blocks;
    private final LongAdder requests;
    private final LongAdder loadedBytes;
    private final LongAdder failures;
    private final AtomicLong nextEventNanos;
    private BiFunction<RemoteLog, Throwable, CompletableFuture<Manifest>> fallback =
            (_, failure) -> CompletableFuture.failedFuture(failure);

    /**
     * @param executor verifies what was loaded
     * @param cacheBytes includes the requests in flight
     */
    public StoreReads(ObjectStore store, NodeContext node, Executor executor, long cacheBytes) {
        this.store = store;
        this.node = node;
        requests = Meters.counter(node.metrics(), "jofka.tier.read.requests", "Read requests to the object store");
        loadedBytes = Meters.counter(node.metrics(), "jofka.tier.read.bytes", "Bytes read from the object store");
        failures = Meters.counter(
                node.metrics(), "jofka.tier.read.failures", "Blocks, trailers and manifests that could not be read");
        nextEventNanos = new AtomicLong(node.clock().nanos());
        RangeCache.Source source = new RangeCache.Source(
                this::get, this::report, node.clock(), executor, node.memory().account(MemoryBudget.Part.REMOTE_CACHE));
        indexes = new RangeCache<>(source, cacheBytes / 4, PARSED_FACTOR, message -> () -> message);
        blocks = new RangeCache<>(source, cacheBytes - cacheBytes / 4, 1, new PagePool(cacheBytes / 4)::keep);
        Meters.gauge(
                node.metrics(),
                "jofka.tier.cache.bytes",
                "Bytes from the object store that are cached or being loaded",
                this,
                reads -> (double) (reads.indexes.bytes() + reads.blocks.bytes()));
    }

    /** The manifest that a pointer names; one without objects if it names none. */
    public CompletableFuture<Manifest> manifest(RemoteLog log) {
        RemoteLog.ManifestRef ref = log.manifest();
        if (ref.key().isEmpty()) {
            return completedFuture(Manifest.newBuilder().setMaxProducerId(-1).build());
        }
        int expected = (int) Math.min(MAX_REQUEST_BYTES, ref.version() * MANIFEST_BYTES_PER_VERSION);
        return index(new Range(ref.key(), 0, Manifests.MAX_BYTES), expected, Frame.MANIFEST, ref.crc())
                .thenApply(Manifest.class::cast)
                .exceptionallyCompose(failure -> fallback.apply(log, failure));
    }

    /** Call it before the first read. */
    public void rebuildWith(RebuiltManifests rebuilt) {
        fallback = rebuilt::rebuildAfterFailure;
    }

    public CompletableFuture<Trailer> trailer(Manifest manifest, DataObject object) {
        Range range = new Range(ObjectKey.of(manifest, object), object.getBatchBytes(), object.getTrailerBytes());
        return index(range, range.length(), Frame.TRAILER, object.getTrailerCrc())
                .thenApply(Trailer.class::cast);
    }

    private CompletableFuture<MessageLite> index(Range range, int expectedBytes, Frame<?> frame, int crc) {
        return indexes.get(List.of(new Part<>(range, expectedBytes, bytes -> frame.decode(range.key(), bytes, crc))));
    }

    CompletableFuture<ObjectBlocks> open(RemoteLog log, Manifest manifest, DataObject object) {
        String key = ObjectKey.of(manifest, object);
        return trailer(manifest, object).thenApply(trailer -> new ObjectBlocks(key, trailer, log.remoteEnd()));
    }

    @Override
    public CompletableFuture<Batches> read(RemoteLog log, long offset, int maxBytes, boolean atLeastOne) {
        return manifest(log).thenCompose(manifest -> new Read(log, manifest, maxBytes, atLeastOne).from(offset));
    }

    private final class Read {
        private final RemoteLog log;
        private final Manifest manifest;
        private final int maxBytes;
        private final boolean atLeastOne;

        Read(RemoteLog log, Manifest manifest, int maxBytes, boolean atLeastOne) {
            this.log = log;
            this.manifest = manifest;
            this.maxBytes = maxBytes;
            this.atLeastOne = atLeastOne;
        }

        CompletableFuture<Batches> from(long offset) {
            if (offset >= log.remoteEnd()) {
                return completedFuture(new Batches(LogSlice.empty(log.remoteEnd()), List.of()));
            }
            int index = floor(manifest.getObjectsList(), DataObject::getBaseOffset, offset);
            if (index < 0 || offset >= manifest.getObjects(index).getEndOffset()) {
                IOException failure = new IOException("The manifest lacks offset " + offset);
                report(log.manifest().key(), failure);
                return CompletableFuture.failedFuture(failure);
            }
            return open(log, manifest, manifest.getObjects(index)).thenCompose(object -> from(offset, index, object));
        }

        private CompletableFuture<Batches> from(long offset, int index, ObjectBlocks object) {
            int block = Math.max(0, floor(object.trailer().getBlocksList(), Block::getBaseOffset, offset));
            long after = object.has(block + 1)
                    ? object.trailer().getBlocks(block + 1).getBaseOffset()
                    : manifest.getObjects(index).getEndOffset();
            if (!object.has(block)) {
                return from(after);
            }
            // a caller that asks for a single batch only probes
            boolean isSequential = maxBytes > 1 && blocks.contains(object.range(Math.max(0, block - 1)));
            CompletableFuture<byte[]> first = blocks.get(object.parts(block, Math.min(maxBytes, requestBytes())));
            if (isSequential && !first.isCompletedExceptionally()) {
                readAhead(index, block);
            }
            // a topic that was once compacted has offsets without a batch
            return first.thenCompose(bytes -> slice(object, block, bytes, offset)
                    .map(slice -> completedFuture(new Batches(
                            slice,
                            slice.isEmpty() ? List.of() : object.aborted(slice.baseOffset(), slice.nextOffset()))))
                    .orElseGet(() -> from(after)));
        }

        /** Continues in the next blocks as far as they are loaded. Empty if no batch reaches the offset. */
        private Optional<LogSlice> slice(ObjectBlocks object, int firstBlock, byte[] firstBytes, long offset) {
            List<ByteBuffer> parts = new ArrayList<>();
            long base = -1;
            long next = offset;
            long size = 0;
            boolean isFull = false;
            byte[] bytes = firstBytes;
            for (int block = firstBlock; bytes != null; block++) {
                ByteBuffer buffer = ByteBuffer.wrap(bytes);
                int end = 0;
                while (end < bytes.length && !isFull) {
                    BatchHeader batch = BatchHeader.read(buffer, end);
                    if (batch.nextOffset() <= offset) {
                        end += batch.sizeBytes();
                        buffer.position(end);
                    } else if (batch.baseOffset() >= log.remoteEnd()
                            || (size + batch.sizeBytes() > maxBytes && (size > 0 || !atLeastOne))) {
                        isFull = true;
                        next = size == 0 && batch.baseOffset() >= log.remoteEnd() ? log.remoteEnd() : next;
                    } else {
                        base = size == 0 ? batch.baseOffset() : base;
                        next = batch.nextOffset();
                        size += batch.sizeBytes();
                        end += batch.sizeBytes();
                    }
                }
                parts.add(buffer.limit(end).slice());
                bytes = !isFull && object.has(block + 1) ? blocks.ifLoaded(object.range(block + 1)) : null;
            }
            if (size == 0) {
                return isFull ? Optional.of(LogSlice.empty(next)) : Optional.empty();
            }
            return Optional.of(new MemorySlice(parts, base, next, () -> {}));
        }

        /** Stays three requests ahead of the reader, and one object further with trailers. */
        private void readAhead(int firstObject, int firstBlock) {
            long left = 3 * requestBytes();
            double trailerShare = 0;
            int end = Math.min(manifest.getObjectsCount(), firstObject + MAX_OBJECTS_AHEAD);
            for (int i = firstObject; i < end && manifest.getObjects(i).getBaseOffset() < log.remoteEnd(); i++) {
                trailerShare += indexes.share(manifest.getObjects(i).getTrailerBytes());
                if (i > firstObject && trailerShare > MAX_TRAILER_SHARE) {
                    return;
                }
                CompletableFuture<ObjectBlocks> opened = open(log, manifest, manifest.getObjects(i));
                if (left <= 0) {
                    return;
                } else if (opened.state() != Future.State.SUCCESS) {
                    left -= manifest.getObjects(i).getBatchBytes() / 2;
                    continue;
                }
                ObjectBlocks object = opened.resultNow();
                for (int block = i == firstObject ? firstBlock : 0; left > 0 && object.has(block); block++) {
                    Range range = object.range(block);
                    if (!blocks.contains(range) && range.length() <= requestBytes()) {
                        blocks.readAhead(object.parts(block, requestBytes()));
                    }
                    left -= range.length();
                }
            }
        }
    }

    /** Shrinks as more readers share the cache. */
    private long requestBytes() {
        return Math.min(MAX_REQUEST_BYTES, blocks.readAheadBudget() / 2);
    }

    /** The index of the last element that starts at or below an offset, or -1. */
    private static <T> int floor(List<T> sorted, ToLongFunction<T> start, long offset) {
        int low = -1;
        int high = sorted.size();
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (start.applyAsLong(sorted.get(middle)) <= offset) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs) {
        return new RemoteTimeSearch(this, blocks, log, timestampMs, false).run();
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> maxTimestamp(RemoteLog log) {
        return new RemoteTimeSearch(this, blocks, log, 0, true).run();
    }

    @Override
    public CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes) {
        return manifest(log).thenApply(manifest -> {
            long start = log.logStart();
            long newerBytes = pendingBytes
                    + manifest.getObjectsList().stream()
                            .mapToLong(DataObject::getBatchBytes)
                            .sum();
            for (DataObject object : manifest.getObjectsList()) {
                newerBytes -= object.getBatchBytes();
                if (object.getEndOffset() > start && !limits.isExceeded(nowMs - object.getWrittenMs(), newerBytes)) {
                    break;
                }
                start = Math.max(start, object.getEndOffset());
            }
            return start;
        });
    }

    @Override
    public CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log) {
        return manifest(log).thenApply(manifest -> {
            NavigableMap<Integer, Long> starts = new TreeMap<>();
            manifest.getEpochsList().forEach(start -> starts.put(start.getEpoch(), start.getOffset()));
            return starts;
        });
    }

    @Override
    public CompletableFuture<Optional<StateSnapshot>> producers(RemoteLog log) {
        return manifest(log).thenCompose(manifest -> {
            List<DataObject> objects = manifest.getObjectsList();
            return objects.isEmpty() || objects.getLast().getEndOffset() != log.remoteEnd()
                    ? completedFuture(Optional.empty())
                    : trailer(manifest, objects.getLast())
                            .thenApply(trailer -> Optional.of(new StateSnapshot(
                                    log.remoteEnd(), trailer.getProducers().toByteArray())));
        });
    }

    private CompletableFuture<byte[]> get(Range range) {
        requests.increment();
        return store.get(range.key(), range.from(), range.length()).thenApply(bytes -> {
            loadedBytes.add(bytes.length);
            return bytes;
        });
    }

    private void report(String key, Throwable failure) {
        failures.increment();
        long now = node.clock().nanos();
        long due = nextEventNanos.get();
        if (now - due >= 0 && nextEventNanos.compareAndSet(due, now + EVENT_NANOS)) {
            String reason = failure instanceof NoSuchFileException
                    ? "The object is missing"
                    : String.valueOf(failure.getMessage());
            node.events()
                    .publish(
                            "tier.read.failed",
                            "Cannot read " + key + " from the object store: " + reason,
                            Map.of("key", key, "reason", reason));
        }
    }
}
