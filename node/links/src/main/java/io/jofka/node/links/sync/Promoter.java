package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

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

    private List<String> skipped() {
        return new LinkViews(context, link)
                .skipped().keySet().stream()
                        .filter(name -> Wildcards.matches(patterns, name))
                        .toList();
    }

    void addSkipped(List<String> notes) {
        Sentences.addIfAny(
                notes,
                "These topics were never copied, so none of their records at the source are here: %s.",
                skipped());
    }

    /** Names what a planned promotion would wait for. */
    Promotion preview() {
        return context.sources().ask(link, source -> {
            PromotionCheck check = check(source);
            List<String> notes = notes(source, check);
            check.obstacles()
                    .addAll(new GroupSync(context, link, check.copies(), check.local())
                            .run(check.offsets(), GroupSync.Mode.FOLLOW, true)
                            .errors());
            check.obstacles().addAll(new RemainingOffsets(context, link, source).copy(check, true));
            if (link.getRegistry()) {
                addSchemas(source, true, check.obstacles(), notes);
            }
            return report(check.copies(), check.obstacles(), notes);
        });
    }

    /** Waits until the copies equal the source, copies the offsets of groups, and promotes if the source has not changed meanwhile. */
    Promotion planned(int waitMs) {
        return repeat(waitMs, this::attempt);
    }

    /** Moves only these groups, once they have stopped at the source. */
    Promotion groups(List<String> groups, boolean dryRun, int waitMs) {
        if (dryRun) {
            return context.sources()
                    .ask(link, source -> new GroupPromoter(context, link, groups, source).attempt(Optional.empty()));
        }
        return repeat(waitMs, (source, announcement, obstacles) -> {
            // while a round commits, a dry run still names the other obstacles
            boolean mayCommit = !isRoundCommitting(announcement, obstacles);
            Promotion result = new GroupPromoter(context, link, groups, source)
                    .attempt(mayCommit ? Optional.of(announcement) : Optional.empty());
            obstacles.addAll(result.obstacles());
            return Optional.of(result).filter(_ -> obstacles.isEmpty());
        });
    }

    private interface Attempt {
        /** Empty if there are obstacles. */
        Optional<Promotion> run(SourceAdmin source, Announcement announcement, List<String> obstacles);
    }

    private Promotion repeat(int waitMs, Attempt attempt) {
        long deadlineNanos = nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        try (Announcement announcement = new Announcement(context, link.getName(), context.wallMs() + waitMs)) {
            announcement.renew();
            return context.sources().ask(link, source -> {
                List<String> obstacles = new ArrayList<>();
                do {
                    obstacles.clear();
                    Optional<Promotion> done = attempt.run(source, announcement, obstacles);
                    if (done.isPresent()) {
                        return done.get();
                    }
                } while (pause(deadlineNanos));
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED, "Nothing was promoted. " + String.join(" ", obstacles));
            });
        }
    }

    private Optional<Promotion> attempt(SourceAdmin source, Announcement announcement, List<String> obstacles) {
        PromotionCheck check = check(source);
        obstacles.addAll(check.obstacles());
        if (!obstacles.isEmpty()) {
            return Optional.empty();
        }
        List<String> notes = notes(source, check);
        AclSync acls = new AclSync(context, link);
        if (acls.isActive()) {
            obstacles.addAll(acls.run(source.acls()));
        }
        if (link.getRegistry()) {
            addSchemas(source, false, obstacles, notes);
        }
        if (!obstacles.isEmpty() || isRoundCommitting(announcement, obstacles)) {
            return Optional.empty();
        }
        GroupSync sync = new GroupSync(context, link, check.copies(), check.local());
        GroupSync.Result groups = sync.run(check.offsets(), GroupSync.Mode.FOLLOW, false);
        obstacles.addAll(groups.errors());
        obstacles.addAll(sync.deleteObsolete(source, check.offsets(), GroupSync.Mode.FOLLOW));
        Sentences.addIfAny(notes, "These groups have read here, and keep their own offsets: %s.", groups.kept());
        if (obstacles.isEmpty()) {
            obstacles.addAll(new RemainingOffsets(context, link, source).copy(check, false));
        }
        if (obstacles.isEmpty() && !check.isConfirmedBy(check(source))) {
            obstacles.add("Clients are still writing or committing at the source.");
        }
        if (!obstacles.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(promote(check.copies(), check.local(), notes, announcement::require));
    }

    private boolean isRoundCommitting(Announcement announcement, List<String> obstacles) {
        announcement.renew();
        boolean isCommitting = reports.get().mayBeCommitting(link.getName());
        if (isCommitting) {
            obstacles.add("A node is still copying offsets of groups, or does not answer.");
        }
        return isCommitting;
    }

    private void addSchemas(SourceAdmin source, boolean dryRun, List<String> obstacles, List<String> notes) {
        var schemas = new SchemaSync(context).run(link, source.registry(), dryRun);
        schemas.errors().stream().limit(Sentences.MAX_ITEMS).forEach(obstacles::add);
        notes.addAll(schemas.notes());
    }

    private PromotionCheck check(SourceAdmin source) {
        return PromotionCheck.run(
                context, LinkTable.require(context.table().latest(), link.getName()), patterns, source, reports.get());
    }

    private List<String> notes(SourceAdmin source, PromotionCheck check) {
        List<String> notes = new LinkNotes(context, link).of(source, check.sourceTopics());
        AclSync acls = new AclSync(context, link);
        if (acls.isActive() && acls.hasPromoted()) {
            acls.addDifferences(source.acls(), notes);
        }
        return notes;
    }

    /** Promotes what is here, without asking the source. */
    Promotion acceptingLoss(boolean dryRun) {
        List<TopicCopy> copies = selected(context.image(), link, patterns);
        var local = context.offsetsOf(copies);
        ProgressRow progress = LinkRows.progress(context.image(), link.getName());
        Map<Long, List<String>> byTime = new TreeMap<>();
        copies.forEach(
                copy -> byTime.computeIfAbsent(LinkRows.completeUntilMs(progress, copy.name()), _ -> new ArrayList<>())
                        .add(copy.name()));
        List<String> notes = new ArrayList<>();
        addSkipped(notes);
        if (progress.getErrorsCount() > 0) {
            notes.add("The link has had errors since " + Instant.ofEpochMilli(progress.getErrorsSinceMs())
                    + ", so what they name may be older, or missing. " + String.join(" ", progress.getErrorsList()));
        }
        byTime.forEach((ms, names) -> notes.add(
                ms == 0
                        ? "These copies are not known to have ever had all records of the source: "
                                + Sentences.list(names) + "."
                        : "Records that the source got after " + Instant.ofEpochMilli(ms) + " may be missing in "
                                + Sentences.list(names) + "."));
        Sentences.addIfAny(
                notes,
                "Open transactions are aborted in %s. Other partitions may have committed them.",
                local.entrySet().stream()
                        .filter(one -> one.getValue().lastStableOffset()
                                < one.getValue().highWatermark())
                        .map(one -> one.getKey() + " (offset " + one.getValue().lastStableOffset() + ")")
                        .sorted()
                        .toList());
        String copied = progress.getOffsetsMs() == 0
                ? "were copied last"
                : "they had at " + Instant.ofEpochMilli(progress.getOffsetsMs()) + " or a little later";
        notes.add("Groups continue at the offsets that " + copied
                + ", so they may read records again. Where a group has none, its auto.offset.reset decides.");
        notes.addAll(new LinkNotes(context, link).general());
        return dryRun ? report(copies, List.of(), notes) : promote(copies, local, notes, _ -> {});
    }

    private Promotion promote(
            List<TopicCopy> copies,
            Map<SourcePartition, PartitionOffsets> local,
            List<String> notes,
            Consumer<ClusterImage> precondition) {
        boolean copiedAcls = new AclSync(context, link).isActive();
        context.table().change((image, rows) -> {
            precondition.accept(image);
            for (TopicCopy copy : copies) {
                LinkedTopicRow row = LinkTables.row(image, copy.name())
                        .filter(now -> now.getTopicId().equals(copy.row().getTopicId()))
                        .filter(now -> NewTopics.isSettled(now, image))
                        .orElseThrow(() -> new ProblemException(
                                Fault.PRECONDITION_FAILED,
                                "Nothing was promoted. Topic " + copy.name() + " was deleted meanwhile."));
                rows.put(
                        LinkRows.topicKey(copy.name()),
                        row.toBuilder()
                                .setState(LinkedTopicRow.State.PROMOTED)
                                .clearDetail()
                                .clearConfigs()
                                .clearPromotedEnds()
                                .addAllPromotedEnds(ends(copy, local))
                                .clearAbortedFrom()
                                .putAllAbortedFrom(openTransactions(copy, local))
                                .build());
            }
        });
        if (copiedAcls) {
            notes.add(
                    new AclSync(context, link).isActive()
                            ? "From now on, the link copies only changes of ACLs that restrict the access to topics that are not promoted."
                            : "From now on, the link copies no changes of ACLs.");
        }
        Sentences.addIfAny(
                notes, "These topics accept records once their partitions have leaders: %s.", awaitLeaders(copies));
        return report(copies, List.of(), notes);
    }

    private static Map<Integer, Long> openTransactions(TopicCopy copy, Map<SourcePartition, PartitionOffsets> local) {
        Map<Integer, Long> starts = new HashMap<>();
        for (int number = 0; number < copy.topic().partitions().size(); number++) {
            PartitionOffsets offsets =
                    local.getOrDefault(new SourcePartition(copy.name(), number), PartitionOffsets.UNKNOWN);
            if (offsets.lastStableOffset() < offsets.highWatermark()) {
                starts.put(number, offsets.lastStableOffset());
            }
        }
        return starts;
    }

    private static List<Long> ends(TopicCopy copy, Map<SourcePartition, PartitionOffsets> local) {
        return copy.topic().partitions().stream()
                .map(one ->
                        local.getOrDefault(new SourcePartition(copy.name(), one.partition()), PartitionOffsets.UNKNOWN))
                .map(offsets -> Math.max(0, offsets.highWatermark()))
                .toList();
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

    private Promotion report(List<TopicCopy> copies, List<String> obstacles, List<String> notes) {
        Map<String, LinkedTopic> views = new LinkViews(context, link).storedTopics();
        return new Promotion(
                copies.stream()
                        .flatMap(copy -> Optional.ofNullable(views.get(copy.name())).stream())
                        .toList(),
                obstacles,
                notes);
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
