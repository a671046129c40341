package io.jofka.node.backup.restore;

import com.google.protobuf.MessageLite;
import io.jofka.node.backup.proto.LatestSnapshot;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.proto.SavedOffsets;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The folder {@code <generation>/cluster/}, in which earlier versions have saved snapshots instead of backups. Blocks. */
record SnapshotDirectory(ObjectStore store, String generation) {
    record Kind<M extends MessageLite>(String name, Frame<M> frame) {
        String suffix() {
            return "." + name;
        }
    }

    static final Kind<SavedMetadata> METADATA = new Kind<>("metadata", new Frame<>(0x4A544D44, SavedMetadata.parser()));
    static final Kind<SavedOffsets> OFFSETS = new Kind<>("offsets", new Frame<>(0x4A544F46, SavedOffsets.parser()));
    private static final Frame<LatestSnapshot> LATEST = new Frame<>(0x4A544C54, LatestSnapshot.parser());
    private static final int MAX_SMALL_OBJECT_BYTES = 1_024;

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
        return entries("").stream().mapToLong(SnapshotDirectory::timeMs).max().orElse(0);
    }

    private static long timeMs(ObjectStore.Entry entry) {
        Matcher key = KEY.matcher(entry.key());
        return key.matches() ? Long.parseLong(key.group(1)) : 0;
    }

    /** The newest that is intact. */
    <M extends MessageLite> Optional<M> read(Kind<M> kind, Consumer<String> damage) {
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
                return content;
            }
        }
        return Optional.empty();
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
}
