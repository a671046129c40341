package io.jofka.node.links.sync;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkReport;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AclPlan;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Copies topics, settings, offsets, queues, ACLs and schemas of one link in rounds, and measures its lag. Only the online broker with the lowest id works. */
public final class LinkSync implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkSync.class.getName());
    private static final long STORE_PERIOD_MS = 30_000;
    private static final int MAX_SKIPPED = 100;
    private static final int MAX_ERROR_CHARS = 1_000;

    /** How long offsets may wait for a transaction before that is an error, and after which a partition counts as idle. */
    private static final int QUIET_ROUNDS = 6;

    /**
     * The result of the last round; zero on the nodes that do not work.
     *
     * @param lagMs how long the copy that is furthest behind has lacked records, or offsets of groups
     * @param stoppedTopics also the selected topics without a copy
     * @param promotedWrites offsets that the source has got in promoted topics
     */
    public record Figures(long lagOffsets, long lagMs, long stoppedTopics, long promotedWrites, long errors) {
        static final Figures NONE = new Figures(0, 0, 0, 0, 0);
    }

    /** The ends that the source had at a time. */
    private record Target(long ms, List<Long> ends) {}

    private final LinkContext context;
    private final String name;
    private final PeriodicThread thread;
    private final Map<UUID, Target> targets = new HashMap<>();
    private final Map<UUID, Long> reachedMs = new HashMap<>();
    private final SchemaSync schemas;
    private final OriginSync origins;
    private final QueueSync queues;
    private final long periodMs;
    private volatile boolean closed;
    private volatile boolean isCommitting;
    private volatile Report found = new Report();
    private volatile Figures figures = Figures.NONE;
    private long lagOffsets;
    private long promotedWrites;
    private Set<UUID> storedIds = Set.of();
    private long storedMs;
    private long errorsStoredMs;
    private long offsetsMs;
    private int idleRounds;

    /** Waits until the copies have reached it. */
    private Optional<OffsetSnapshot> waiting = Optional.empty();

    /** The ends, at the source, of the partitions that are behind. They have been the same for {@link #idleRounds}. */
    private Map<SourcePartition, Long> backlog = Map.of();

    public LinkSync(LinkContext context, String name, long periodMs) {
        this.context = context;
        this.name = name;
        this.schemas = new SchemaSync(context);
        this.origins = new OriginSync(context);
        this.queues = new QueueSync(context, name);
        this.periodMs = periodMs;
        this.thread = new PeriodicThread("jofka-link-sync-" + name, this::step);
    }

    public void start() {
        thread.start();
    }

    /** Adds the findings of the last round, and whether it is committing offsets of groups. Thread-safe. */
    public LinkReport addTo(LinkReport ofCopier) {
        var report = ofCopier.toBuilder().setIsCommitting(isCommitting);
        found.findings().forEach(finding -> report.addFindings(NodeReports.row(finding)));
        return report.build();
    }

    /** Thread-safe. */
    public Figures figures() {
        return figures;
    }

    private long step() {
        if (closed) {
            thread.close();
            context.sources().disconnect(name);
            return periodMs;
        }
        Optional<LinkRow> link = LinkRows.link(context.image(), name).filter(_ -> isResponsible());
        if (link.isEmpty()) {
            queues.dropWaiting();
        }
        Report report;
        try {
            report = link.map(row -> context.sources().ask(row, source -> round(row, source)))
                    .orElseGet(Report::new);
        } catch (SourceException | ProblemException e) {
            report = Report.failure(e);
        }
        if (report.hasErrors() && !found.hasErrors() && !closed) {
            String first = report.errors().getFirst();
            LOG.log(System.Logger.Level.WARNING, "Link " + name + ": " + first);
        }
        found = report.shortened();
        figures = link.map(this::measure).orElse(Figures.NONE);
        return periodMs;
    }

    private boolean isResponsible() {
        var online = context.image().nodes().stream().filter(node -> node.broker() && !node.fenced());
        return online.limit(1).anyMatch(node -> node.id() == context.platform().nodeId());
    }

    private Report round(LinkRow link, SourceAdmin admin) {
        Report report = new Report();
        boolean isCopying = !link.getPaused() && !link.getIsFinished();
        // before the topics, which tell whether the source has lost its data
        Optional<AclPlan.Source> acls = link.getAcls() && isCopying ? readAcls(admin, report) : Optional.empty();
        SourceView source = SourceView.read(context, link, admin);
        if (isCopying) {
            report.add(new TopicSync(context, link, source).run());
        }
        List<TopicCopy> copies = context.copies(link, TopicCopy::isFollowing);
        var local = context.offsetsOf(copies);
        lagOffsets = 0;
        copies.forEach(copy -> lagOffsets += source.lag(copy, local).orElse(0L));
        var promoted = Maps.filterValues(LinkRows.topics(context.image(), name), TopicCopy::isPromoted);
        promotedWrites = 0;
        promoted.forEach((topic, row) ->
                promotedWrites += source.writtenSince(topic, row).orElse(0L));
        Set<String> atSource =
                Sets.intersection(promoted.keySet(), source.topics().keySet());
        if (link.getIsStandby()
                && LinkRows.copies(context.image(), name).isEmpty()
                && !atSource.isEmpty()
                && source.copies().containsAll(atSource)) {
            // the source follows this cluster, so there is nothing left to watch
            new LinkService(context).delete(name);
            return report;
        } else if (link.getPaused()) {
            return report;
        }
        observe(copies, source, local);
        storeSkipped(source.uncopied());
        try {
            if (!copies.isEmpty() && link.getGroupsCount() > 0) {
                report.add(copyOffsets(link, admin, source, copies));
            }
        } finally {
            storeIfDue();
        }
        if (link.getIsStandby()) {
            report.add(queues.round(link, admin, source));
        }
        // a promotion may have finished the link meanwhile
        LinkRow now = origins.run(link, admin);
        if (!now.getIsFinished()) {
            report.add(origins.cycles(now));
            acls.filter(_ -> origins.copiesAcls(now))
                    .ifPresent(read -> report.add(AclSync.run(context, now, read, false)));
        }
        // the records of a forgotten producer need their schemas, and the old cluster will not stay
        if (origins.copiesSchemas(now) && (!now.getIsFinished() || (!now.getIsStandby() && promotedWrites > 0))) {
            report.add(copySchemas(now, admin));
        }
        storeFindings(report.shortened());
        return report;
    }

    /** Commits the newest snapshot that the copies have reached. An older one is kept until they have, since they may never catch up with a new one. */
    private Report copyOffsets(LinkRow link, SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        Optional<OffsetSnapshot> newer = OffsetSnapshot.take(admin, source, copies);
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
            if (LinkRows.isPromoting(context.table().latest(), name, context.wallMs())) {
                return new Report();
            }
            Report report = groups.run(
                    snapshot.offsets(), isReached ? GroupSync.ALL_SAFE : newerThanBacklog(groups, snapshot), false);
            if (isReached) {
                offsetsMs = snapshot.takenMs();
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
        var times = groups.source().maxTimestamps(behind.keySet());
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

    private Report copySchemas(LinkRow link, SourceAdmin admin) {
        try {
            return schemas.runIfDue(link, admin.registry());
        } catch (SourceException e) {
            // the next round reads the file of the connection again
            context.sources().disconnect(name);
            return Report.failure(e);
        }
    }

    /** ACLs that cannot be read do not hold up the rest. */
    private static Optional<AclPlan.Source> readAcls(SourceAdmin admin, Report report) {
        try {
            return Optional.of(admin.acls());
        } catch (SourceException e) {
            report.add(Report.failure(e));
            return Optional.empty();
        }
    }

    private Figures measure(LinkRow link) {
        ClusterImage image = context.image();
        ProgressRow stored = LinkRows.progress(image, name);
        long copiedMs = link.getGroupsCount() > 0 ? Math.max(offsetsMs, stored.getOffsetsMs()) : Long.MAX_VALUE;
        long lagMs = 0;
        long stopped = stored.getSkippedCount();
        for (TopicCopy copy : LinkRows.copies(image, name)) {
            if (copy.isFollowing()) {
                long completeMs = Math.min(copiedMs, completeUntilMs(copy, stored));
                lagMs = Math.max(lagMs, context.wallMs() - Math.max(copy.row().getSinceMs(), completeMs));
            } else {
                stopped++;
            }
        }
        return new Figures(
                lagOffsets, lagMs, stopped, promotedWrites, found.errors().size());
    }

    /** Finds out until when each of the following copies has all that its source had. */
    private void observe(List<TopicCopy> copies, SourceView source, Map<SourcePartition, PartitionOffsets> local) {
        Set<UUID> ids = TopicCopy.ids(copies);
        targets.keySet().retainAll(ids);
        reachedMs.keySet().retainAll(ids);
        for (TopicCopy copy : copies) {
            removeIfReached(copy, local);
            source.of(copy)
                    .flatMap(source::endsOf)
                    .ifPresent(ends -> targets.putIfAbsent(copy.id(), new Target(source.askedMs(), ends)));
            removeIfReached(copy, local);
        }
    }

    private void removeIfReached(TopicCopy copy, Map<SourcePartition, PartitionOffsets> local) {
        Target target = targets.get(copy.id());
        if (target != null
                && IntStream.range(0, target.ends().size())
                        .allMatch(number -> target.ends().get(number)
                                <= local.getOrDefault(
                                                new SourcePartition(copy.name(), number), PartitionOffsets.UNKNOWN)
                                        .highWatermark())) {
            reachedMs.put(copy.id(), target.ms());
            targets.remove(copy.id());
        }
    }

    /** 0 if the copy has never had all records. */
    private long completeUntilMs(TopicCopy copy, ProgressRow stored) {
        return Math.max(reachedMs.getOrDefault(copy.id(), 0L), LinkRows.completeUntilMs(stored, copy.name()));
    }

    /** A failover cannot ask the source which topics it leaves behind. */
    private void storeSkipped(List<SourceTopic> topics) {
        Map<String, Integer> skipped = topics.stream()
                .limit(MAX_SKIPPED)
                .collect(Collectors.toMap(SourceTopic::name, SourceTopic::partitionCount));
        if (!LinkRows.progress(context.image(), name).getSkippedMap().equals(skipped)) {
            update((_, row) -> row.clearSkipped().putAllSkipped(skipped));
        }
    }

    /** A failover must name what was not copied before the source was lost. Changing texts are stored only now and then. */
    private void storeFindings(Report found) {
        List<String> errors = Lists.transform(found.errors(), text -> Ascii.truncate(text, MAX_ERROR_CHARS, "..."));
        List<String> notes = Lists.transform(found.notes(), text -> Ascii.truncate(text, MAX_ERROR_CHARS, "..."));
        ProgressRow stored = LinkRows.progress(context.image(), name);
        long nowMs = context.wallMs();
        boolean isEqual = errors.equals(stored.getErrorsList()) && notes.equals(stored.getNotesList());
        if (errors.size() != stored.getErrorsCount()
                || notes.size() != stored.getNotesCount()
                || (!isEqual && Math.abs(nowMs - errorsStoredMs) >= STORE_PERIOD_MS)) {
            update((_, row) -> row.setErrorsSinceMs(row.getErrorsCount() == 0 ? nowMs : row.getErrorsSinceMs())
                    .clearErrors()
                    .addAllErrors(errors)
                    .clearNotes()
                    .addAllNotes(notes));
            errorsStoredMs = nowMs;
        }
    }

    private void update(BiFunction<ClusterImage, ProgressRow.Builder, ProgressRow.Builder> change) {
        context.table().change((image, rows) -> {
            if (LinkRows.link(image, name).isPresent()) {
                rows.put(LinkRows.progressKey(name), change.apply(image, LinkRows.progress(image, name).toBuilder()));
            }
        });
    }

    /** Most topics share one time, so the row stays small. */
    private void storeIfDue() {
        boolean isRecent = Math.abs(context.wallMs() - storedMs) < STORE_PERIOD_MS;
        if (reachedMs.isEmpty() || (isRecent && storedIds.containsAll(reachedMs.keySet()))) {
            return;
        }
        update((image, row) -> {
            ProgressRow stored = row.build();
            Map<String, Long> times = LinkRows.copies(image, name).stream()
                    .collect(Collectors.toMap(TopicCopy::name, copy -> completeUntilMs(copy, stored)));
            long newest = times.values().stream().reduce(0L, Math::max);
            long shared = times.values().stream()
                    .filter(ms -> newest - ms < STORE_PERIOD_MS / 2)
                    .reduce(newest, Math::min);
            times.values().removeIf(ms -> ms >= shared);
            row.setCompleteUntilMs(shared).setOffsetsMs(Math.max(offsetsMs, stored.getOffsetsMs()));
            return row.clearBehind().putAllBehind(times);
        });
        storedIds = Set.copyOf(reachedMs.keySet());
        storedMs = context.wallMs();
    }

    /** The thread disconnects and ends after its current round. */
    @Override
    public void close() {
        closed = true;
        thread.wake();
    }
}
