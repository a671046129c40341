package io.jofka.node.tier.read;

import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.RemoteLog.ManifestRef;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.EpochStart;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the longest remote log of a partition whose current pointer is lost. A manifest that was never committed is as
 * good as any other, since only committed records are uploaded. Never blocks, and makes one call at a time.
 */
public final class ManifestChoice {
    static final int MAX_MANIFEST_BYTES = 16 << 20;

    private static final Comparator<ObjectKey> AGE =
            Comparator.comparingLong(ObjectKey::version).thenComparingInt(ObjectKey::leaderEpoch);

    /**
     * @param manifest has only the objects from the start to the end of the log, so it may differ from the stored one
     * @param damage what is missing or damaged, in sentences
     */
    public record Choice(RemoteLog log, Manifest manifest, List<String> damage) {}

    private final VerifiedReads store;
    private final String directory;
    private final Set<String> listed = new HashSet<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private final NavigableSet<ObjectKey> candidates = new TreeSet<>(AGE.thenComparing(ObjectKey::toString));
    private final List<String> damage = new ArrayList<>();
    /** The directories of unreadable objects at the end of the log. They may belong to an earlier generation. */
    private final Set<String> damagedDirectories = new TreeSet<>();

    private long logStart;
    private long uploadedEnd;
    private long listedVersion;
    private long knownVersion;
    /** The leader epoch of the newest complete manifest. Earlier ones can have records that an unclean election has dropped. */
    private int completeEpoch;

    private ManifestRef bestRef = ManifestRef.NONE;
    private Manifest best = Manifest.getDefaultInstance();
    private long bestEnd;

    private ManifestChoice(ObjectStore store, RemoteLog known) {
        this.store = new VerifiedReads(store);
        this.directory = known.directory();
        this.logStart = known.logStart();
        this.uploadedEnd = known.remoteEnd();
        this.knownVersion = known.manifest().version();
        // the listing may not have it yet
        ObjectKey.parse(known.manifest().key()).ifPresent(this::found);
    }

    /**
     * Fails if the store is unreachable.
     *
     * @param known any earlier pointer of the partition
     */
    public static CompletableFuture<Choice> of(ObjectStore store, RemoteLog known) {
        ManifestChoice choice = new ManifestChoice(store, known);
        return choice.list(known.directory()).thenCompose(_ -> choice.tryNext()).thenApply(_ -> choice.result());
    }

    private CompletableFuture<Void> list(String other) {
        return !listed.add(other)
                ? CompletableFuture.allOf()
                : store.list(other, "", entry -> {
                    sizes.put(entry.key(), entry.bytes());
                    ObjectKey.parse(entry.key())
                            .filter(key -> key.directory().equals(directory))
                            .ifPresent(this::found);
                });
    }

    private void found(ObjectKey key) {
        listedVersion = Math.max(listedVersion, key.version());
        if (key.manifest()) {
            candidates.add(key);
        }
    }

    /** Newest first, until one is complete and no other attempt at its version is left. */
    private CompletableFuture<Void> tryNext() {
        ObjectKey next = candidates.pollLast();
        if (next == null
                || next.leaderEpoch() < completeEpoch
                || (bestEnd >= uploadedEnd && next.version() < bestRef.version())) {
            return CompletableFuture.allOf();
        }
        String key = next.toString();
        return store.read(
                        key,
                        0,
                        MAX_MANIFEST_BYTES,
                        bytes -> examine(next, Frame.MANIFEST.decode(key, bytes), Frame.storedCrc(bytes)),
                        damage::add)
                .thenCompose(examined -> examined.orElseGet(CompletableFuture::allOf))
                .thenCompose(_ -> tryNext());
    }

    private CompletableFuture<Void> examine(ObjectKey key, Manifest manifest, int crc) {
        knownVersion = Math.max(knownVersion, key.version());
        logStart = Math.max(logStart, manifest.getLogStart());
        CompletableFuture<Void> steps = CompletableFuture.allOf();
        for (String other : manifest.getFoldersList()) {
            steps = steps.thenCompose(_ -> list(other));
        }
        for (DataObject object : manifest.getObjectsList().reversed()) {
            uploadedEnd = Math.max(uploadedEnd, object.getEndOffset());
            steps = steps.thenCompose(_ -> check(key, manifest, crc, object));
        }
        return steps.thenRun(() -> {
            if (Math.max(logStart, bestEnd) >= uploadedEnd) {
                completeEpoch = Math.max(completeEpoch, key.leaderEpoch());
            }
        });
    }

    /** Reads the trailer of an object that the listing lacks, or that would be the last: a leader needs that one. */
    private CompletableFuture<Void> check(ObjectKey manifestKey, Manifest manifest, int crc, DataObject object) {
        boolean isLast = object.getEndOffset() > bestEnd;
        if (object.getEndOffset() <= logStart || (!isLast && exists(manifest, object))) {
            return CompletableFuture.allOf();
        }
        String key = ObjectKey.of(manifest, object);
        return store.read(
                        key,
                        object.getBatchBytes(),
                        object.getTrailerBytes(),
                        bytes -> Frame.TRAILER.decode(key, bytes, object.getTrailerCrc()),
                        damage::add)
                .thenAccept(trailer -> {
                    sizes.put(key, trailer.isPresent() ? size(object) : 0);
                    if (trailer.isPresent() && isLast) {
                        bestRef = new ManifestRef(manifestKey.version(), manifestKey.toString(), crc, 0, -1);
                        best = manifest;
                        bestEnd = object.getEndOffset();
                    } else if (isLast) {
                        damagedDirectories.add(key.substring(0, key.lastIndexOf('/') + 1));
                    }
                });
    }

    private boolean exists(Manifest manifest, DataObject object) {
        return sizes.getOrDefault(ObjectKey.of(manifest, object), 0L) == size(object);
    }

    private static long size(DataObject object) {
        return (long) object.getBatchBytes() + object.getTrailerBytes() + Integer.BYTES;
    }

    /** A gap stays in the log: cutting the log there would also lose the intact records on one side of it. */
    private Choice result() {
        Manifest.Builder kept = best.toBuilder().clearObjects().clearEpochs();
        for (DataObject object : best.getObjectsList()) {
            if (object.getEndOffset() <= logStart || object.getEndOffset() > bestEnd) {
                continue;
            }
            if (!exists(best, object)) {
                damage.add(lost(object.getBaseOffset(), object.getEndOffset(), ObjectKey.of(best, object)));
                if (kept.getObjectsCount() == 0) {
                    logStart = object.getEndOffset();
                    continue;
                }
            }
            kept.addObjects(object);
        }
        long end = Math.max(logStart, bestEnd);
        if (end < uploadedEnd) {
            String where = damagedDirectories.isEmpty() ? directory : String.join(" and ", damagedDirectories);
            damage.add(lost(end, uploadedEnd, "an object in " + where));
        } else if (listedVersion > knownVersion + 1) {
            // one version more is an upload that the loss has interrupted
            damage.add("The manifest of the newest objects in " + directory + " is missing or damaged.");
        }
        best.getEpochsList().stream().filter(epoch -> epoch.getOffset() < end).forEach(kept::addEpochs);
        Manifest manifest = kept.setLogStart(logStart).build();
        ManifestRef ref =
                logStart == end ? ManifestRef.NONE : ref(bestRef.version(), bestRef.key(), bestRef.crc(), manifest);
        return new Choice(new RemoteLog(directory, logStart, end, ref), manifest, damage);
    }

    private static String lost(long from, long to, String what) {
        return "Offsets " + from + " to " + (to - 1) + " are unreadable: " + what + " is missing or damaged.";
    }

    private static ManifestRef ref(long version, String key, int crc, Manifest manifest) {
        long bytes = manifest.getObjectsList().stream()
                .mapToLong(DataObject::getBatchBytes)
                .sum();
        List<EpochStart> epochs = manifest.getEpochsList();
        return new ManifestRef(
                version,
                key,
                crc,
                bytes,
                epochs.isEmpty() ? -1 : epochs.getLast().getEpoch());
    }
}
