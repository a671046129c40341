package io.jofka.node.tier.upload;

import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.ObjectSummary;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * One attempt to store the next manifest of a partition, with at most one new data object. It commits nothing.
 *
 * <p>Invariant: the records that are new in the store lie below the last stable offset, so no truncation or abort can change them.
 */
final class Upload {
    private final UploadContext context;
    private final TieredLeader leader;
    private final TierPlan plan;
    private final ObjectSweeper sweep;
    private final RemoteLog log;
    private final List<String> written = new ArrayList<>();
    private long firstOffset = Long.MAX_VALUE;

    /** @param replaced the keys that are no longer needed once the pointer is committed */
    record Stored(RemoteLog log, List<String> replaced) {}

    Upload(UploadContext context, TieredLeader leader, TierPlan plan, ObjectSweeper sweep) {
        this.context = context;
        this.leader = leader;
        this.plan = plan;
        this.sweep = sweep;
        this.log = plan.log();
    }

    /** The keys that were put, successfully or not. */
    List<String> written() {
        return written;
    }

    /** Whether the leadership has ended or the records were deleted. What was read from the log may then be wrong. */
    boolean isObsolete() {
        return leader.log().logStartOffset() > firstOffset || !leader.isLeading();
    }

    /** @param withData false to write only the manifest */
    CompletableFuture<Stored> run(String topic, boolean withData) {
        CompletableFuture<Manifest> committed = context.manifest(log);
        if (!log.hasRecords()) {
            // none of it is needed, so even a lost manifest does not stop uploads
            committed = committed.exceptionallyAsync(
                    _ -> {
                        sweep.runSoon();
                        return Manifest.getDefaultInstance();
                    },
                    context.executor);
        }
        return committed.thenComposeAsync(
                before -> {
                    Manifest kept = Manifests.startingAt(before, log.logStart()).toBuilder()
                            .setTopic(topic)
                            .setMaxProducerId(
                                    before.getTopic().isEmpty()
                                            ? log.manifest().summary().maxProducerId()
                                            : before.getMaxProducerId())
                            .build();
                    return (withData ? range(kept) : Optional.<TierPlan.Range>empty())
                            .map(range -> addObject(kept, range))
                            .orElseGet(() -> CompletableFuture.completedFuture(kept))
                            .thenComposeAsync(after -> putManifest(before, after), context.executor);
                },
                context.executor);
    }

    private Optional<TierPlan.Range> range(Manifest manifest) {
        List<DataObject> objects = manifest.getObjectsList();
        long localStart = leader.log().logStartOffset();
        sweep.damaged().removeIf(object -> !objects.contains(object));
        return sweep.repairable(log.logStart(), localStart)
                .map(object -> new TierPlan.Range(
                        objects.indexOf(object),
                        Math.max(object.getBaseOffset(), log.logStart()),
                        object.getEndOffset(),
                        Integer.MAX_VALUE))
                .or(() -> plan.isUploadDue() ? Optional.of(plan.next(objects, localStart)) : Optional.empty());
    }

    private CompletableFuture<Manifest> addObject(Manifest manifest, TierPlan.Range range) {
        require(
                range.index() < context.settings.maxObjects(),
                "it has reached the limit of " + context.settings.maxObjects() + " objects; lower its retention");
        require(
                Math.max(range.from(), leader.offsets().logStartOffset())
                                >= leader.log().logStartOffset()
                        || range.from() < log.remoteEnd(),
                "the local log does not have offset " + range.from());
        firstOffset = range.from();
        ObjectKey key = newKey(false);
        long neededEnd = range.index() < manifest.getObjectsCount()
                ? manifest.getObjects(range.index()).getEndOffset()
                : range.from() + 1;
        long writtenMs = leader.log().writtenMs(range.from(), range.to());
        return producers(manifest, range)
                .thenComposeAsync(
                        producers -> scan(new ObjectSummary(key, range.from(), producers, writtenMs), range),
                        context.executor)
                .thenComposeAsync(
                        summary -> {
                            ObjectSummary.Finished object =
                                    summary.finish(leader.log().abortedIn(range.from(), summary.endOffset()));
                            require(
                                    summary.endOffset() >= neededEnd,
                                    "the local log does not have offset " + summary.endOffset());
                            long bytes =
                                    (long) summary.batchBytes() + object.tail().size();
                            require(!isObsolete(), "the log has changed");
                            checkStable(summary.endOffset());
                            return put(
                                            key,
                                            new ObjectStore.Content(
                                                    bytes,
                                                    object.md5(),
                                                    () -> new ObjectStream(leader.log(), object, context.throttle)))
                                    .thenApplyAsync(
                                            _ -> Manifests.with(manifest, range.index(), log.directory(), object),
                                            context.executor);
                        },
                        context.executor);
    }

    private void checkStable(long endOffset) {
        long stable = Math.max(log.remoteEnd(), plan.offsets().lastStableOffset());
        Invariant.check(endOffset <= stable, "an object ends at %s, but the log is stable to %s", endOffset, stable);
    }

    /** The state at the start of the range. Without an object before it, earlier producers count as forgotten. */
    private CompletableFuture<ProducerState> producers(Manifest manifest, TierPlan.Range range) {
        ProducerState fresh = new ProducerState(context.settings.maxProducers());
        if (range.from() > 0) {
            fresh.markIncomplete();
        }
        if (range.index() == 0) {
            return CompletableFuture.completedFuture(fresh);
        }
        DataObject previous = manifest.getObjects(range.index() - 1);
        String key = ObjectKey.of(manifest, previous);
        return context.trailer(key, previous)
                .thenApplyAsync(
                        trailer -> {
                            // the next attempt repairs the object if it can, and otherwise does without it
                            require(
                                    trailer.isPresent() || !sweep.recordDamage(key, previous),
                                    "object " + key + " is missing or damaged");
                            ProducerState state = trailer.flatMap(found -> ProducerSnapshot.decode(
                                            found.getProducers().toByteArray(),
                                            previous.getEndOffset(),
                                            context.settings.maxProducers()))
                                    .orElse(fresh);
                            var _ = state.expire(plan.nowMs(), context.settings.producerExpiryMs());
                            return state;
                        },
                        context.executor);
    }

    /** Reads one block per task. */
    private CompletableFuture<ObjectSummary> scan(ObjectSummary summary, TierPlan.Range range) {
        int remainingBytes = range.maxBytes() - summary.batchBytes();
        if (remainingBytes <= 0 || isObsolete()) {
            return CompletableFuture.completedFuture(summary);
        }
        long startNanos = context.node.clock().nanos();
        try (LogSlice slice = leader.log()
                .load(
                        summary.endOffset(),
                        Math.min(remainingBytes, context.settings.blockBytes()),
                        range.to(),
                        summary.batchBytes() == 0 ? Integer.MAX_VALUE : remainingBytes)) {
            if (slice.isEmpty()) {
                return CompletableFuture.completedFuture(summary);
            }
            summary.add(slice.toBuffer());
            context.throttle.afterScanning(slice.sizeBytes(), startNanos);
        }
        return CompletableFuture.allOf().thenComposeAsync(_ -> scan(summary, range), context.executor);
    }

    private CompletableFuture<Stored> putManifest(Manifest before, Manifest after) {
        require(leader.isLeading(), "its leader has changed");
        Set<DataObject> kept = new HashSet<>(after.getObjectsList());
        List<String> replaced = Stream.concat(
                        Stream.of(log.manifest().key()),
                        before.getObjectsList().stream()
                                .filter(object -> !kept.contains(object))
                                .map(object -> ObjectKey.of(before, object)))
                .filter(key -> key.startsWith(log.directory()))
                .toList();
        ObjectKey key = newKey(true);
        byte[] framed = Frame.MANIFEST.encode(after);
        Stored stored =
                new Stored(Manifests.pointer(log.directory(), key.version(), key.toString(), after, framed), replaced);
        return put(key, ObjectStore.Content.of(framed)).thenApplyAsync(_ -> stored, context.executor);
    }

    private CompletableFuture<Void> put(ObjectKey key, ObjectStore.Content content) {
        written.add(key.toString());
        return context.store.put(key.toString(), content);
    }

    private ObjectKey newKey(boolean manifest) {
        return new ObjectKey(
                log.directory(),
                log.manifest().version() + 1,
                plan.offsets().leaderEpoch(),
                context.node.random().nextLong(),
                manifest);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CompletionException(new IOException(problem));
        }
    }
}
