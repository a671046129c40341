package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.EarlierExpression;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.queues.proto.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the schedules of format 2, and stores their progress while a node of the cluster knows no other. They are fields of the queue's
 * definition, with their last pauses and expressions. The log has only their states, by their ids.
 */
public final class EarlierSchedules {
    /** An id is the revision that has assigned it times this, plus a smaller number. */
    private static final int IDS_OF_A_REVISION = 1_000;

    private final Map<Long, ScheduleState> states = new TreeMap<>();
    private final Set<Long> changed = new TreeSet<>();
    private Map<String, Schedule> defined = Map.of();

    /** Returns a schedule in the present format. The times that it owes from before its last change become its backlog. */
    public static Schedule convert(Schedule old, ScheduleState state) {
        Schedule.Builder next = old.toBuilder()
                .setState(state)
                .clearId()
                .clearRewoundMs()
                .clearPauses()
                .clearEarlier()
                .clearRepeatsUntilMs();
        TreeSet<Long> changes = new TreeSet<>();
        old.getPausesList().forEach(pause -> changes.addAll(List.of(pause.getFromMs(), pause.getUntilMs())));
        old.getEarlierList().forEach(earlier -> changes.add(earlier.getUntilMs()));
        next.setPaused(changes.remove(0L))
                .setTimesChanges(changes.size())
                .setTimesChangedMs(changes.isEmpty() ? 0 : changes.getLast());
        changes.add(old.getRepeatsUntilMs());
        long afterMs = LongStream.of(old.getSinceMs(), old.getRewoundMs(), state.getLastMs(), state.getPendingMs())
                .max()
                .orElseThrow();
        for (long untilMs : changes.tailSet(afterMs, false)) {
            if (old.getPausesList().stream()
                    .noneMatch(pause -> pause.getFromMs() < untilMs
                            && (pause.getUntilMs() == 0 || untilMs <= pause.getUntilMs()))) {
                Optional<EarlierExpression> earlier = old.getEarlierList().stream()
                        .filter(one -> untilMs <= one.getUntilMs())
                        .findFirst();
                next.addBacklogBuilder()
                        .setCron(earlier.map(EarlierExpression::getCron).orElse(old.getCron()))
                        .setZone(earlier.map(EarlierExpression::getZone).orElse(old.getZone()))
                        .setAfterMs(afterMs)
                        .setUntilMs(untilMs)
                        .setSkipsMissed(old.getSkipsMissed() && untilMs > old.getRepeatsUntilMs());
            }
            afterMs = untilMs;
        }
        return next.setReachedMs(afterMs).build();
    }

    /** @param untilMs up to when the backup has its records. A schedule in the present format knows that itself */
    public static Schedule ofBackup(Schedule saved, long untilMs) {
        return saved.hasState()
                ? saved
                : convert(saved.toBuilder().setRewoundMs(untilMs).build(), ScheduleState.getDefaultInstance());
    }

    void replay(long id, @Nullable StoredValue value) {
        states.compute(id, (_, _) -> value == null ? null : value.getScheduleState());
    }

    /** Passes on the schedules that earlier nodes have set or changed, and null for those that they have deleted. */
    void define(Definition definition, BiConsumer<String, @Nullable Schedule> changes) {
        Map<String, Schedule> before = defined;
        defined = Maps.uniqueIndex(definition.getSchedulesList(), Schedule::getName);
        Sets.difference(before.keySet(), defined.keySet()).forEach(name -> changes.accept(name, null));
        defined.values().stream()
                .filter(one -> !one.equals(before.get(one.getName())))
                .forEach(one -> changes.accept(
                        one.getName(),
                        convert(one, states.getOrDefault(one.getId(), ScheduleState.getDefaultInstance()))));
        Set<Long> ids = defined.values().stream().map(Schedule::getId).collect(Collectors.toSet());
        // an earlier coordinator may have had newer metadata
        removeIf(id -> !ids.contains(id) && id / IDS_OF_A_REVISION <= definition.getRevision());
    }

    /** Notes the progress of one of them. */
    void put(Schedule schedule) {
        Schedule old = defined.get(schedule.getName());
        if (old != null && !schedule.getState().equals(states.put(old.getId(), schedule.getState()))) {
            changed.add(old.getId());
        }
    }

    void clear() {
        defined = Map.of();
        removeIf(_ -> true);
    }

    private void removeIf(Predicate<Long> isGone) {
        states.keySet().stream().filter(isGone).forEach(changed::add);
        states.keySet().removeIf(isGone);
    }

    /** Adds their ids to the statuses of the schedules. */
    List<ScheduleStatus> statuses(Function<String, ScheduleStatus.Builder> status) {
        return defined.values().stream()
                .map(one -> status.apply(one.getName()).setId(one.getId()).build())
                .toList();
    }

    /** Adds the records that store the changes since the last call. */
    void store(long queue, List<QueueRecord> into) {
        for (long id : changed) {
            into.add(QueueRecord.of(
                    keyOf(queue).setScheduleId(id), states.get(id), StoredValue.Builder::setScheduleState));
        }
        changed.clear();
    }
}
