package io.jofka.node.tier.upload;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The uploads and the retention of one partition, in one leader epoch and folder.
 *
 * <p>Invariants:
 * <ol>
 *   <li>Retention moves the log start only over committed records.
 *   <li>At most one stored manifest waits for its commit, and nothing is uploaded meanwhile.
 * </ol>
 *
 * <p>An {@link Upload} stores a <em>data object</em> with batches, and a <em>manifest</em> that lists all objects of the partition. They
 * count only after the <em>commit</em>, which puts a <em>pointer</em> to that manifest, the {@link RemoteLog}, into the metadata. Only an image
 * tells whether that has happened:
 * <ol>
 *   <li>The commit of manifest 5 times out.
 *   <li>Taking that for a failure, the leader would delete the manifest and its new object.
 *   <li>The commit takes effect late, and the pointer names objects that are gone.
 * </ol>
 * So the commit is repeated until an image has version 5 or a later one, and only then are replaced objects deleted.
 */
final class PartitionUploader {
    final TieredLeader leader;
    final int epoch;
    final UploadContext.Job uploadJob;
    final UploadContext.Job expiryJob;
    final ObjectSweeper sweep;

    private final UploadContext context;
    private final String topic;
    private final Backlog backlog;
    private RemoteLog log;
    private TierPlan plan;
    private Upload.@Nullable Stored uncommitted;
    private long expiredTo;
    private long nextCommitMs = Long.MIN_VALUE;
    private long nextRewriteMs = Long.MIN_VALUE;

    PartitionUploader(
            UploadContext context,
            DeletionQueue deletions,
            TieredLeader leader,
            String topic,
            RemoteLog log,
            PartitionOffsets offsets) {
        this.context = context;
        this.leader = leader;
        this.topic = topic;
        this.log = log;
        String name = topic + "-" + leader.partition().partition();
        epoch = offsets.leaderEpoch();
        plan = new TierPlan(context.settings, leader.topic(), log, offsets, TierPlan.Pending.NONE, 0);
        backlog = new Backlog(leader.log());
        uploadJob = context.new Job("upload " + name);
        expiryJob = context.new Job("apply the retention of " + name);
        sweep = new ObjectSweeper(context, deletions, name, () -> this.log);
    }

    TierPlan plan() {
        return plan;
    }

    void update(RemoteLog current, PartitionOffsets offsets) {
        if (!current.equals(log)) {
            if (sweep.needsManifest()) {
                sweep.runSoon();
            }
            nextCommitMs = Long.MIN_VALUE;
            log = current;
            sweep.damaged().removeIf(object -> object.getEndOffset() <= current.logStart());
        }
        Upload.Stored stored = uncommitted;
        if (stored != null
                && log.manifest().version() >= stored.log().manifest().version()) {
            uncommitted = null;
            if (log.manifest().equals(stored.log().manifest())) {
                stored.replaced().forEach(sweep::discard);
            } else {
                sweep.runSoon();
            }
        }
        if (!leader.topic().equals(plan.topic())) {
            expiredTo = 0;
        }
        long wallMs = context.node.clock().wallMs();
        plan = new TierPlan(
                context.settings, leader.topic(), log, offsets, backlog.measure(log.remoteEnd(), wallMs), wallMs);
        expireTo(plan.logStart());
        if (uploadJob.problem().isPresent() && !hasData() && !needsManifest()) {
            uploadJob.clearProblem();
        }
        if (!plan.mayHaveExpiredObjects()) {
            expiryJob.clearProblem();
        }
    }

    private void expireTo(long offset) {
        expiredTo = Math.max(
                expiredTo,
                Math.min(offset, Math.max(leader.heldFrom(), plan.offsets().logStartOffset())));
        long committed = Math.max(plan.offsets().highWatermark(), plan.offsets().logStartOffset());
        Invariant.check(expiredTo <= Math.max(committed, log.logStart()), "uncommitted records have expired");
    }

    /** Adds the commits that no image has confirmed yet. */
    void addCommits(List<RemoteCommit> commits) {
        if (context.nowMs() < nextCommitMs || (uncommitted == null && expiredTo <= log.logStart())) {
            return;
        }
        nextCommitMs = context.nowMs() + context.settings.retryMs(1);
        RemoteLog next = uncommitted == null ? log : uncommitted.log();
        commits.add(new RemoteCommit(leader.partition(), epoch, next.startingAt(expiredTo)));
    }

    boolean isExpiryDue() {
        return expiredTo <= log.logStart() && plan.mayHaveExpiredObjects() && expiryJob.isReady();
    }

    void startExpiry() {
        TierPlan asked = plan;
        expiryJob.run(() -> context.manifest(asked.log())
                .thenAcceptAsync(
                        manifest -> {
                            if (asked.topic().equals(plan.topic())) {
                                expireTo(asked.logStart(manifest));
                            }
                            expiryJob.deferByMs(context.settings.retryMs(1));
                        },
                        context.executor));
    }

    boolean isUploadDue() {
        return uncommitted == null
                && (expiredTo <= log.logStart() || expiredTo < log.remoteEnd())
                && (hasData() || (needsManifest() && context.nowMs() >= nextRewriteMs))
                && uploadJob.isReady();
    }

    private boolean hasData() {
        return plan.isUploadDue()
                || (!sweep.damaged().isEmpty()
                        && sweep.repairable(log.logStart(), leader.log().logStartOffset())
                                .isPresent());
    }

    private boolean needsManifest() {
        return plan.isManifestStale() || sweep.needsManifest();
    }

    void startUpload() {
        Invariant.check(uncommitted == null, "an upload begins before the last one is committed");
        Upload upload = new Upload(context, leader, plan, sweep);
        boolean failed = uploadJob.problem().isPresent();
        // data that cannot be uploaded must not keep deleted records in the manifest
        boolean withData = !(failed && plan.isManifestStale());
        backlog.mark(plan.offsets().lastStableOffset(), plan.nowMs());
        nextRewriteMs = context.nowMs() + context.settings.retryMs(3);
        // an empty page shows that the store is back, before the log is read again
        uploadJob.run(
                () -> (failed ? context.store.list(log.directory(), log.directory() + "z") : CompletableFuture.allOf())
                        .thenComposeAsync(_ -> upload.run(topic, withData), context.executor)
                        .thenAcceptAsync(stored -> uncommitted = stored, context.executor)
                        .exceptionallyComposeAsync(failure -> abandon(upload, failure), context.executor));
    }

    private CompletableFuture<Void> abandon(Upload upload, Throwable failure) {
        for (String key : upload.written()) {
            sweep.discard(key);
            sweep.runSoon();
        }
        uploadJob.deferByMs(context.settings.retryMs(0));
        return upload.isObsolete() ? CompletableFuture.allOf() : CompletableFuture.failedFuture(failure);
    }
}
