package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.Outcome;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.admin.OffsetSpec;

/** Decides in each round which offsets of the source's groups the copies have the results for, and commits them. Not thread-safe. */
final class OffsetRounds {
    /** How long offsets may wait for a transaction before that is an error, and after which a partition counts as idle. */
    private static final int QUIET_ROUNDS = 6;

    private final LinkContext context;

    private final long periodMs;
    private volatile boolean isCommitting;

    /** Waits until the copies have reached it. */
    private Optional<OffsetSnapshot> waiting = Optional.empty();

    /** The ends, at the source, of the partitions that are behind, and for how many rounds they have been the same. */
    private Map<SourcePartition, Long> backlog = Map.of();

    private int idleRounds;
    private long copiedMs;

    OffsetRounds(LinkContext context, long periodMs) {
        this.context = context;

        this.periodMs = periodMs;
    }

    /** Thread-safe. */
    boolean isCommitting() {
        return isCommitting;
    }

    /** When the source had the offsets that were copied last; 0 if none were. */
    long copiedMs(ProgressRow stored) {
        return Math.max(copiedMs, stored.getOffsetsMs());
    }

    /** Commits the newest snapshot that the copies have reached. An older one is kept until they have, since they may never catch up with a new one. */
    Report run(LinkRow link, SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        Optional<OffsetSnapshot> newer = OffsetSnapshot.take(context, link, admin, source, copies);
        GroupSync groups = new GroupSync(context, link, admin, copies, false);
        var local = groups.local();
        Optional<OffsetSnapshot> older = waiting.filter(one -> one.appliesTo(copies)
                && newer.filter(later -> one.isOutdatedBy(later, local)).isEmpty());
        Optional<OffsetSnapshot> reached =
                newer.filter(one -> one.isReached(local)).or(() -> older.filter(one -> one.isReached(local)));
        waiting = reached.isEmpty() ? older.or(() -> newer) : newer.filter(one -> !one.isReached(local));
        Report report = reached.or(() -> newer)
                .map(one -> commit(groups, one, reached.isPresent()))
                .orElseGet(() -> new Report().add("offsets-without-leader"));
        // the lag already shows a copy that is behind
        waiting.filter(one -> one.behind(local).isEmpty() && context.wallMs() - one.takenMs() > QUIET_ROUNDS * periodMs)
                .ifPresent(one -> report.add(one.obstacles(local)));
        return report;
    }

    /**
     * These offsets must not overwrite the newer ones of a promotion. This node announces the commit and then looks for a promotion; a
     * promotion announces itself and then asks the nodes. So at least one of them sees the other.
     */
    private Report commit(GroupSync groups, OffsetSnapshot snapshot, boolean isReached) {
        isCommitting = true;
        try {
            if (LinkRows.isPromoting(context.table().latest(), groups.link().getName(), context.wallMs())) {
                return new Report();
            }
            Report report = groups.run(
                    snapshot.offsets(), isReached ? GroupSync.ALL_SAFE : newerThanBacklog(groups, snapshot), false);
            if (isReached) {
                copiedMs = snapshot.takenMs();
            }
            return report;
        } finally {
            isCommitting = false;
        }
    }

    /** Partitions that are behind but idle, as after a bulk load, cannot hold the results of records that are newer than all of theirs. */
    private BiPredicate<SourcePartition, Long> newerThanBacklog(GroupSync groups, OffsetSnapshot snapshot) {
        Map<SourcePartition, Long> behind = Maps.toMap(
                snapshot.behind(groups.local()), one -> snapshot.ends().getOrDefault(one, 0L));
        idleRounds = backlog.entrySet().containsAll(behind.entrySet()) ? idleRounds + 1 : 0;
        backlog = behind;
        if (idleRounds < QUIET_ROUNDS
                || !snapshot.heldByTransactions(groups.local()).isEmpty()) {
            return (_, _) -> false;
        }
        var newest = groups.source().list(behind.keySet(), OffsetSpec.maxTimestamp(), false);
        var times = newest.values().stream().mapToLong(one -> one.timestamp()).summaryStatistics();
        if (times.getCount() < Math.max(1, behind.size()) || times.getMin() < 0) {
            return (_, _) -> false;
        }
        var later = new OffsetService.Query.AtTime(times.getMax() + 1);
        OffsetService service = context.platform().partitions().offsets();
        return (partition, from) ->
                service.find(groups.id(partition), later, FetchService.Isolation.READ_UNCOMMITTED, -1)
                                instanceof Outcome.Ok<TimestampedOffset>(TimestampedOffset first)
                        && first.offset() >= 0
                        && first.offset() <= from;
    }
}
