package io.jofka.node.tier.upload;

import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ObjectStore;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Compares the folder of a partition with its manifest: finds orphans, and missing or damaged objects. */
final class ObjectSweeper {
    private static final System.Logger LOG = System.getLogger(ObjectSweeper.class.getName());

    final UploadContext.Job job;

    private final UploadContext context;
    private final DeletionQueue deletions;
    private final String partition;
    private final Supplier<RemoteLog> pointer;
    private final Set<DataObject> damaged = new LinkedHashSet<>();
    private long dueMs = Long.MAX_VALUE;
    private long gapMs;
    private long scrubbedMs;
    private long neededVersion;

    ObjectSweeper(UploadContext context, DeletionQueue deletions, String partition, Supplier<RemoteLog> pointer) {
        this.context = context;
        this.deletions = deletions;
        this.partition = partition;
        this.pointer = pointer;
        job = context.new Job("check the objects of " + partition);
        scrubbedMs = context.node.clock().wallMs() - context.settings.sweepMs();
        runSoon();
    }

    /** There may be orphans, now or when a late put takes effect: sweeps follow at growing intervals. */
    void runSoon() {
        gapMs = Math.max(1, context.settings.deleteDelayMs());
        dueMs = Math.min(
                dueMs,
                context.nowMs() + gapMs + Math.floorMod(context.node.random().nextLong(), gapMs));
    }

    boolean isDue() {
        return context.nowMs() >= dueMs && job.isReady();
    }

    /** Whether the manifest is lost, or a late commit could still name objects that the next one makes orphans. */
    boolean needsManifest() {
        return neededVersion == pointer.get().manifest().version() + 1;
    }

    Set<DataObject> damaged() {
        return damaged;
    }

    Optional<DataObject> repairable(long logStart, long localStart) {
        return damaged.stream()
                .filter(object -> Math.max(object.getBaseOffset(), logStart) >= localStart)
                .findFirst();
    }

    /** Returns whether the damage is new. */
    boolean recordDamage(String key, DataObject object) {
        boolean added = damaged.add(object);
        if (added) {
            report(key, "Object " + key + describe(object));
        }
        return added;
    }

    Optional<String> problem() {
        return job.problem().or(() -> damaged.stream().findFirst().map(object -> "The object" + describe(object)));
    }

    private String describe(DataObject object) {
        return " with offsets " + object.getBaseOffset() + " to " + (object.getEndOffset() - 1) + " of " + partition
                + " is missing or damaged.";
    }

    private void report(String key, String message) {
        LOG.log(System.Logger.Level.ERROR, message);
        context.node.events().publish("tier.object.damaged", message, Map.of("partition", partition, "key", key));
    }

    /** @param epoch from the same image as the pointer, so no earlier leader can commit anything after it */
    void start(int epoch) {
        RemoteLog log = pointer.get();
        long wallMs = context.node.clock().wallMs();
        job.run(() -> context.manifest(log)
                .thenComposeAsync(
                        manifest -> {
                            Map<String, DataObject> referenced = new LinkedHashMap<>();
                            manifest.getObjectsList()
                                    .forEach(object -> referenced.put(ObjectKey.of(manifest, object), object));

                            return checkManifest(log)
                                    .thenComposeAsync(_ -> list(log, epoch, referenced), context.executor)
                                    .thenComposeAsync(
                                            listed -> {
                                                referenced
                                                        .entrySet()
                                                        .removeIf(entry -> (listed.contains(entry.getKey())
                                                                        || !entry.getKey()
                                                                                .startsWith(log.directory()))
                                                                && !isScrubDue(entry.getValue(), wallMs));
                                                return scrub(
                                                        referenced.entrySet().iterator());
                                            },
                                            context.executor);
                        },
                        context.executor)
                .thenRunAsync(
                        () -> {
                            scrubbedMs = wallMs;
                            gapMs = Math.min(3 * gapMs, context.settings.sweepMs());
                            dueMs = context.nowMs() + gapMs;
                        },
                        context.executor));
    }

    /** The cache may have the last copy of the manifest, which must then be stored again. */
    private CompletableFuture<Void> checkManifest(RemoteLog log) {
        RemoteLog.ManifestRef ref = log.manifest();
        if (ref.key().isEmpty()) {
            return CompletableFuture.allOf();
        }
        return context.read(ref.key(), 0, Manifests.MAX_BYTES, Frame.MANIFEST, ref.crc())
                .thenAcceptAsync(
                        stored -> {
                            if (stored.isEmpty() && ref.equals(pointer.get().manifest())) {
                                report(
                                        ref.key(),
                                        "Manifest " + ref.key() + " of " + partition
                                                + " is missing or damaged, and will be written again.");
                                neededVersion = ref.version() + 1;
                            }
                        },
                        context.executor);
    }

    /** Discards orphans, and returns the named keys whose objects have the right size. */
    private CompletableFuture<Set<String>> list(RemoteLog log, int epoch, Map<String, DataObject> referenced) {
        Set<String> listed = new HashSet<>();
        return context.list(log.directory(), "", page -> {
                    for (ObjectStore.Entry entry : page) {
                        DataObject object = referenced.get(entry.key());
                        if (object == null && !entry.key().equals(log.manifest().key())) {
                            ObjectKey.parse(entry.key()).ifPresent(key -> handleUnreferenced(key, log, epoch));
                        } else if (object != null
                                && entry.bytes()
                                        == (long) object.getBatchBytes() + object.getTrailerBytes() + Integer.BYTES) {
                            listed.add(entry.key());
                        }
                    }
                    return CompletableFuture.allOf();
                })
                .thenApply(_ -> listed);
    }

    private void handleUnreferenced(ObjectKey key, RemoteLog log, int epoch) {
        if (!key.directory().equals(log.directory())) {
            return;
        }
        if (key.version() <= log.manifest().version() || key.leaderEpoch() < epoch) {
            discard(key.toString());
        } else if (key.leaderEpoch() == epoch) {
            neededVersion = key.version();
        }
    }

    /** Deletes an object that no manifest can name any more. */
    void discard(String key) {
        if (!deletions.add(key)) {
            runSoon();
        }
    }

    /** Each object has a fixed time of the week, so that a new leader needs no record of earlier scrubs. */
    private boolean isScrubDue(DataObject object, long wallMs) {
        return damaged.contains(object)
                || Math.floorMod(object.getRandom() - scrubbedMs, context.settings.scrubMs()) < wallMs - scrubbedMs;
    }

    private CompletableFuture<Void> scrub(Iterator<Map.Entry<String, DataObject>> objects) {
        if (!objects.hasNext()) {
            return CompletableFuture.allOf();
        }
        Map.Entry<String, DataObject> next = objects.next();
        DataObject object = next.getValue();
        return context.trailer(next.getKey(), object)
                .thenComposeAsync(
                        trailer -> trailer.map(found -> areIntact(next.getKey(), found, damaged.contains(object)))
                                .orElseGet(() -> CompletableFuture.completedFuture(false)),
                        context.executor)
                .thenComposeAsync(
                        intact -> {
                            if (intact) {
                                damaged.remove(object);
                                return CompletableFuture.allOf();
                            }
                            // it may have been replaced and deleted since the sweep began
                            return context.manifest(pointer.get())
                                    .thenAcceptAsync(
                                            current -> {
                                                if (current.getObjectsList().contains(object)) {
                                                    var _ = recordDamage(next.getKey(), object);
                                                }
                                            },
                                            context.executor);
                        },
                        context.executor)
                .thenComposeAsync(_ -> scrub(objects), context.executor);
    }

    /** Checks all blocks or a random one. */
    private CompletableFuture<Boolean> areIntact(String key, Trailer trailer, boolean all) {
        Block random = trailer.getBlocks(context.node.random().nextInt(trailer.getBlocksCount()));
        CompletableFuture<Boolean> result = CompletableFuture.completedFuture(true);
        for (Block block : all ? trailer.getBlocksList() : List.of(random)) {
            Function<byte[], Optional<Block>> check =
                    bytes -> Optional.of(block).filter(_ -> Frame.crc(ByteBuffer.wrap(bytes)) == block.getCrc());
            result = result.thenCompose(intact -> intact
                    ? context.read(key, block.getPosition(), block.getBytes(), check)
                            .thenApply(Optional::isPresent)
                    : CompletableFuture.completedFuture(false));
        }
        return result;
    }
}
