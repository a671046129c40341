package io.jofka.node.backup.restore;

import com.google.common.collect.Maps;
import io.jofka.api.model.BackupGroup;
import io.jofka.api.model.Finding;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * What a restore does to a queue. It is paused meanwhile.
 *
 * @param queue what is merged into its definition
 * @param topics those in which it gets its saved state
 * @param configs those of a queue that the restore creates
 * @param isTrusted whether its schedules keep their rights; otherwise they are checked like new ones
 */
record QueuePlan(
        QueueRef queue,
        List<String> topics,
        List<Position> positions,
        Map<String, String> configs,
        boolean resumes,
        List<Schedule> schedules,
        boolean isTrusted) {
    /** Prefix of the rows of {@link TierTables#RESTORE}, by the name of a queue that an unfinished restore has created. */
    static final String CREATED = "queue/";

    private static final String PAUSED = QueueConfigs.PAUSED.name();

    BackupGroup content() {
        return new BackupGroup(
                queue.name(), positions.stream().map(Position::address).toList(), configs);
    }

    /** To be committed before the topics exist. */
    List<MetadataRecord> pause() {
        Map<String, Optional<String>> changes = new HashMap<>(Maps.transformValues(configs, Optional::of));
        changes.put(PAUSED, Optional.of("true"));
        return List.of(
                new MetadataRecord.NodeConfig(NamedConfigs.GROUP.key(queue.name()), changes),
                RestoreInput.row(
                        TierTables.RESTORE,
                        CREATED + queue.name(),
                        BackupContext.rowValue("1").filter(_ -> resumes)));
    }

    /** Call it when the topics have their records and types. Returns notes about the schedules that are left out. */
    List<Finding> apply(RestoreInput input, BiConsumer<String, Schedule> importer) {
        List<QueueStates.Progress> progress = positions.stream()
                .map(one -> new QueueStates.Progress(
                        one.partition(), one.offset(), one.saved().getOpenList()))
                .toList();
        if (!topics.isEmpty() || input.request().isCluster()) {
            input.cluster().queues().restore(queue, topics, progress);
        }
        List<Finding> notes = new ArrayList<>();
        BiConsumer<String, Schedule> restore = isTrusted ? input.cluster().queues()::restoreSchedule : importer;
        for (Schedule schedule : schedules) {
            try {
                restore.accept(queue.name(), schedule);
            } catch (ProblemException e) {
                notes.add(RestoreRun.omission(
                        "schedule-not-restored",
                        queue.name() + "/" + schedule.getName(),
                        "Schedule " + schedule.getName() + " of queue " + queue.name() + " is not restored",
                        e));
            }
        }
        return notes;
    }

    List<MetadataRecord> completion() {
        return !resumes
                ? List.of()
                : List.of(
                        new MetadataRecord.NodeConfig(
                                NamedConfigs.GROUP.key(queue.name()),
                                Map.of(PAUSED, Optional.ofNullable(configs.get(PAUSED)))),
                        RestoreInput.row(TierTables.RESTORE, CREATED + queue.name(), Optional.empty()));
    }
}
