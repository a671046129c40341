package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.api.model.LinkedTopic;
import io.jofka.api.model.Promotion;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One promotion. A single change of the metadata makes all its topics writable, so it happens completely or not at all, whichever node
 * fails. Blocks.
 *
 * @param patterns of the topics
 */
record Promoter(LinkContext context, LinkRow link, List<String> patterns, Supplier<NodeReports> reports) {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How long the response waits for the leaders of the promoted topics. */
    private static final long OPEN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final String REHEARSAL = "It is writable, and is not copied until it is reset.";

    static List<TopicCopy> selected(ClusterImage image, LinkRow link, List<String> patterns) {
        return LinkRows.copies(image, link.getName()).stream()
                .filter(copy -> Wildcards.matches(patterns, copy.name()))
                .toList();
    }

    /** Whether a topic that it selects has no copy. If the source does not answer, the last round tells. */
    boolean lacksCopies() {
        try {
            SourceView source = context.sources().ask(link, admin -> SourceView.read(context, link, admin));
            return NewTopics.plan(context, link, source).uncopied(source).stream()
                    .anyMatch(topic -> Wildcards.matches(patterns, topic.name()));
        } catch (SourceException unavailable) {
            return !skipped().isEmpty();
        }
    }

    /** As of the last round. */
    List<String> skipped() {
        return new LinkViews(context, link)
                .skipped().keySet().stream()
                        .filter(name -> Wildcards.matches(patterns, name))
                        .toList();
    }

    /** Waits until the copies equal the source, copies the offsets of groups, and promotes if the source has not changed meanwhile. */
    Promotion planned(boolean dryRun, int waitMs) {
        return repeat(dryRun, waitMs, this::attempt);
    }

    /** Moves only these groups, once they have stopped at the source. */
    Promotion groups(List<String> groups, boolean dryRun, int waitMs) {
        return repeat(dryRun, waitMs, (source, announcement) -> {
            // while a round commits, a dry run still names the other obstacles
            Report report = awaitRound(announcement);
            return result(
                    List.of(),
                    report.add(new GroupPromoter(context, link, groups, source)
                            .attempt(announcement.filter(_ -> !report.hasErrors()))));
        });
    }

    /** @param attempt changes nothing without an announcement, and promotes nothing if its result has obstacles */
    private Promotion repeat(
            boolean dryRun, int waitMs, BiFunction<SourceAdmin, Optional<Announcement>, Promotion> attempt) {
        if (dryRun) {
            return context.sources().ask(link, source -> attempt.apply(source, Optional.empty()));
        }
        long deadlineNanos = nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        try (Announcement announcement = new Announcement(context, link.getName(), context.wallMs() + waitMs)) {
            announcement.renew();
            return context.sources().ask(link, source -> {
                Promotion result;
                do {
                    result = attempt.apply(source, Optional.of(announcement));
                } while (!result.obstacles().isEmpty() && pause(deadlineNanos));
                if (!result.obstacles().isEmpty()) {
                    throw new ProblemException(
                            Fault.PRECONDITION_FAILED, "Nothing was promoted. " + String.join(" ", result.obstacles()));
                }
                return result;
            });
        }
    }

    /** The steps of a planned promotion. The first one with an error ends it, while a dry run plans all of them. */
    private Promotion attempt(SourceAdmin source, Optional<Announcement> announcement) {
        boolean dryRun = announcement.isEmpty();
        PromotionCheck check = check(source);
        Report report = check.report();
        List<Supplier<Report>> steps = List.of(
                () -> new LinkNotes(context, link).of(source, check.sourceTopics()),
                () -> link.getAcls() ? AclSync.run(context, link, source.acls(), dryRun) : new Report(),
                () -> link.getRegistry() ? new SchemaSync(context).run(link, source.registry(), dryRun) : new Report(),
                () -> awaitRound(announcement),
                () -> new GroupSync(context, link, source, check.copies(), false)
                        .run(check.offsets(), GroupSync.ALL_SAFE, dryRun),
                () -> copyRemainingOffsets(source, check, dryRun),
                () -> new Report().addIf(!dryRun && !check.isConfirmedBy(check(source)), "source-in-use"));
        for (Supplier<Report> step : steps) {
            if (dryRun || !report.hasErrors()) {
                report.add(step.get());
            }
        }
        addChange(check.copies(), false, report);
        if (!dryRun && !report.hasErrors()) {
            promote(check.copies(), check.local(), false, announcement.get()::require, report);
        }
        return result(check.copies(), report);
    }

    private Report awaitRound(Optional<Announcement> announcement) {
        announcement.ifPresent(Announcement::renew);
        return new Report()
                .addIf(announcement.isPresent() && reports.get().mayBeCommitting(link.getName()), "round-running");
    }

    /** An application whose results are promoted may read other copies, and would write its last results again if its offsets were a round old. */
    private Report copyRemainingOffsets(SourceAdmin source, PromotionCheck check, boolean dryRun) {
        List<TopicCopy> copies = LinkRows.copies(context.image(), link.getName()).stream()
                .filter(copy -> copy.isFollowing() && !Wildcards.matches(patterns, copy.name()))
                .toList();
        if (copies.isEmpty() || link.getGroupsCount() == 0) {
            return new Report();
        }
        Optional<OffsetSnapshot> snapshot = OffsetSnapshot.take(context, link, source, check.source(), copies);
        if (snapshot.isEmpty()) {
            return new Report().add("offsets-without-leader");
        }
        long deadlineNanos = nanos() + CATCH_UP_NANOS;
        GroupSync groups;
        do {
            groups = new GroupSync(context, link, source, copies, false);
            if (PromotionCheck.within(groups.copies().keySet(), snapshot.get().offsets())
                    .isEmpty()) {
                return new Report();
            } else if (snapshot.get().isReached(groups.local())) {
                return groups.run(snapshot.get().offsets(), GroupSync.ALL_SAFE, dryRun);
            }
        } while (pause(deadlineNanos));
        return snapshot.get().obstacles(groups.local());
    }

    private PromotionCheck check(SourceAdmin source) {
        return PromotionCheck.run(
                context, LinkTable.require(context.table().latest(), link.getName()), patterns, source, reports.get());
    }

    /** Promotes what is here, without asking the source. */
    Promotion acceptingLoss(boolean isRehearsal, boolean dryRun) {
        List<TopicCopy> copies = selected(context.image(), link, patterns);
        var local = context.offsetsOf(copies);
        Report report = losses(copies, local).add(new LinkNotes(context, link).general());
        addChange(copies, isRehearsal, report);
        if (!dryRun) {
            promote(copies, local, isRehearsal, _ -> {}, report);
        }
        return result(copies, report);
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
                ms == 0 ? "never-complete" : "records-missing",
                Sentences.list(names),
                Instant.ofEpochMilli(ms).toString()));
        var open = Maps.filterValues(local, one -> one.lastStableOffset() < one.highWatermark()).entrySet().stream();
        report.add(
                "transactions-aborted",
                open.map(one -> one.getKey() + " (offset " + one.getValue().lastStableOffset() + ")"));
        String time = "they had at " + Instant.ofEpochMilli(progress.getOffsetsMs()) + " or a little later";
        return report.add("offsets-older", "", progress.getOffsetsMs() == 0 ? "were copied last" : time);
    }

    private void addChange(List<TopicCopy> copies, boolean isRehearsal, Report report) {
        boolean isLast = copies.size()
                == LinkRows.copies(context.image(), link.getName()).size();
        report.change("Make these topics writable: %s.", copies.stream().map(TopicCopy::name));
        report.addIf(isRehearsal, "rehearsal").addIf(isLast && !isRehearsal, "link-finished");
        report.addIf(!isLast && !isRehearsal && link.getAcls() && !link.getIsStandby(), "acls-held-back");
    }

    private void promote(
            List<TopicCopy> copies,
            Map<SourcePartition, PartitionOffsets> local,
            boolean isRehearsal,
            Consumer<ClusterImage> precondition,
            Report report) {
        context.table().change((image, rows) -> {
            precondition.accept(image);
            for (TopicCopy copy : copies) {
                LinkedTopicRow row = LinkTables.row(image, copy.name())
                        .filter(now -> now.getTopicId().equals(copy.row().getTopicId()))
                        .filter(now -> NewTopics.isSettled(now, image))
                        .orElseThrow(() -> new ProblemException(
                                Fault.PRECONDITION_FAILED,
                                "Nothing was promoted. Topic " + copy.name() + " was deleted meanwhile."));
                LinkedTopicRow.Builder promoted = row.toBuilder().setIsRehearsal(isRehearsal);
                if (row.getState() != LinkedTopicRow.State.PROMOTED) {
                    promoted.setState(LinkedTopicRow.State.PROMOTED).clearConfigs();
                    addEnds(copy, local, promoted);
                }
                // the end of a copy that has diverged does not tell which records it lacks
                String detail =
                        row.getState() == LinkedTopicRow.State.DIVERGED ? "It had diverged. " + row.getDetail() : "";
                rows.put(
                        LinkRows.topicKey(copy.name()),
                        promoted.setDetail(isRehearsal ? REHEARSAL : detail).build());
            }
            if (!isRehearsal && LinkRows.copies(image, link.getName()).size() == copies.size()) {
                rows.put(
                        LinkRows.linkKey(link.getName()),
                        LinkTable.require(image, link.getName()).toBuilder()
                                .setIsFinished(true)
                                .build());
            }
        });
        report.add("leaders-pending", awaitLeaders(copies));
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

    /** Returns the topics that are not writable in time. */
    private List<String> awaitLeaders(List<TopicCopy> copies) {
        long deadlineNanos = nanos() + OPEN_NANOS;
        List<TopicImage> waiting =
                new ArrayList<>(copies.stream().map(TopicCopy::topic).toList());
        do {
            var offsets = context.offsets(waiting);
            waiting.removeIf(topic -> topic.partitions().stream()
                    .map(one -> offsets.get(new SourcePartition(topic.name(), one.partition())))
                    .allMatch(one -> one != null && !CopyEpochs.isCopy(one.leaderEpoch())));
        } while (!waiting.isEmpty() && pause(deadlineNanos));
        return waiting.stream().map(TopicImage::name).toList();
    }

    private Promotion result(List<TopicCopy> copies, Report report) {
        Map<String, LinkedTopic> views = new LinkViews(context, link).storedTopics();
        views.keySet().retainAll(copies.stream().map(TopicCopy::name).collect(Collectors.toSet()));
        List<Finding> findings = report.findings().stream().distinct().toList();
        return new Promotion(
                List.copyOf(views.values()), report.errors(), report.notes(), report.firstChanges(), findings);
    }

    /** Returns false if the time is up. */
    private boolean pause(long deadlineNanos) {
        long leftNanos = deadlineNanos - nanos();
        LockSupport.parkNanos(Math.min(POLL_NANOS, leftNanos));
        return leftNanos > 0 && !Thread.currentThread().isInterrupted();
    }

    private long nanos() {
        return context.platform().clock().nanos();
    }
}
