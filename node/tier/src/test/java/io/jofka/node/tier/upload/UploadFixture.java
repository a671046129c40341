package io.jofka.node.tier.upload;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.log.LogKit;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.machine.TierRules;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.SimulatedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One tiered partition with a real log and the controller's real decisions, in one thread and in virtual time. */
final class UploadFixture {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;

    /** Of {@link #produce}. A block holds two batches, a segment four. */
    static final int BATCH_BYTES = 1_000;

    private final LogKit logs = new LogKit();
    final SimulatedClock clock = logs.clock;
    final Queue<Runnable> tasks = new ArrayDeque<>();
    final SimulatedStore store = new SimulatedStore(tasks::add);
    final MachineFixture cluster = new MachineFixture(new TierRules()).nodes(1);
    final Log log = LogKit.log(
            logs.open(),
            new LogConfig(
                    4096, 30 * DAY, 256, -1, -1, true, false, DAY, 0, Long.MAX_VALUE, 0.5, DAY, Optional.empty()));
    final List<String> events = new ArrayList<>();
    final List<RemoteCommit> unanswered = new ArrayList<>();
    final Map<RemoteLog, Manifest> cached = new HashMap<>();
    final TopicPartition partition;
    UploadSettings settings = UploadSettings.of(HOUR, 5 * MINUTE, 0, 100, DAY).withSizes(40_000, 2_000, 10_000);
    TopicSettings topic = TopicSettings.of(Map.of("retention.ms", "-1"));
    long stable = Long.MAX_VALUE;
    long pausedNanos;
    boolean isCurrent = true;
    boolean controllerResponses = true;
    Optional<ClusterImage> staleImage = Optional.empty();
    Uploader uploader;

    private final NodeContext node = SimulatedContext.of(1, clock, (type, _, _) -> events.add(type));
    private final NavigableMap<Long, ByteString> batchesByEnd = new TreeMap<>();

    UploadFixture() {
        cluster.run(new MetadataCommand.ChangeTable(
                TierTables.STATE, 0, Map.of(TierTables.GENERATION, Optional.of(ByteString.copyFromUtf8("g")))));
        partition = new TopicPartition(
                MachineFixture.accepted(cluster.create(cluster.topic("t", Map.of("remote.storage.enable", "true"))))
                        .id(),
                0);
        restart();
    }

    void restart() {
        tasks.clear();
        TableAdmin tables =
                (table, revision, rows, _) -> CompletableFuture.completedFuture(new TopicAdmin.AdminResult<>(
                        0, List.of(cluster.run(new MetadataCommand.ChangeTable(table, revision, rows)))));
        var parts = new Uploader.Cluster(
                () -> staleImage.orElse(cluster.image),
                () -> isCurrent,
                () -> epoch() < 0 ? List.of() : List.of(new Leader(this, epoch())),
                this::submit,
                tables);
        uploader = new Uploader(
                settings,
                parts,
                store,
                pointer -> cached.containsKey(pointer)
                        ? CompletableFuture.completedFuture(cached.get(pointer))
                        : store.get(pointer.manifest().key(), 0, 1 << 20)
                                .thenApply(bytes -> decode(Frame.MANIFEST, bytes)),
                node,
                tasks::add,
                nanos -> pausedNanos += nanos);
    }

    private CompletableFuture<List<Outcome<Long>>> submit(List<RemoteCommit> commits) {
        if (controllerResponses) {
            return CompletableFuture.completedFuture(cluster.run(new MetadataCommand.CommitRemote(commits)));
        }
        unanswered.addAll(commits);
        return CompletableFuture.completedFuture(List.of(Outcome.rejected(Fault.OUTCOME_UNKNOWN, "no answer")));
    }

    void commit(RemoteCommit commit) {
        cluster.run(new MetadataCommand.CommitRemote(List.of(commit)));
    }

    void configure(String pairs) {
        Map<String, String> configs = new HashMap<>(Map.of("retention.ms", "-1", "segment.bytes", "4096"));
        Stream.of(pairs.split(" ", -1)).map(pair -> pair.split("=", 2)).forEach(pair -> configs.put(pair[0], pair[1]));
        topic = TopicSettings.of(configs);
    }

    int epoch() {
        return cluster.image
                .partition(partition)
                .map(PartitionImage::leaderEpoch)
                .orElse(-1);
    }

    void elect() {
        cluster.run(new MetadataCommand.FenceNode(1, new UUID(7, 1), true));
        cluster.run(new MetadataCommand.FenceNode(1, new UUID(7, 1), false));
    }

    void produce(int batches) {
        produce(batches, clock.wallMs());
    }

    void produce(int batches, long timestampMs) {
        for (int i = 0; i < batches; i++) {
            append(LogKit.batch(log.logEndOffset(), epoch(), timestampMs, "x".repeat(BATCH_BYTES - 70)));
        }
    }

    void append(ByteBuffer batch) {
        batchesByEnd.put(BatchHeader.read(batch, 0).nextOffset(), ByteString.copyFrom(batch.duplicate()));
        LogKit.append(log, batch);
    }

    /** Fills segments, and uploads each as an object; one batch stays in the active segment. */
    void uploadSegments(int count) {
        for (int i = 0; i < count; i++) {
            produce(log.logEndOffset() == 0 ? 5 : 4);
            pass(MINUTE);
        }
    }

    void deleteRecords(long offset) {
        commit(RemoteCommit.start(partition, epoch(), pointer().directory(), offset));
        log.advanceStart(offset);
    }

    /** Lets time pass in a hundred ticks. */
    void pass(long ms) {
        for (int i = 0; i < 100; i++) {
            uploader.tick();
            run(Integer.MAX_VALUE);
            clock.advanceMs(ms / 100);
        }
    }

    /** Returns whether tasks are left. */
    boolean run(int maxTasks) {
        for (int i = 0; i < maxTasks && !tasks.isEmpty(); i++) {
            tasks.remove().run();
        }
        return !tasks.isEmpty();
    }

    RemoteLog pointer() {
        return TierTables.log(cluster.image, partition).orElseThrow();
    }

    Manifest manifest() {
        return decode(Frame.MANIFEST, object(pointer().manifest().key()));
    }

    byte[] object(String key) {
        return Objects.requireNonNull(store.objects().get(key), key);
    }

    String key(int index) {
        return ObjectKey.of(manifest(), manifest().getObjects(index));
    }

    Trailer trailer(int index) {
        byte[] bytes = object(key(index));
        int end = bytes.length - Integer.BYTES;
        return decode(
                Frame.TRAILER,
                Arrays.copyOfRange(bytes, end - ByteBuffer.wrap(bytes).getInt(end), end));
    }

    /** The ranges of the committed objects; an object that differs from the produced bytes is marked. */
    String ranges() {
        List<String> ranges = new ArrayList<>();
        for (DataObject object : manifest().getObjectsList()) {
            ByteString produced = ByteString.copyFrom(batchesByEnd
                    .subMap(object.getBaseOffset(), false, object.getEndOffset(), true)
                    .values());
            boolean same = produced.equals(ByteString.copyFrom(object(key(ranges.size())), 0, object.getBatchBytes()));
            ranges.add(object.getBaseOffset() + "-" + object.getEndOffset() + (same ? "" : " (wrong)"));
        }
        return String.join(" ", ranges);
    }

    /** The keys in the store that the pointer does not lead to. */
    Set<String> unnamed() {
        Set<String> keys = new TreeSet<>(store.objects().keySet());
        keys.remove(pointer().manifest().key());
        manifest().getObjectsList().forEach(object -> keys.remove(ObjectKey.of(manifest(), object)));
        return keys;
    }

    String problem() {
        return uploader.status().problem().orElse("");
    }

    private static <M extends MessageLite> M decode(Frame<M> frame, byte[] bytes) {
        try {
            return frame.decode("of a test", bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Leader(UploadFixture of, int epoch) implements TieredLeader {
        @Override
        public TopicPartition partition() {
            return of.partition;
        }

        @Override
        public PartitionOffsets offsets() {
            RemoteLog pointer = of.pointer();
            long localStart = of.log.logStartOffset();
            long end = of.log.logEndOffset();
            return new PartitionOffsets(
                    localStart > pointer.remoteEnd() ? localStart : pointer.logStart(),
                    Math.min(of.stable, end),
                    end,
                    end,
                    epoch);
        }

        @Override
        public Log log() {
            return of.log;
        }

        @Override
        public TopicSettings topic() {
            return of.topic;
        }

        @Override
        public boolean isLeading() {
            return of.epoch() == epoch;
        }
    }
}
