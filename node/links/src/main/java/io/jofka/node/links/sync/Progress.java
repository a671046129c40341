package io.jofka.node.links.sync;

import com.google.common.base.Ascii;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds out until when each copy of a link has all that its source had, and stores that now and then. Not thread-safe. */
final class Progress {
    private static final long STORE_PERIOD_MS = 30_000;

    private static final int MAX_SKIPPED = 100;
    private static final int MAX_ERROR_CHARS = 1_000;

    /** The ends that the source had at a time. */
    private record Target(long ms, List<Long> ends) {}

    private final LinkContext context;
    private final String link;
    private final Map<UUID, Target> targets = new HashMap<>();
    private final Map<UUID, Long> reachedMs = new HashMap<>();
    private Set<UUID> storedIds = Set.of();
    private long storedMs;
    private long offsetsMs;
    private long errorsStoredMs;

    Progress(LinkContext context, String link) {
        this.context = context;
        this.link = link;
    }

    /** @param copies those that are following */
    void observe(List<TopicCopy> copies, SourceView source, Map<SourcePartition, PartitionOffsets> local) {
        Set<UUID> ids = copies.stream().map(copy -> copy.topic().id()).collect(Collectors.toSet());
        targets.keySet().retainAll(ids);
        reachedMs.keySet().retainAll(ids);
        for (TopicCopy copy : copies) {
            removeIfReached(copy, local);
            source.of(copy.name(), copy.row())
                    .flatMap(source::endsOf)
                    .ifPresent(ends -> targets.putIfAbsent(copy.topic().id(), new Target(source.askedMs(), ends)));
            removeIfReached(copy, local);
        }
    }

    private void removeIfReached(TopicCopy copy, Map<SourcePartition, PartitionOffsets> local) {
        Target target = targets.get(copy.topic().id());
        if (target != null
                && IntStream.range(0, target.ends().size())
                        .allMatch(number -> target.ends().get(number)
                                <= local.getOrDefault(
                                                new SourcePartition(copy.name(), number), PartitionOffsets.UNKNOWN)
                                        .highWatermark())) {
            reachedMs.put(copy.topic().id(), target.ms());
            targets.remove(copy.topic().id());
        }
    }

    /** 0 if the copy has never had all records. */
    long completeUntilMs(TopicCopy copy, ProgressRow stored) {
        return Math.max(reachedMs.getOrDefault(copy.topic().id(), 0L), LinkRows.completeUntilMs(stored, copy.name()));
    }

    void offsetsCopied(long takenMs) {
        offsetsMs = takenMs;
    }

    /** When the source had the offsets of groups that were copied last; 0 if none were. */
    long offsetsMs(ProgressRow stored) {
        return Math.max(offsetsMs, stored.getOffsetsMs());
    }

    /** A failover cannot ask the source which topics it leaves behind. */
    void storeSkipped(List<SourceTopic> topics) {
        Map<String, Integer> skipped = topics.stream()
                .limit(MAX_SKIPPED)
                .collect(Collectors.toMap(SourceTopic::name, SourceTopic::partitionCount));
        if (!LinkRows.progress(context.image(), link).getSkippedMap().equals(skipped)) {
            update(row -> row.clearSkipped().putAllSkipped(skipped));
        }
    }

    /** A failover must name what was not copied before the source was lost. Changing texts are stored only now and then. */
    void storeFindings(Report found) {
        List<String> errors = cut(found.errors());
        List<String> notes = cut(found.notes());
        ProgressRow stored = LinkRows.progress(context.image(), link);
        long nowMs = context.wallMs();
        boolean isEqual = errors.equals(stored.getErrorsList()) && notes.equals(stored.getNotesList());
        if (errors.size() != stored.getErrorsCount()
                || notes.size() != stored.getNotesCount()
                || (!isEqual && Math.abs(nowMs - errorsStoredMs) >= STORE_PERIOD_MS)) {
            update(row -> row.setErrorsSinceMs(row.getErrorsCount() == 0 ? nowMs : row.getErrorsSinceMs())
                    .clearErrors()
                    .addAllErrors(errors)
                    .clearNotes()
                    .addAllNotes(notes));
            errorsStoredMs = nowMs;
        }
    }

    private static List<String> cut(List<String> texts) {
        return texts.stream()
                .map(text -> Ascii.truncate(text, MAX_ERROR_CHARS, "..."))
                .toList();
    }

    private void update(UnaryOperator<ProgressRow.Builder> change) {
        context.table()
                .change((image, rows) -> LinkRows.link(image, link)
                        .ifPresent(_ -> rows.put(
                                LinkRows.progressKey(link),
                                change.apply(LinkRows.progress(image, link).toBuilder())
                                        .build())));
    }

    /** Most topics share one time, so the row stays small. */
    void storeIfDue() {
        if (reachedMs.isEmpty()
                || (storedIds.containsAll(reachedMs.keySet())
                        && Math.abs(context.wallMs() - storedMs) < STORE_PERIOD_MS)) {
            return;
        }
        context.table().change((image, rows) -> {
            ProgressRow stored = LinkRows.progress(image, link);
            Map<String, Long> times = LinkRows.copies(image, link).stream()
                    .collect(Collectors.toMap(TopicCopy::name, copy -> completeUntilMs(copy, stored)));
            long newest = times.values().stream().reduce(0L, Math::max);
            long shared = times.values().stream()
                    .filter(ms -> newest - ms < STORE_PERIOD_MS / 2)
                    .reduce(newest, Math::min);
            times.values().removeIf(ms -> ms >= shared);
            if (LinkRows.link(image, link).isPresent()) {
                rows.put(
                        LinkRows.progressKey(link),
                        stored.toBuilder()
                                .setCompleteUntilMs(shared)
                                .setOffsetsMs(offsetsMs(stored))
                                .clearBehind()
                                .putAllBehind(times)
                                .build());
            }
        });
        storedIds = Set.copyOf(reachedMs.keySet());
        storedMs = context.wallMs();
    }
}
