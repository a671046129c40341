package io.jofka.node.links.sync;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.api.model.Promotion;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One promotion. A single change of the metadata makes all its topics writable, so it happens completely or not at all, whichever node
 * fails. Blocks. Not thread-safe.
 */
public final class Promoter {
    /** How long the response waits for the leaders of the promoted topics. */
    private static final long OPEN_MS = 30_000;

    /** How long an announcement lasts for the last steps of a promotion. */
    private static final long GRACE_MS = 60_000;

    private static final long CATCH_UP_MS = 5_000;
    private static final String REHEARSAL =
            "Until it is reset, it is not copied, and the groups that ran in the rehearsal keep their own offsets.";

    private final LinkContext context;
    private final LinkRow link;
    private final List<String> patterns;
    private final boolean dryRun;
    private final LinkViews views;
    private final QueueSync queues;
    private long deadlineMs;
    private long expiryMs; // of its last announcement; 0 if it has made none

    Promoter(LinkContext context, LinkRow link, List<String> patterns, boolean dryRun) {
        this.context = context;
        this.link = link;
        this.patterns = patterns;
        this.dryRun = dryRun;
        this.views = new LinkViews(context, link);
        this.queues = new QueueSync(context, link.getName());
    }

    /** Repeating it after a success changes nothing. */
    public Promotion topics(boolean acceptsLoss, boolean isRehearsal, int waitMs) {
        Set<String> known = views.storedTopics(Map.of()).keySet();
        requireMatches(known, pattern -> "Link '" + link.getName() + "' has no copy that matches '" + pattern + "'.");
        List<TopicCopy> copies = context.copies(link, copy -> selects(copy.name()));
        if (copies.isEmpty() && (acceptsLoss || !lacksCopies())) {
            Report report =
                    new Report().add("promoted-already").add("never-copied", acceptsLoss ? skipped() : List.of());
            return result(Sets.filter(known, this::selects), report);
        }
        return acceptsLoss ? acceptingLoss(copies, isRehearsal) : repeat(waitMs, this::attempt);
    }

    /** Moves only the groups, once they have stopped at the source. */
    public Promotion groups(int waitMs) {
        return repeat(waitMs, source -> {
            // while a round commits, a dry run still names the other obstacles
            Report report = awaitRound();
            return result(List.of(), report.add(moveGroups(source, !dryRun && !report.hasErrors())));
        });
    }

    private boolean selects(String name) {
        return Wildcards.matches(patterns, name);
    }

    private void requireMatches(Set<String> names, UnaryOperator<String> problem) {
        for (String one : patterns) {
            LinkTable.check(names.stream().anyMatch(name -> Wildcards.matches(List.of(one), name)), problem.apply(one));
        }
    }

    /** Whether a topic that it selects has no copy. If the source does not answer, the last round tells. */
    private boolean lacksCopies() {
        try {
            return SourceView.ask(context, link).uncopied().stream().anyMatch(topic -> selects(topic.name()));
        } catch (SourceException unavailable) {
            return !skipped().isEmpty();
        }
    }

    /** As of the last round. */
    private Set<String> skipped() {
        return Sets.filter(views.skipped().keySet(), this::selects);
    }

    /** @param attempt promotes nothing if its result has obstacles */
    private Promotion repeat(int waitMs, Function<SourceAdmin, Promotion> attempt) {
        if (dryRun) {
            return context.sources().ask(link, attempt);
        }
        deadlineMs = context.wallMs() + waitMs;
        try {
            announce();
            Predicate<Promotion> isDone = result -> result.findings().stream().noneMatch(Finding::blocks);
            Function<SourceAdmin, Promotion> attempts =
                    source -> context.poll(deadlineMs - context.wallMs(), () -> attempt.apply(source), isDone);
            Promotion last = context.sources().ask(link, attempts);
            LinkTable.check(
                    isDone.test(last),
                    "Nothing was promoted. " + String.join(" ", Finding.texts(last.findings(), true)));
            return last;
        } finally {
            context.table().change((image, rows) -> {
                var own = LinkRows.link(image, link.getName()).filter(row -> row.getPromotingUntilMs() == expiryMs);
                own.ifPresent(row -> rows.putLink(row.toBuilder().clearPromotingUntilMs()));
            });
        }
    }

    /** Tells all nodes that a planned promotion is in progress. That expires by itself, in case this node fails. */
    private void announce() {
        expiryMs = Math.max(deadlineMs, context.wallMs()) + GRACE_MS;
        context.table().changeLink(link.getName(), row -> row.setPromotingUntilMs(expiryMs));
    }

    /** Throws unless the last announcement, if it has made one, has been in force all the time. */
    private void requireAnnounced(ClusterImage image) {
        long untilMs = LinkTable.require(image, link.getName()).getPromotingUntilMs();
        LinkTable.check(
                expiryMs == 0 || (untilMs == expiryMs && untilMs > context.wallMs()),
                "Nothing was promoted. Another promotion of the link has begun, or the source took too long to answer.");
    }

    /** Moves all of them, or none if the report has errors. */
    private Report moveGroups(SourceAdmin source, boolean mayApply) {
        var sync = new GroupSync(context, link, source, LinkRows.withPromoted(context.image(), link.getName()), true);
        Set<String> topics = sync.copies().keySet();
        List<SourceAdmin.Group> groups = source.groups(this::selects);
        var offsets = PromotionCheck.within(topics, source.offsets(groups, false));
        requireMatches(
                offsets.keySet(),
                one -> "No group of the source that matches '" + one + "' has offsets in the topics of the link.");
        if (offsets.size() > LinkTable.ROWS_PER_CHANGE) {
            String problem = "At most " + LinkTable.ROWS_PER_CHANGE + " groups can be promoted at once.";
            throw new ProblemException(Fault.POLICY_VIOLATION, problem);
        }
        SourceView view = SourceView.read(context, link, source);
        Set<String> read = new HashSet<>();
        List<SourcePartition> ahead = new ArrayList<>();
        offsets.values()
                .forEach(ofGroup -> ofGroup.forEach((partition, committed) -> {
                    read.add(partition.topic());
                    PartitionOffsets here = sync.local().getOrDefault(partition, PartitionOffsets.UNKNOWN);
                    if (committed.offset() > here.highWatermark()) {
                        ahead.add(partition);
                    }
                }));
        var different =
                Maps.filterValues(sync.copies(), one -> read.contains(one.name()) && !hasSameRecords(view, one));
        Report report = new Report().add("records-differ", different.keySet().stream());
        report.add("groups-ahead", ahead.stream());
        PromotionCheck.requireStopped(source, groups, topics, offsets, report);
        boolean applies = mayApply
                && !report.hasErrors()
                && !sync.run(offsets, GroupSync.ALL_SAFE, true).hasErrors();
        report.add(sync.run(offsets, GroupSync.ALL_SAFE, !applies));
        if (applies && !report.hasErrors()) {
            context.table().change((image, rows) -> {
                requireAnnounced(image);
                offsets.forEach((group, atSource) -> rows.put(
                        LinkRows.groupKey(link.getName(), group),
                        MovedGroupRow.newBuilder().putAllChecksums(GroupOwners.checksums(atSource))));
            });
        }
        return report.add("groups-promoted", offsets.keySet());
    }

    private static boolean hasSameRecords(SourceView view, TopicCopy copy) {
        boolean isUnchanged = view.writtenSince(copy.name(), copy.row()).equals(Optional.of(0L));
        return view.of(copy).isPresent() && (TopicCopy.isPromoted(copy.row()) ? isUnchanged : copy.isFollowing());
    }

    /**
     * Checks that the copies equal the source, copies the offsets of groups, and promotes if the source has not changed meanwhile. The first
     * step with an error ends it, while a dry run plans all of them.
     */
    private Promotion attempt(SourceAdmin source) {
        Supplier<PromotionCheck> compare = () -> PromotionCheck.run(context, link.getName(), this::selects, source);
        PromotionCheck check = compare.get();
        Report report = check.report();
        Supplier<ByteString> readQueues =
                () -> link.getIsStandby() ? queues.read(source, check.copies()) : ByteString.EMPTY;
        Supplier<ByteString> queueState = Suppliers.memoize(readQueues::get);
        List<Supplier<Report>> steps = List.of(
                () -> views.notes(source, check.sourceTopics()),
                () -> new OriginSync(context)
                        .cycles(link.toBuilder()
                                .setOrigins(OriginSync.ask(source).getOrigins())
                                .build()),
                () -> context.queues().obstacles(queueState.get()),
                () -> link.getAcls() ? AclSync.run(context, link, source.acls(), dryRun) : new Report(),
                () -> link.getRegistry() ? new SchemaSync(context).run(link, source.registry(), dryRun) : new Report(),
                this::awaitRound,
                () -> new GroupSync(context, link, source, check.copies(), false)
                        .run(check.offsets(), GroupSync.ALL_SAFE, dryRun),
                () -> copyRemainingOffsets(source, check),
                () -> restoreQueues(queueState.get(), check.copies(), check.local(), false),
                () -> new Report()
                        .addIf(
                                !dryRun
                                        && !(check.isConfirmedBy(compare.get())
                                                && queueState.get().equals(readQueues.get())),
                                "source-in-use"));
        for (Supplier<Report> step : steps) {
            if (dryRun || !report.hasErrors()) {
                report.add(step.get());
            }
        }
        addChange(check.copies(), false, report);
        if (!dryRun && !report.hasErrors()) {
            promote(check.copies(), check.local(), false, report);
        }
        return result(TopicCopy.names(check.copies()), report);
    }

    /** Before the topics become writable, which lets the queues run. So no failure leaves promoted topics without their queues. */
    private Report restoreQueues(
            ByteString state,
            List<TopicCopy> copies,
            Map<SourcePartition, PartitionOffsets> local,
            boolean isRehearsal) {
        return link.getIsStandby() ? queues.restore(state, copies, local, isRehearsal, dryRun) : new Report();
    }

    private Report awaitRound() {
        if (dryRun) {
            return new Report();
        }
        announce();
        return new Report().addIf(NodeReports.collect(context).mayBeCommitting(link.getName()), "round-running");
    }

    /** An application whose results are promoted may read other copies, and would write its last results again if its offsets were a round old. */
    private Report copyRemainingOffsets(SourceAdmin source, PromotionCheck check) {
        List<TopicCopy> copies = context.copies(link, copy -> copy.isFollowing() && !selects(copy.name()));
        if (copies.isEmpty() || link.getGroupsCount() == 0) {
            return new Report();
        }
        var snapshot = OffsetSnapshot.take(source, check.source(), copies).orElse(null);
        Set<String> names = Set.copyOf(TopicCopy.names(copies));
        if (snapshot == null || PromotionCheck.within(names, snapshot.offsets()).isEmpty()) {
            return new Report().addIf(snapshot == null, "offsets-without-leader");
        }
        Supplier<GroupSync> read = () -> new GroupSync(context, link, source, copies, false);
        GroupSync groups = context.poll(CATCH_UP_MS, read, one -> snapshot.isReached(one.local()));
        Report obstacles = snapshot.obstacles(groups.local());
        return obstacles.hasErrors() ? obstacles : groups.run(snapshot.offsets(), GroupSync.ALL_SAFE, dryRun);
    }

    /** Promotes what is here, without asking the source. */
    private Promotion acceptingLoss(List<TopicCopy> copies, boolean isRehearsal) {
        var local = context.offsetsOf(copies);
        Report report = losses(copies, local).add(views.notes());
        report.add(restoreQueues(queues.stored(), copies, local, isRehearsal));
        addChange(copies, isRehearsal, report);
        if (!dryRun) {
            promote(copies, local, isRehearsal, report);
        }
        return result(TopicCopy.names(copies), report);
    }

    /** What a promotion without the source loses, from what the last rounds have stored. */
    private Report losses(List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local) {
        ProgressRow progress = LinkRows.progress(context.image(), link.getName());
        Report report = new Report().add("never-copied", skipped());
        if (progress.getErrorsCount() > 0) {
            String since = Instant.ofEpochMilli(progress.getErrorsSinceMs()).toString();
            report.add("link-had-errors", since, String.join(" ", progress.getErrorsList()));
        }
        progress.getNotesList().forEach(note -> report.add("sites-differ", "", note));
        Map<Long, List<String>> byTime = new TreeMap<>();
        for (TopicCopy copy : copies) {
            long completeMs = LinkRows.completeUntilMs(progress, copy.name());
            byTime.computeIfAbsent(completeMs, _ -> new ArrayList<>()).add(copy.name());
            if (!copy.isFollowing()) {
                report.add("stopped-copy-promoted", copy.name(), copy.stopReason());
            }
        }
        byTime.forEach((ms, names) -> report.add(
                ms == 0 ? "never-complete" : "records-missing", Sentences.list(names), "" + Instant.ofEpochMilli(ms)));
        var open = Maps.filterValues(local, one -> one.lastStableOffset() < one.highWatermark());
        report.add(
                "transactions-aborted",
                open.entrySet().stream()
                        .map(one -> one.getKey() + " (offset " + one.getValue().lastStableOffset() + ")"));
        String time = "they had at " + Instant.ofEpochMilli(progress.getOffsetsMs()) + " or a little later";
        return report.add("offsets-older", "", progress.getOffsetsMs() == 0 ? "were copied last" : time);
    }

    private void addChange(List<TopicCopy> copies, boolean isRehearsal, Report report) {
        boolean isLast = copies.size() == context.copies(link, _ -> true).size();
        report.change("Make these topics writable: %s.", TopicCopy.names(copies));
        report.addIf(isRehearsal, "rehearsal").addIf(isLast && !isRehearsal, "link-finished");
        report.addIf(!isLast && !isRehearsal && link.getAcls() && !link.getIsStandby(), "acls-held-back");
    }

    private void promote(
            List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local, boolean isRehearsal, Report report) {
        context.table().change((image, rows) -> {
            requireAnnounced(image);
            for (TopicCopy copy : copies) {
                var now = LinkedTopics.row(image, copy.name()).filter(one -> SourceView.isSettled(one, image));
                LinkedTopicRow row = now.orElse(LinkedTopicRow.getDefaultInstance());
                boolean isSame = row.getTopicId().equals(copy.row().getTopicId());
                LinkTable.check(isSame, "Nothing was promoted. Topic " + copy.name() + " was deleted meanwhile.");
                LinkedTopicRow.Builder promoted = row.toBuilder().setIsRehearsal(isRehearsal);
                if (row.getState() != LinkedTopicRow.State.PROMOTED) {
                    promoted.setState(LinkedTopicRow.State.PROMOTED).clearConfigs();
                    addEnds(copy, local, promoted);
                }
                // the end of a copy that has diverged does not tell which records it lacks
                String detail =
                        row.getState() == LinkedTopicRow.State.DIVERGED ? "It had diverged. " + row.getDetail() : "";
                rows.put(LinkRows.topicKey(copy.name()), promoted.setDetail(isRehearsal ? REHEARSAL : detail));
            }
            if (!isRehearsal && LinkRows.copies(image, link.getName()).size() == copies.size()) {
                rows.putLink(
                        LinkTable.require(image, link.getName()).toBuilder().setIsFinished(true));
                LinkRows.queueRows(image, link.getName()).keySet().forEach(rows::remove);
            }
        });
        List<TopicImage> waiting = new ArrayList<>(Lists.transform(copies, TopicCopy::topic));
        report.add("leaders-pending", context.poll(OPEN_MS, () -> removeWritable(waiting), List::isEmpty));
    }

    private static void addEnds(
            TopicCopy copy, Map<SourcePartition, PartitionOffsets> local, LinkedTopicRow.Builder row) {
        for (int number = 0; number < copy.topic().partitions().size(); number++) {
            PartitionOffsets at =
                    local.getOrDefault(new SourcePartition(copy.name(), number), PartitionOffsets.UNKNOWN);
            row.addPromotedEnds(Math.max(0, at.highWatermark()));
            if (at.lastStableOffset() < at.highWatermark()) {
                row.putAbortedFrom(number, at.lastStableOffset());
            }
        }
    }

    /** Returns the names of the others. */
    private List<String> removeWritable(List<TopicImage> waiting) {
        var offsets = context.offsets(waiting);
        waiting.removeIf(topic -> topic.partitions().stream()
                .map(one -> offsets.get(new SourcePartition(topic.name(), one.partition())))
                .allMatch(one -> one != null && !CopyEpochs.isCopy(one.leaderEpoch())));
        return waiting.stream().map(TopicImage::name).toList();
    }

    private Promotion result(Collection<String> names, Report report) {
        var topics = Maps.filterKeys(views.storedTopics(Map.of()), Set.copyOf(names)::contains)
                .values();
        List<Finding> findings = report.findings().stream().distinct().toList();
        return new Promotion(List.copyOf(topics), report.firstChanges(), findings);
    }
}
