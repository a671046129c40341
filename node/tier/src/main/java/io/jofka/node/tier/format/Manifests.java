package io.jofka.node.tier.format;

import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.EpochStart;
import io.jofka.node.tier.proto.Manifest;
import java.util.List;

/**
 * Derives manifests from earlier ones, and pointers from manifests. Pure.
 *
 * <p>Invariant: a new object has at least one offset.
 */
public final class Manifests {
    public static final int MAX_BYTES = 16 << 20;

    private Manifests() {}

    /** Without the objects and epochs that end at or below the log start. */
    public static Manifest startingAt(Manifest manifest, long logStart) {
        Manifest.Builder next =
                manifest.toBuilder().setLogStart(logStart).clearObjects().clearEpochs();
        manifest.getObjectsList().stream()
                .filter(object -> object.getEndOffset() > logStart)
                .forEach(next::addObjects);
        if (next.getObjectsCount() == 0) {
            return next.clearFolders().build();
        }
        for (EpochStart epoch : manifest.getEpochsList()) {
            if (epoch.getOffset() <= logStart) {
                next.clearEpochs();
            }
            next.addEpochs(epoch);
        }
        return next.build();
    }

    /** @param index of the object that is replaced, or the number of objects to append one */
    public static Manifest with(Manifest manifest, int index, String directory, ObjectSummary.Finished object) {
        long base = object.entry().getBaseOffset();
        Invariant.check(base < object.entry().getEndOffset(), "the object at offset %s is empty", base);
        Manifest.Builder next = manifest.toBuilder();
        if (!manifest.getFoldersList().contains(directory)) {
            next.addFolders(directory);
        }
        if (index < manifest.getObjectsCount()) {
            next.removeObjects(index);
        }
        next.addObjects(
                index,
                object.entry().toBuilder().setFolder(next.getFoldersList().indexOf(directory)));
        object.epochs().stream()
                .filter(epoch -> epoch.getEpoch() > lastEpoch(manifest))
                .forEach(next::addEpochs);
        return next.setMaxProducerId(Math.max(manifest.getMaxProducerId(), object.maxProducerId()))
                .build();
    }

    /** @param framed the manifest as it is stored under the key */
    public static RemoteLog pointer(String directory, long version, String key, Manifest manifest, byte[] framed) {
        List<DataObject> objects = manifest.getObjectsList();
        DataObject first = objects.isEmpty() ? DataObject.getDefaultInstance() : objects.getFirst();
        long start = manifest.getLogStart();
        long bytes = objects.stream().mapToLong(DataObject::getBatchBytes).sum();
        long newestMs = objects.stream()
                .mapToLong(object -> Math.max(object.getMaxTimestamp(), object.getWrittenMs()))
                .max()
                .orElse(0);
        var summary = new RemoteLog.Summary(
                start, first.getBatchBytes(), first.getWrittenMs(), newestMs, manifest.getMaxProducerId());
        var ref = new RemoteLog.ManifestRef(version, key, Frame.storedCrc(framed), bytes, lastEpoch(manifest), summary);
        return new RemoteLog(
                directory, start, objects.isEmpty() ? start : objects.getLast().getEndOffset(), ref);
    }

    private static int lastEpoch(Manifest manifest) {
        return manifest.getEpochsCount() == 0
                ? -1
                : manifest.getEpochsList().getLast().getEpoch();
    }
}
