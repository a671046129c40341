package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.SimulatedStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the store against the model. It reads the documented formats without the classes that write them. */
final class TierObjects {
    private static final int FRAME_HEAD = 8;
    private static final int FRAME_CRC = 4;

    final SimulatedStore store = new SimulatedStore();

    private final TierWorld tier;
    private final Map<String, byte[]> written = new HashMap<>();
    private final Map<String, Long> writtenNanos = new HashMap<>();

    private final Set<String> everNamed = new HashSet<>();
    /** The keys that each partition's pointer leads to. */
    private final Map<Integer, Set<String>> named = new TreeMap<>();

    TierObjects(TierWorld tier) {
        this.tier = tier;
    }

    void put(String key, byte[] bytes) {
        tier.trace(() -> "put " + key);
        byte[] before = written.put(key, bytes);
        if (before != null && !Arrays.equals(before, bytes)) {
            throw new AssertionError("I4 " + key + " is written with two contents");
        }
        store.objects().put(key, bytes);
        writtenNanos.put(key, tier.world.now);
    }

    long ageNanos(String key) {
        return tier.world.now - writtenNanos.getOrDefault(key, 0L);
    }

    void delete(String key) {
        tier.trace(() -> "delete " + key);
        tier.reachedIf(store.objects().remove(key) != null && !everNamed.contains(key), TierPath.ORPHAN_DELETED);
        if (named.values().stream().anyMatch(keys -> keys.contains(key))) {
            throw new AssertionError("I2 " + key + " is deleted although a pointer leads to it");
        }
    }

    /** Called when the pointer has changed. */
    void check(TierHistory history) {
        Set<String> keys =
                history.pointer().map(remote -> verify(history, remote)).orElse(Set.of());
        named.put(history.partition, keys);
        everNamed.addAll(keys);
    }

    void topicDeleted() {
        tier.reachedIf(!store.objects().isEmpty(), TierPath.TOPIC_DELETED);
        named.clear();
    }

    Set<String> unnamed() {
        Set<String> keys = new TreeSet<>(store.objects().keySet());
        named.values().forEach(keys::removeAll);
        return keys;
    }

    /** Returns the keys that the pointer leads to. */
    private Set<String> verify(TierHistory history, RemoteLog remote) {
        String key = remote.manifest().key();
        Manifest manifest = key.isEmpty() ? Manifest.getDefaultInstance() : manifest(existing(history, key, "I2"));
        Set<String> keys = verify(history, history.log, remote, manifest, "I2");
        if (!key.isEmpty()) {
            keys.add(key);
        }
        return keys;
    }

    /** Returns the keys of the data objects. */
    Set<String> verify(TierHistory history, PlainLog model, RemoteLog remote, Manifest manifest, String invariant) {
        Set<String> keys = new HashSet<>();
        long first = Long.MAX_VALUE;
        long next = -1;
        for (DataObject object : manifest.getObjectsList()) {
            String key = key(manifest, object);
            keys.add(key);
            byte[] bytes = existing(history, key, invariant);
            if (next >= 0 && object.getBaseOffset() != next) {
                throw history.violation(
                        invariant + " " + key + " starts at " + object.getBaseOffset() + ", not " + next);
            }
            if (!everNamed.contains(key)) {
                verify(
                        history,
                        model,
                        object,
                        ByteBuffer.wrap(bytes, 0, object.getBatchBytes()),
                        invariant + " " + key);
            }
            first = Math.min(first, object.getBaseOffset());
            next = object.getEndOffset();
        }
        if (remote.logStart() < remote.remoteEnd() && (first > remote.logStart() || next != remote.remoteEnd())) {
            throw history.violation(invariant + " the objects of " + remote + " hold " + first + " to " + next);
        }
        return keys;
    }

    private void verify(TierHistory history, PlainLog model, DataObject object, ByteBuffer batches, String what) {
        long next = object.getBaseOffset();
        for (PlainBatch batch : PlainBatch.split(batches)) {
            if (!model.at(next).equals(Optional.of(batch))) {
                throw history.violation(what + " has " + batch + " instead of " + model.at(next));
            }
            if (model.isOpen(batch) && !history.isUndecided(batch)) {
                throw history.violation("I3 " + batch + " of an open transaction was uploaded");
            }
            tier.reachedIf(
                    batch.isTransactionalData()
                            && model.markerOf(batch)
                                    .filter(marker -> marker.base() >= object.getEndOffset())
                                    .isPresent(),
                    TierPath.MARKER_IN_LATER_OBJECT);
            next = batch.end();
        }
        if (next != object.getEndOffset()) {
            throw history.violation(what + " ends at " + next + ", not " + object.getEndOffset());
        }
    }

    private byte[] existing(TierHistory history, String key, String invariant) {
        byte[] bytes = store.objects().get(key);
        if (bytes == null) {
            throw history.violation(invariant + " " + key + " is named, but missing");
        }
        return bytes;
    }

    private static Manifest manifest(byte[] framed) {
        try {
            return Manifest.parser().parseFrom(framed, FRAME_HEAD, framed.length - FRAME_HEAD - FRAME_CRC);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("I2 a manifest is unreadable", e);
        }
    }

    private static String key(Manifest manifest, DataObject object) {
        String version = Long.toString(object.getVersion());
        return manifest.getFolders(object.getFolder()) + "0".repeat(12 - version.length()) + version + "-"
                + object.getLeaderEpoch() + "-" + HexFormat.of().toHexDigits(object.getRandom()) + ".data";
    }
}
