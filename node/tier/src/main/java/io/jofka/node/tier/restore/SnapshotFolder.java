package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.LatestSnapshot;
import io.jofka.node.tier.proto.Lease;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.proto.SavedOffsets;
import io.jofka.node.tier.store.ObjectStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The snapshots of one generation: {@code <generation>/cluster/<time>-<random>.<kind>}. Blocks. */
record SnapshotFolder(ObjectStore store, String generation) {
    record Kind<M extends MessageLite>(String name, Frame<M> frame) {
        String suffix() {
            return "." + name;
        }
    }

    record Saved<M>(Instant time, M content) {}

    static final Kind<SavedMetadata> METADATA = new Kind<>("metadata", new Frame<>(0x4A544D44, SavedMetadata.parser()));
    static final Kind<SavedOffsets> OFFSETS = new Kind<>("offsets", new Frame<>(0x4A544F46, SavedOffsets.parser()));

    private static final Frame<Lease> LEASE = new Frame<>(0x4A544C53, Lease.parser());
    private static final Frame<LatestSnapshot> LATEST = new Frame<>(0x4A544C54, LatestSnapshot.parser());
    private static final int MAX_SMALL_OBJECT_BYTES = 1_024;

    /** The earlier ones stand in for a damaged one, and for one that a listing lacks. */
    private static final int KEPT = 3;

    private static final Pattern KEY = Pattern.compile(".*/(\\d{15})-\\p{XDigit}+\\.\\w+");

    /** Newest first. */
    List<ObjectStore.Entry> entries(String suffix) {
        List<ObjectStore.Entry> entries = new ArrayList<>();
        new VerifiedReads(store)
                .list(generation + "/cluster/", "", entries::add)
                .join();
        entries.removeIf(entry -> timeMs(entry) == 0 || !entry.key().endsWith(suffix));
        return entries.reversed();
    }

    /** Zero without snapshots. */
    long lastTimeMs() {
        return entries("").stream().mapToLong(SnapshotFolder::timeMs).max().orElse(0);
    }

    private static long timeMs(ObjectStore.Entry entry) {
        Matcher key = KEY.matcher(entry.key());
        return key.matches() ? Long.parseLong(key.group(1)) : 0;
    }

    /** The newest that is intact. */
    <M extends MessageLite> Optional<Saved<M>> read(Kind<M> kind, Consumer<String> damage) {
        // read before the listing, because the cluster may still run
        long latestMs = latestMs(kind);
        List<ObjectStore.Entry> entries = entries(kind.suffix());
        if (!entries.isEmpty() && timeMs(entries.getFirst()) < latestMs) {
            damage.accept("The newest snapshot of the " + kind.name() + ", saved at " + Instant.ofEpochMilli(latestMs)
                    + ", is missing.");
        }
        for (ObjectStore.Entry entry : entries) {
            int length = Math.clamp(entry.bytes(), 1, Integer.MAX_VALUE);
            Optional<M> content = new VerifiedReads(store)
                    .read(entry.key(), 0, length, bytes -> kind.frame().decode(entry.key(), bytes), damage)
                    .join();
            if (content.isPresent()) {
                return Optional.of(new Saved<>(Instant.ofEpochMilli(timeMs(entry)), content.get()));
            }
        }
        return Optional.empty();
    }

    /** The snapshot becomes the newest even if the clock has gone back. */
    void write(Kind<?> kind, ObjectStore.Content content, long nowMs, long random) {
        List<ObjectStore.Entry> earlier = entries(kind.suffix());
        long timeMs = Math.max(nowMs, earlier.isEmpty() ? 1 : timeMs(earlier.getFirst()) + 1);
        store.put(
                        String.format(
                                Locale.ROOT, "%s/cluster/%015d-%016x%s", generation, timeMs, random, kind.suffix()),
                        content)
                .join();
        earlier.stream()
                .skip(KEPT - 1)
                .forEach(entry -> store.delete(entry.key()).join());
        byte[] latest =
                LATEST.encode(LatestSnapshot.newBuilder().setTimeMs(timeMs).build());
        store.put(latestKey(kind), ObjectStore.Content.of(latest)).join();
    }

    /** Zero if it is unknown; the object may be half written. */
    private long latestMs(Kind<?> kind) {
        String key = latestKey(kind);
        return new VerifiedReads(store)
                .read(key, 0, MAX_SMALL_OBJECT_BYTES, bytes -> LATEST.decode(key, bytes), _ -> {})
                .join()
                .map(LatestSnapshot::getTimeMs)
                .orElse(0L);
    }

    private String latestKey(Kind<?> kind) {
        return generation + "/cluster/latest-" + kind.name();
    }

    /** Tells other clusters that this one runs, even if it is idle or its snapshots fail. */
    void renewLease(long untilMs, long revision) {
        store.put(
                        leaseKey(),
                        ObjectStore.Content.of(LEASE.encode(Lease.newBuilder()
                                .setUntilMs(untilMs)
                                .setRevision(revision)
                                .build())))
                .join();
    }

    /** A damaged lease counts: it may be half written. */
    boolean isLeased(long nowMs) {
        List<String> damage = new ArrayList<>();
        return lease(damage::add).map(lease -> lease.getUntilMs() > nowMs).orElse(!damage.isEmpty());
    }

    Optional<Lease> lease(Consumer<String> damage) {
        return new VerifiedReads(store)
                .read(leaseKey(), 0, MAX_SMALL_OBJECT_BYTES, bytes -> LEASE.decode(leaseKey(), bytes), damage)
                .join();
    }

    /** Without its marker the cluster cannot change the store, and without snapshots nobody can restore it. */
    void retire() {
        String marker = generation + "/marker-";
        store.list(generation + "/", marker).join().stream()
                .filter(entry -> entry.key().startsWith(marker))
                .forEach(entry -> store.delete(entry.key()).join());
        entries("").forEach(entry -> store.delete(entry.key()).join());
        List.of(METADATA, OFFSETS).forEach(kind -> store.delete(latestKey(kind)).join());
    }

    private String leaseKey() {
        return generation + "/cluster/lease";
    }

    static ByteString pack(MetadataImage image) {
        ByteString.Output packed = ByteString.newOutput();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(packed))) {
            for (MetadataRecord record : ImageRecords.of(image)) {
                byte[] bytes = RecordCodec.bytes(record);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            out.writeInt(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }

    static MetadataImage unpack(ByteString packed) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        try (DataInputStream in = new DataInputStream(new InflaterInputStream(packed.newInput()))) {
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                replay.replay(RecordCodec.record(in.readNBytes(length)), 0, 0);
            }
        } catch (IOException | UnreadableMetadata e) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, "The snapshot is unreadable: " + e.getMessage());
        }
        return replay.image();
    }
}
