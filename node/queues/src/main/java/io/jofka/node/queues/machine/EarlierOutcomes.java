package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import com.google.common.collect.Maps;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.LabelledRanges;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.queues.proto.Summary;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts the outcomes of formats 1 and 2. They are positions under keys without a
 * topic, whose partition is a slot: 0 has the summary, 1 to 1,000 the last endings, and then causes and minutes take turns.
 */
final class EarlierOutcomes {
    /** The number of the present format in a position. */
    static final int PRESENT_FORMAT = 3;

    private static final int FIRST_CAUSES = 1_001;

    /** A range with a cause or a minute. */
    private record Labelled(long first, long end, long label) {}

    private final QueueState queue;

    /** What the log has, until it is converted. */
    private final Map<Integer, Position> replayed = new TreeMap<>();

    private final Map<TopicPartition, Position> positions = new HashMap<>();
    private final BitSet storedSlots = new BitSet();

    EarlierOutcomes(QueueState queue) {
        this.queue = queue;
    }

    static boolean owns(StoredKey key) {
        return key.hasPosition()
                && key.getPosition().getTopicHigh() == 0
                && key.getPosition().getTopicLow() == 0;
    }

    /** Takes every record with the key of a position. */
    void replay(StoredKey key, @Nullable StoredValue value) {
        Position stored =
                value == null || value.getPosition().getFormat() == PRESENT_FORMAT ? null : value.getPosition();
        if (owns(key)) {
            replayed.compute(key.getPosition().getPartition(), (_, _) -> stored);
            storedSlots.set(key.getPosition().getPartition(), stored != null);
        } else {
            positions.compute(Ids.of(key.getPosition()), (_, _) -> stored);
        }
    }

    Summary summary() {
        Position stored = replayed.getOrDefault(0, Position.getDefaultInstance());
        return Summary.newBuilder()
                .setExpired(stored.getExpired())
                .setLastDeliveryMs(stored.getLastDeliveryMs())
                .build();
    }

    /** Puts what was replayed into the table of outcomes. Call it once. */
    void convert(Definition definition, long nowMs) {
        boolean hadFilter = !definition.getPush().getWhere().isEmpty() || definition.getFilterChangedMs() > 0;
        Map<TopicPartition, PartitionState> unconverted = Maps.filterKeys(queue.partitions, positions::containsKey);
        unconverted.values().forEach(partition -> {
            Position old = Objects.requireNonNull(positions.get(partition.id));
            long vagueUntil = old.hasTimesStart() ? old.getTimesStart() - 1 : nowMs / JobOutcomes.MINUTE_MS;
            set(partition, 0, Long.MAX_VALUE, _ -> OutcomeRange.vague(JobOutcome.Kind.FINISHED, vagueUntil));
            // an excluded or expired job was stored like one that is done
            JobOutcome.Kind kind = hadFilter || old.getExpired() > 0 ? JobOutcome.Kind.FINISHED : JobOutcome.Kind.DONE;
            labelled(partition, FIRST_CAUSES + 1)
                    .forEach(minutes -> set(
                            partition,
                            minutes.first,
                            minutes.end,
                            vague -> (minutes.label > vagueUntil
                                            ? JobOutcome.newBuilder().setKind(kind)
                                            : vague.toBuilder())
                                    .setMinute(minutes.label)
                                    .build()));
            if (old.hasHistoryStart()) {
                set(
                        partition,
                        old.getHistoryStart(),
                        Long.MAX_VALUE,
                        was -> as(was, JobOutcome.Kind.DONE).setDeliveries(1).build());
            }
            setCauses(partition, old.getRemovalsStart(), List.of());
            replayed.values().stream()
                    .filter(one -> one.getOutcomes().getPartition().equals(partition.message))
                    .flatMap(one -> OutcomeRange.decode(one.getOutcomes()).stream())
                    .filter(range -> range.end() < Long.MAX_VALUE)
                    .forEach(range -> set(partition, range.first(), range.end(), _ -> range.outcome()));
            setCauses(partition, 0, labelled(partition, FIRST_CAUSES));
            queue.markDirty(partition);
        });
        replayed.values().stream()
                .map(Position::getEnding)
                .sorted(Comparator.comparingLong(Ending::getNumber))
                .forEach(ending -> Optional.ofNullable(
                                unconverted.get(Ids.of(ending.getRange().getPartition())))
                        .ifPresent(partition -> addDetails(partition, ending)));
        replayed.clear();
        positions.clear();
    }

    /** Converts the page of an earlier backup. Returns false if it is damaged. */
    boolean restore(PartitionState partition, OpenPage page) {
        LabelledRanges removed = page.getRemoved();
        if (removed.getLengthsCount() != removed.getGapsCount()
                || removed.getLabelsCount() != removed.getGapsCount()
                || !decode(removed).stream()
                        .allMatch(one -> one.first >= 0
                                && one.end <= partition.position
                                && one.label > 0
                                && one.label < JobOutcome.Kind.SKIPPED_VALUE)) {
            return false;
        }
        setCauses(partition, page.getRemovalsStart(), decode(removed));
        return true;
    }

    private void setCauses(PartitionState partition, long knownFrom, List<Labelled> causes) {
        set(
                partition,
                0,
                knownFrom,
                was -> was.getKind() == JobOutcome.Kind.CANCELLED
                        ? was
                        : as(was, JobOutcome.Kind.FORGOTTEN).build());
        causes.forEach(cause -> set(
                partition,
                cause.first,
                cause.end,
                was -> as(was, kindOf(cause.label)).build()));
    }

    private void addDetails(PartitionState partition, Ending ending) {
        Range range = ending.getRange();
        JobOutcome exact = JobOutcome.newBuilder()
                .setKind(kindOf(ending.getCause()))
                .setMinute(range.getTimeMs() / JobOutcomes.MINUTE_MS)
                .setDeliveries(range.getDeliveries())
                .setReason(range.getReason())
                .build();
        // the job may have been removed after this ending
        set(
                partition,
                range.getFirst(),
                range.getFirst() + range.getCount(),
                was -> causeOf(was.getKind()) == 0 || was.getKind() == exact.getKind() ? exact : was);
    }

    private static JobOutcome.Builder as(JobOutcome was, JobOutcome.Kind kind) {
        return was.getKind() == kind
                ? was.toBuilder()
                : was.toBuilder().setKind(kind).clearDeliveries().clearReason();
    }

    private void set(PartitionState partition, long first, long end, UnaryOperator<JobOutcome> change) {
        queue.outcomes
                .between(partition, first, Math.min(end, partition.position))
                .toList()
                .forEach(range ->
                        queue.outcomes.set(partition, range.first(), range.end(), change.apply(range.outcome())));
    }

    private static JobOutcome.Kind kindOf(long cause) {
        return JobOutcome.Kind.forNumber((int) cause + 1);
    }

    /** 0, which also stands for done, unless the job was removed. */
    private static int causeOf(JobOutcome.Kind kind) {
        return switch (kind) {
            case CANCELLED, DISCARDED, SKIPPED -> kind.getNumber() - 1;
            default -> 0;
        };
    }

    private List<Labelled> labelled(PartitionState partition, int firstSlot) {
        return replayed.entrySet().stream()
                .filter(slot -> (slot.getKey() - firstSlot) % 2 == 0)
                .map(slot -> slot.getValue().getLabels())
                .filter(labels -> labels.getPartition().equals(partition.message))
                .flatMap(labels -> decode(labels).stream())
                .toList();
    }

    private static List<Labelled> decode(LabelledRanges stored) {
        List<Labelled> ranges = new ArrayList<>();
        for (int i = 0; i < stored.getGapsCount(); i++) {
            long first = (i == 0 ? 0 : ranges.getLast().end) + stored.getGaps(i);
            ranges.add(new Labelled(first, first + stored.getLengths(i), stored.getLabels(i)));
        }
        return ranges;
    }

    /** Adds tombstones for the slots in the log. */
    void deleteSlots(List<QueueRecord> into) {
        for (int slot = storedSlots.nextSetBit(0); slot >= 0; slot = storedSlots.nextSetBit(slot + 1)) {
            into.add(new QueueRecord(
                    keyOf(queue.id)
                            .setPosition(Partition.newBuilder().setPartition(slot))
                            .build(),
                    null));
        }
        storedSlots.clear();
    }
}
