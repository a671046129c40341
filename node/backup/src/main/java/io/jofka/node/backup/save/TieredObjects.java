package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import java.util.List;

/** The tiered objects that one backup names instead of copying their records. Thread-safe; blocks. */
final class TieredObjects {
    private final BackupContext cluster;
    private final BackupTarget target;

    TieredObjects(BackupContext cluster, BackupTarget target) {
        this.cluster = cluster;
        this.target = target;
    }

    /** Ends before a damaged object whose records are still on disk, so that they are saved as chunks. */
    Manifest of(Cuts.Part part) {
        Manifest all = part.remote()
                .filter(RemoteLog::hasRecords)
                .flatMap(log ->
                        target.tiered().map(manifests -> manifests.apply(log).join()))
                .orElse(Manifest.getDefaultInstance());
        long start = part.offsets().logStartOffset();
        return all.toBuilder()
                .addAllFolders(sourceDirectories(part))
                .clearObjects()
                .addAllObjects(all.getObjectsList().stream()
                        .takeWhile(object -> !isDamaged(object, start)
                                || Math.max(object.getBaseOffset(), start) < part.localStart())
                        .toList())
                .build();
    }

    private boolean isDamaged(DataObject object, long logStart) {
        return object.getEndOffset() > logStart && target.damaged().contains(object.getRandom());
    }

    /** Adds the problem of a log that names a damaged object. */
    SavedLog checked(SavedLog log) {
        return log.getTiered().getObjectsList().stream()
                .filter(object -> isDamaged(object, log.getStartOffset()))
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
