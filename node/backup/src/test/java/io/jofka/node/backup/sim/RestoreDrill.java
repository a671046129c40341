package io.jofka.node.backup.sim;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;

import com.google.protobuf.ByteString;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.node.backup.restore.RestoreRequest;
import io.jofka.node.backup.restore.RestoreSources;
import io.jofka.node.backup.restore.Restores;
import io.jofka.node.backup.restore.SourceCopies;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restores a backup into a new cluster, with interruptions, and checks it against the history of the old one. */
final class RestoreDrill {
    private static final int FAULTY_ATTEMPTS = 4;

    /** What clients had been told when a backup began. */
    record Acknowledged(
            Map<String, Long> ends, Map<String, GroupRequest.NewOffset> offsets, Set<Long> doneJobs, long keys) {}

    private final BackupWorld world;
    private final BackupSite old;
    private final BackupWorkload workload;
    private final BackupSite site;
    private final ObjectStore bucket;
    private final Map<String, Long> ends = new HashMap<>();
    private final List<String> changedInSource = new ArrayList<>();

    RestoreDrill(BackupWorld world, BackupSite old, BackupWorkload workload) {
        this.world = world;
        this.old = old;
        this.workload = workload;
        this.bucket = new ForwardingStore(world.store) {
            @Override
            public CompletableFuture<Void> put(String key, ObjectStore.Content content) {
                return world.store.put(outsideOfSource(key), content);
            }

            @Override
            public CompletableFuture<Void> delete(String key) {
                return world.store.delete(outsideOfSource(key));
            }
        };
        this.site = new BackupSite(world, bucket);
    }

    private String outsideOfSource(String key) {
        if (key.startsWith(old.generation())) {
            changedInSource.add(key);
        }
        return key;
    }

    void restore(Instant time) {
        site.metadata.nodes(1);
        if (world.oneIn(2)) {
            site.connectToStore();
        }
        RestoreSources sources = new RestoreSources(new LinkedHashMap<>(Map.of("s3://bucket", bucket)));
        Restores restores = new Restores(site.catalog(sources), site.store, (_, _) -> {});
        BackupChoice choice = new BackupChoice(null, old.generation(), time.toString());
        if (world.bug == BackupBug.RESTORE_MARKS_ITS_SOURCE) {
            verifyAsOwn(sources, choice);
        }
        repeat(() -> assertThat(
                "invariant 4: damage", site.catalog(sources).verify(choice).damage(), empty()));
        var spec = new BackupRestoreSpec(
                choice,
                null,
                null,
                null,
                null,
                world.bug == BackupBug.NO_GAP ? Long.valueOf(0L) : null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
        repeat(() -> restores.restore(RestoreRequest.of(spec, false))
                .partitions()
                .forEach(one -> ends.put(one.topic(), one.endOffset())));
        repeat(() -> new SourceCopies(site.store, site.cluster, sources).copyAll(site::manifest));
        world.leases.remove(site.store);
        assertThat("invariant 5: changed in the source", changedInSource, empty());
    }

    /** The new cluster takes the generation of its source for its own. */
    private void verifyAsOwn(RestoreSources sources, BackupChoice choice) {
        BackupSite confused = new BackupSite(world, bucket);
        confused.metadata.nodes(1);
        confused.setRow(TierTables.STATE, TierTables.GENERATION, ByteString.copyFromUtf8(old.generation()));
        confused.connectToStore();
        repeat(() -> confused.catalog(sources).verify(choice));
    }

    /** Without faults, the last attempt must succeed. */
    private void repeat(Runnable command) {
        int faults = world.faultsPerMille;
        for (int attempt = 1; ; attempt++) {
            world.faultsPerMille = attempt > FAULTY_ATTEMPTS ? 0 : faults;
            try {
                command.run();
                world.faultsPerMille = faults;
                return;
            } catch (ProblemException | CompletionException | UncheckedIOException e) {
                assertThat("invariant 4: " + e, attempt, lessThanOrEqualTo(FAULTY_ATTEMPTS));
                if (SavedImages.isHalfRestored(site.current())) {
                    world.reached.add("an interrupted restore");
                }
            }
        }
    }

    /** Call it without faults. */
    void check(Acknowledged before, Map<String, Long> startsAfter) {
        Map<String, Set<Long>> restored = new HashMap<>();
        for (String topic : BackupWorkload.TOPICS) {
            List<ModelLog.Row> rows = rows(topic);
            restored.put(topic, rows.stream().map(ModelLog.Row::offset).collect(Collectors.toSet()));
            List<ModelLog.Row> expected = old.log(topic).committed(site.log(topic).start, end(topic));
            assertThat(
                    "invariant 1: end of " + topic,
                    end(topic),
                    greaterThanOrEqualTo(before.ends().getOrDefault(topic, 0L)));
            assertThat(
                    "invariant 1: start of " + topic,
                    site.log(topic).start,
                    lessThanOrEqualTo(startsAfter.getOrDefault(topic, 0L)));
            boolean isCompacted = topic.equals(BackupWorkload.TOTALS);
            assertThat(
                    "invariant 1: " + topic,
                    isCompacted ? newest(rows) : rows,
                    is(isCompacted ? newest(expected) : expected));
            assertThat("invariant 6: cursors of " + topic, site.id(topic), not(old.id(topic)));
            assertThat(
                    "invariant 6: offsets of " + topic, site.log(topic).end, greaterThanOrEqualTo(old.log(topic).end));
            assertThat("invariant 6: epoch of " + topic, epoch(site, topic), greaterThan(epoch(old, topic)));
        }
        checkProgress(before);
        restored.put(
                BackupWorkload.TOTALS,
                old.log(BackupWorkload.TOTALS).committed(0, end(BackupWorkload.TOTALS)).stream()
                        .map(ModelLog.Row::offset)
                        .collect(Collectors.toSet()));
        for (BackupWorkload.Attempt attempt : workload.attempts) {
            boolean hasOffset = attempt.commits() && attempt.input() < position(attempt.group());
            attempt.offsets().forEach((topic, offset) -> {
                if (offset >= site.log(topic).start
                        && restored.getOrDefault(topic, Set.of()).contains(offset) != hasOffset) {
                    throw new AssertionError("invariant 2: " + topic + " and the offset differ for " + attempt);
                }
            });
        }
    }

    private void checkProgress(Acknowledged before) {
        long events = end(BackupWorkload.EVENTS);
        before.offsets()
                .forEach((group, offset) -> assertThat(
                        "invariant 3: offset of " + group, position(group), greaterThanOrEqualTo(offset.offset())));
        before.doneJobs()
                .forEach(job -> assertThat("invariant 3: a job runs again", site.progress.isDone(job), is(true)));
        for (long event = 0; event < events; event++) {
            long needed = Math.max(
                    event < position(BackupWorkload.COPIER) ? workload.copied.getOrDefault(event, Long.MAX_VALUE) : -1,
                    site.progress.isDone(event) ? workload.worked.getOrDefault(event, Long.MAX_VALUE) : -1);
            assertThat("invariant 3: progress without its result", needed, lessThan(end(BackupWorkload.COPIES)));
        }
        for (BackupWorkload.Request request : workload.requests) {
            boolean isReplayed = site.progress.keys.getOrDefault(request.endOffset, false);
            if (request.event < events ? !site.progress.keys.containsKey(request.startOffset) : isReplayed) {
                throw new AssertionError("invariant 3: a repeated request doubles or loses event " + request.event);
            }
            if (request.endOffset >= 0 && request.endOffset < before.keys()) {
                assertThat("invariant 3: a finished request", isReplayed, is(true));
            }
        }
    }

    private long position(String group) {
        return Math.min(site.progress.offset(group), end(BackupWorkload.EVENTS));
    }

    private long end(String topic) {
        return Objects.requireNonNull(ends.get(topic));
    }

    private static int epoch(BackupSite of, String topic) {
        return of.current().partition(of.id(topic)).orElseThrow().leaderEpoch();
    }

    private static List<ModelLog.Row> newest(List<ModelLog.Row> rows) {
        Map<String, ModelLog.Row> byKey = new TreeMap<>();
        rows.forEach(row -> byKey.put(row.key(), row));
        return byKey.values().stream().filter(row -> !row.value().isEmpty()).toList();
    }

    /** What a consumer of committed records reads from the new cluster's own objects and disks. */
    private List<ModelLog.Row> rows(String topic) {
        ModelLog log = site.log(topic);
        Stream<ModelLog.Row> tiered = TierTables.log(site.current(), site.id(topic))
                .filter(RemoteLog::hasRecords)
                .map(remote -> site.manifest(remote).join())
                .stream()
                .flatMap(manifest -> manifest.getObjectsList().stream()
                        .flatMap(object -> rows(ObjectKey.of(manifest, object), object)));
        return Stream.concat(tiered, ModelLog.Row.in(log.bytes(0, log.end), _ -> true))
                .filter(row -> row.offset() >= log.start)
                .toList();
    }

    private Stream<ModelLog.Row> rows(String key, DataObject object) {
        world.reached.add("a copied object");
        Trailer trailer = new VerifiedReads(world.store)
                .read(
                        key,
                        object.getBatchBytes(),
                        object.getTrailerBytes(),
                        bytes -> Frame.TRAILER.decode(key, bytes),
                        _ -> {})
                .join()
                .orElseThrow();
        return ModelLog.Row.in(
                ByteBuffer.wrap(world.store.get(key, 0, object.getBatchBytes()).join()),
                batch -> !batch.header().isControl()
                        && trailer.getAbortedList().stream()
                                .noneMatch(range ->
                                        range.getProducerId() == batch.header().producerId()
                                                && range.getFirstOffset()
                                                        <= batch.header().baseOffset()
                                                && batch.header().baseOffset() <= range.getLastOffset()));
    }
}
