package io.jofka.node.tier.upload;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Uploads the tiered partitions that this node leads, applies their retention, and deletes what is no longer needed
 * (docs/internals/tiering.md). Thread-safe: all its work runs on the executor.
 */
public final class Uploader {
    private static final int UPLOADS = 4;
    private static final int EXPIRIES = 4;
    private static final int SWEEPS = 2;
    private static final int COMMITS_PER_COMMAND = 1_000;

    private final Cluster cluster;
    private final UploadContext context;
    private final DeletionQueue deletions;
    private final UploadContext.Job commitJob;
    private final AtomicBoolean queued = new AtomicBoolean();
    private final List<UploadContext.Job> uploads = new ArrayList<>();
    private final List<UploadContext.Job> expiries = new ArrayList<>();
    private final List<UploadContext.Job> sweeps = new ArrayList<>();
    private Map<TopicPartition, PartitionUploader> partitions = Map.of();
    private long imageIndex = -1;
    private volatile Status status = new Status(0, 0, 0, 0, 0, 0, Optional.empty());

    /** @param isCurrent false while another node may have become the leader without this one knowing */
    public record Cluster(
            Supplier<ClusterImage> images,
            BooleanSupplier isCurrent,
            Supplier<List<TieredLeader>> leaders,
            RemoteCommits commits,
            TableAdmin tables) {}

    /**
     * The partitions that this node leads, as of the last tick.
     *
     * @param pendingBytes not uploaded, without what the settings of topics hold back
     * @param oldestPendingMs how long the oldest of those records has waited
     * @param errors since the node started
     * @param problem a failure that still persists
     */
    public record Status(
            int partitions,
            long pendingBytes,
            long oldestPendingMs,
            long remoteBytes,
            long errors,
            int damagedObjects,
            Optional<String> problem) {}

    /**
     * @param manifests loads the manifest of a pointer
     * @param executor runs one task at a time, and is never interrupted
     * @param pause blocks the calling thread for some nanoseconds
     */
    public Uploader(
            UploadSettings settings,
            Cluster cluster,
            ObjectStore store,
            Function<RemoteLog, CompletableFuture<Manifest>> manifests,
            NodeContext node,
            Executor executor,
            LongConsumer pause) {
        this.cluster = cluster;
        UploadThrottle throttle = new UploadThrottle(node.clock(), settings.bytesPerSecond(), pause);
        context = new UploadContext(settings, store, manifests, node, executor, throttle, this::tick);
        deletions = new DeletionQueue(context, cluster.tables());
        commitJob = context.new Job("commit uploads");
    }

    /** Starts whatever is due. Call it about twice a second; it does not block. */
    public void tick() {
        if (queued.compareAndSet(false, true)) {
            context.executor.execute(this::step);
        }
    }

    public Status status() {
        return status;
    }

    private void step() {
        try {
            // a successor deletes objects that an outdated pointer names, and they would look lost
            int sweepSlots = cluster.isCurrent().getAsBoolean() ? SWEEPS : 0;
            updatePartitions();
            context.throttle.setBacklog(partitions.values().stream()
                    .map(PartitionUploader::plan)
                    .filter(TierPlan::isUploadDue)
                    .mapToLong(plan -> TierPlan.totalBytes(plan.eligible()))
                    .sum());
            commit();
            start(
                    expiries,
                    EXPIRIES,
                    PartitionUploader::isExpiryDue,
                    led -> led.expiryJob,
                    PartitionUploader::startExpiry);
            start(
                    uploads,
                    UPLOADS,
                    led -> led.isUploadDue() && context.throttle.allowsUpload(),
                    led -> led.uploadJob,
                    PartitionUploader::startUpload);
            start(
                    sweeps,
                    sweepSlots,
                    led -> led.sweep.isDue(),
                    led -> led.sweep.job,
                    led -> led.sweep.start(led.epoch));
            deletions.deleteDueObjects();
            deletions.emptyRetiredDirectories(cluster.images());
            status = measure();
        } finally {
            queued.set(false);
        }
    }

    private void updatePartitions() {
        ClusterImage image = cluster.images().get();
        Map<TopicPartition, PartitionUploader> current = new LinkedHashMap<>();
        for (TieredLeader leader : cluster.leaders().get()) {
            try {
                update(leader, image)
                        .filter(_ -> leader.isLeading())
                        .ifPresent(led -> current.put(leader.partition(), led));
            } catch (RuntimeException failure) {
                if (leader.isLeading()) {
                    var _ = context.reportFailure("read " + leader.partition(), failure);
                }
            }
        }
        partitions = current;
        imageIndex = image.index();
    }

    /** Empty while the image and the replica disagree about the leadership. */
    private Optional<PartitionUploader> update(TieredLeader leader, ClusterImage image) {
        TopicPartition id = leader.partition();
        PartitionOffsets offsets = leader.offsets();
        PartitionUploader led = partitions.get(id);
        Optional<RemoteLog> log = led != null && image.index() == imageIndex
                ? Optional.of(led.plan().log())
                : TierTables.log(image, id);
        if (log.isEmpty()
                || image.partition(id)
                        .filter(partition -> partition.leaderEpoch() == offsets.leaderEpoch())
                        .isEmpty()) {
            return Optional.empty();
        }
        if (led == null
                || led.epoch != offsets.leaderEpoch()
                || !led.leader.isLeading()
                || !led.plan().log().directory().equals(log.get().directory())) {
            led = new PartitionUploader(
                    context,
                    deletions,
                    leader,
                    image.topic(id.topicId()).orElseThrow().name(),
                    log.get(),
                    offsets);
        }
        led.update(log.get(), offsets);
        return Optional.of(led);
    }

    private void commit() {
        if (!commitJob.isReady()) {
            return;
        }
        List<RemoteCommit> commits = new ArrayList<>();
        for (PartitionUploader led : partitions.values()) {
            if (commits.size() < COMMITS_PER_COMMAND) {
                led.addCommits(commits);
            }
        }
        if (commits.isEmpty()) {
            commitJob.clearProblem();
        } else {
            commitJob.run(() -> cluster.commits()
                    .commit(commits)
                    .thenAccept(outcomes -> outcomes.forEach(Uploader::requireDecided)));
        }
    }

    /** A commit that was fenced is no error: the next image explains it. */
    private static void requireDecided(Outcome<Long> outcome) {
        if (outcome instanceof Outcome.Rejected<Long> rejected
                && rejected.fault() != Fault.NOT_LEADER
                && rejected.fault() != Fault.PRECONDITION_FAILED) {
            throw new CompletionException(new IOException(rejected.detail()));
        }
    }

    /** Fills the free slots for one kind of job. Partitions take turns, so that none can starve the others. */
    private void start(
            List<UploadContext.Job> running,
            int slots,
            Predicate<PartitionUploader> due,
            Function<PartitionUploader, UploadContext.Job> job,
            Consumer<PartitionUploader> start) {
        running.removeIf(one -> !one.isRunning());
        if (running.size() < slots) {
            partitions.values().stream()
                    .filter(due)
                    .sorted(Comparator.comparingLong(led -> job.apply(led).startedMs()))
                    .limit(slots - running.size())
                    .forEach(led -> {
                        running.add(job.apply(led));
                        start.accept(led);
                    });
        }
    }

    private Status measure() {
        long pendingBytes = 0;
        long oldestMs = 0;
        long remoteBytes = 0;
        int damaged = 0;
        Optional<String> problem = commitJob.problem();
        for (PartitionUploader led : partitions.values()) {
            TierPlan plan = led.plan();
            List<TierPlan.Piece> eligible = plan.eligible();
            pendingBytes += TierPlan.totalBytes(eligible);
            oldestMs = Math.max(
                    oldestMs,
                    eligible.isEmpty() ? 0 : plan.nowMs() - plan.pending().sinceMs());
            remoteBytes += plan.log().manifest().dataBytes();
            damaged += led.sweep.damaged().size();
            problem = problem.or(led.uploadJob::problem)
                    .or(led.expiryJob::problem)
                    .or(led.sweep::problem);
        }
        problem = problem.or(
                () -> deletions.jobs().flatMap(job -> job.problem().stream()).findFirst());
        return new Status(partitions.size(), pendingBytes, oldestMs, remoteBytes, context.errors, damaged, problem);
    }
}
