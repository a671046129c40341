package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.EarlierExpression;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Converts the schedules of format 2. They are fields of the queue's definition, with their last pauses and expressions. The log has only their states, by their ids. */
public final class EarlierSchedules {

    private final Map<Long, ScheduleState> states = new TreeMap<>();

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

    List<Schedule> convert(Definition definition) {
        return definition.getSchedulesList().stream()
                .map(one -> convert(one, states.getOrDefault(one.getId(), ScheduleState.getDefaultInstance())))
                .toList();
    }

    /** Adds tombstones for the states in the log. */
    void deleteStates(long queue, List<QueueRecord> into) {
        states.keySet()
                .forEach(id ->
                        into.add(new QueueRecord(keyOf(queue).setScheduleId(id).build(), null)));
        states.clear();
    }
}
