package io.jofka.node.tier.backup;

import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The tiered objects that one backup names instead of copying their records. Thread-safe; blocks. */
final class TieredObjects {
    private final BackupContext cluster;
    private final BackupTarget target;
    private final Set<String> chunkKeys;

    /** The sizes of the objects, by the folder of their topic. */
    private final Map<String, Map<String, Long>> listings = new ConcurrentHashMap<>();

    private final Set<Long> damaged = ConcurrentHashMap.newKeySet();

    /** @param chunkKeys among them are the markers of objects that a verification has found damaged */
    TieredObjects(BackupContext cluster, BackupTarget target, Set<String> chunkKeys) {
        this.cluster = cluster;
        this.target = target;
        this.chunkKeys = chunkKeys;
    }

    /** Ends before a damaged object whose records are still on disk, so that they are saved as chunks. */
    Manifest of(Cuts.Part part) {
        Manifest all = part.remote()
                .filter(RemoteLog::hasRecords)
                .flatMap(log ->
                        target.tiered().map(manifests -> manifests.apply(log).join()))
                .orElse(Manifest.getDefaultInstance());
        List<String> sources = sourceDirectories(part);
        long start = part.offsets().logStartOffset();
        all.getObjectsList().stream()
                .filter(object -> object.getEndOffset() > start)
                .filter(object -> chunkKeys.contains(target.store().damageMarker(object.getRandom()))
                        || (sources.isEmpty() && isMissing(all, object)))
                .forEach(object -> damaged.add(object.getRandom()));
        return all.toBuilder()
                .addAllFolders(sources)
                .clearObjects()
                .addAllObjects(all.getObjectsList().stream()
                        .takeWhile(object -> !damaged.contains(object.getRandom())
                                || Math.max(object.getBaseOffset(), start) < part.localStart())
                        .toList())
                .build();
    }

    /** A listing may lag, so the object itself has the last word. */
    private boolean isMissing(Manifest manifest, DataObject object) {
        String key = ObjectKey.of(manifest, object);
        VerifiedReads store = new VerifiedReads(target.store().store());
        String ofTopic = key.substring(0, key.lastIndexOf('/', key.lastIndexOf('/') - 1) + 1);
        Map<String, Long> sizes = listings.get(ofTopic);
        if (sizes == null) {
            sizes = store.sizes(ofTopic);
            listings.put(ofTopic, sizes);
        }
        return sizes.getOrDefault(key, -1L) != VerifiedObjects.size(object)
                && VerifiedObjects.trailer(store, key, object).isEmpty();
    }

    /** Adds the problem of a log that names a damaged object. */
    SavedLog checked(SavedLog log) {
        return log.getTiered().getObjectsList().stream()
                .filter(object -> damaged.contains(object.getRandom()))
                .findFirst()
                .map(object -> log.toBuilder()
                        .setProblem("The tiered object " + ObjectKey.of(log.getTiered(), object) + " of topic "
                                + log.getTopic()
                                + " is missing or damaged. Put it back, and run 'jofka backup verify'.")
                        .build())
                .orElse(log);
    }

    /** The folders in the source of a restore that have objects of this partition which are not copied yet. */
    private List<String> sourceDirectories(Cuts.Part part) {
        return part
                .remote()
                .filter(_ -> target.tiered().isPresent())
                .flatMap(log -> BackupContext.rowText(cluster.currentImage(), BackupContext.SOURCES, log.directory()))
                .stream()
                .flatMap(String::lines)
                .skip(1)
                .toList();
    }

    List<String> notes(Cuts.Cut cut) {
        return cut.parts().stream()
                .filter(part -> !sourceDirectories(part).isEmpty())
                .map(part -> "This backup may need the source from which the tiered records of topic "
                        + part.topic().name() + " were still being copied.")
                .distinct()
                .toList();
    }
}
