package io.jofka.node.tier.restore;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.Lineage.Stage;
import io.jofka.node.tier.store.ObjectStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Deletes the objects of adopted generations that no manifest of this cluster names. None can be named again, so it
 * does no harm if the image is stale or two nodes do this. Confined to one thread; blocks.
 */
final class AncestorCleanup {
    /** About 5 MB of keys; the next round finds the others. */
    private static final int MAX_UNNEEDED = 25_000;

    private static final Pattern PARTITION =
            Pattern.compile("[^/]+/(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})\\.\\d+/(\\d{1,9})/.*");

    private final ObjectStore store;
    private final Supplier<ClusterImage> images;
    private final Deque<String> unneeded = new ArrayDeque<>();

    AncestorCleanup(ObjectStore store, Supplier<ClusterImage> images) {
        this.store = store;
        this.images = images;
    }

    /** Deletes what the previous round has found, which no reader uses any more. Returns whether it has found more. */
    boolean round() {
        Lineage lineage = OwnCluster.lineage(images.get());
        if (lineage.getStage() != Stage.ADOPTED) {
            return false;
        }
        while (!unneeded.isEmpty()) {
            store.delete(unneeded.remove()).join();
        }
        lineage.getAncestorsMap().keySet().forEach(generation -> find(generation + "/"));
        return !unneeded.isEmpty();
    }

    private void find(String generation) {
        String folder = "";
        Predicate<String> needed = _ -> true;
        List<ObjectStore.Entry> page = store.list(generation, "").join();
        for (;
                !page.isEmpty() && unneeded.size() < MAX_UNNEEDED;
                page = store.list(generation, page.getLast().key()).join()) {
            for (ObjectStore.Entry entry : page) {
                String parent = entry.key().substring(0, entry.key().lastIndexOf('/') + 1);
                if (!parent.equals(folder)) {
                    folder = parent;
                    needed = neededIn(folder);
                }
                if (!needed.test(entry.key())) {
                    unneeded.add(entry.key());
                }
            }
        }
    }

    /** Everything, if the manifest is unreadable. */
    private Predicate<String> neededIn(String folder) {
        Matcher name = PARTITION.matcher(folder);
        Optional<RemoteLog> log = name.matches()
                ? TierTables.log(
                        images.get(),
                        new TopicPartition(UUID.fromString(name.group(1)), Integer.parseInt(name.group(2))))
                : Optional.empty();
        RemoteLog.ManifestRef ref = log.map(RemoteLog::manifest).orElse(RemoteLog.ManifestRef.NONE);
        if (ref.key().isEmpty()) {
            return _ -> false;
        }
        Optional<Set<String>> named = new VerifiedReads(store)
                .read(
                        ref.key(),
                        0,
                        ManifestChoice.MAX_MANIFEST_BYTES,
                        bytes -> Frame.MANIFEST.decode(ref.key(), bytes, ref.crc()),
                        _ -> {})
                .join()
                .map(manifest -> manifest.getObjectsList().stream()
                        .map(object -> ObjectKey.of(manifest, object))
                        .collect(Collectors.toSet()));
        return key -> named.isEmpty() || named.get().contains(key);
    }
}
