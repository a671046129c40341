package io.jofka.node.tier.read;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Derives a lost manifest from the data objects in the folder of its partition. Blocks; single use. */
final class ManifestRebuild {
    private static final Comparator<ObjectKey> AGE =
            Comparator.comparingLong(ObjectKey::version).thenComparingInt(ObjectKey::leaderEpoch);

    private record Found(DataObject entry, NavigableMap<Integer, Long> epochs) {}

    private final VerifiedReads store;
    private final RemoteLog log;

    ManifestRebuild(ObjectStore store, RemoteLog log) {
        this.store = new VerifiedReads(store);
        this.log = log;
    }

    /** Empty unless intact objects have all offsets of the pointer. */
    Optional<Manifest> run() {
        Map<String, Long> sizes = store.sizes(log.directory());
        int lastEpoch = ObjectKey.parse(log.manifest().key())
                .map(ObjectKey::leaderEpoch)
                .orElse(-1);
        // of several attempts at a version, that of the latest leader was committed
        Map<Long, Found> byEnd = new HashMap<>();
        sizes.keySet().stream()
                .flatMap(key -> ObjectKey.parse(key).stream())
                .filter(key ->
                        !key.manifest() && key.version() <= log.manifest().version() && key.leaderEpoch() <= lastEpoch)
                .sorted(AGE)
                .flatMap(key -> examine(key, sizes.getOrDefault(key.toString(), 0L)).stream())
                .forEach(found -> byEnd.put(found.entry().getEndOffset(), found));
        Deque<DataObject> objects = new ArrayDeque<>();
        Map<Integer, Long> epochs = new TreeMap<>();
        for (long end = log.remoteEnd();
                end > log.logStart();
                end = objects.getFirst().getBaseOffset()) {
            Found found = byEnd.remove(end);
            if (found == null) {
                return Optional.empty();
            }
            objects.addFirst(found.entry());
            epochs.putAll(found.epochs());
        }
        Manifest.Builder manifest = Manifest.newBuilder()
                .setLogStart(log.logStart())
                .addFolders(log.directory())
                .addAllObjects(objects)
                .setMaxProducerId(log.manifest().summary().maxProducerId());
        epochs.forEach(
                (epoch, offset) -> manifest.addEpochsBuilder().setEpoch(epoch).setOffset(offset));
        return Optional.of(manifest.build());
    }

    /** Empty if the object is damaged. */
    private Optional<Found> examine(ObjectKey key, long size) {
        try {
            long end = size - Integer.BYTES;
            int length = read(
                    key,
                    end,
                    Integer.BYTES,
                    bytes ->
                            ByteBuffer.wrap(Arrays.copyOf(bytes, Integer.BYTES)).getInt());
            DataObject.Builder entry = DataObject.newBuilder()
                    .setVersion(key.version())
                    .setLeaderEpoch(key.leaderEpoch())
                    .setRandom(key.random())
                    .setBatchBytes((int) (end - length))
                    .setTrailerBytes(length)
                    .setWrittenMs(log.manifest().summary().newestMs());
            List<Block> blocks = read(key, end - length, length, bytes -> {
                Trailer trailer = Frame.TRAILER.decode(key.toString(), bytes);
                entry.setTrailerCrc(Frame.storedCrc(bytes));
                return trailer.getBlocksList();
            });
            NavigableMap<Integer, Long> epochs = new TreeMap<>();
            entry.setBaseOffset(blocks.getFirst().getBaseOffset())
                    .setEndOffset(scan(key, blocks.getLast(), epochs))
                    .setMaxTimestamp(blocks.stream()
                            .mapToLong(Block::getMaxTimestamp)
                            .max()
                            .orElseThrow());
            // most objects have one epoch, which their first block shows
            for (int i = 0; i < blocks.size() - 1 && (i == 0 || epochs.size() > 1); i++) {
                scan(key, blocks.get(i), epochs);
            }
            return Optional.of(new Found(entry.build(), epochs));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /** Notes where epochs start, and returns the end offset. */
    private long scan(ObjectKey key, Block block, Map<Integer, Long> epochs) throws IOException {
        long offset = block.getBaseOffset();
        ByteBuffer batches = read(
                key,
                block.getPosition(),
                block.getBytes(),
                bytes -> Frame.verified(key.toString(), bytes, block.getCrc()));
        for (BatchReader batch : BatchSequence.of(batches, InflationLimits.ANY_SIZE)) {
            epochs.merge(batch.header().leaderEpoch(), offset, Math::min);
            offset = batch.header().nextOffset();
        }
        return offset;
    }

    private <T> T read(ObjectKey key, long from, int length, VerifiedReads.Decoder<T> decoder) throws IOException {
        Optional<T> found = from < 0 || length <= 0 || length > Manifests.MAX_BYTES * 8
                ? Optional.empty()
                : store.read(key.toString(), from, length, decoder, _ -> {}).join();
        return found.orElseThrow(() -> new IOException("Object " + key + " is damaged"));
    }
}
