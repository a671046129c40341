package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.RecordAddress;
import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.cli.backup.Manifest.SavedQueue;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Queues of the cluster that read a restored topic, but have no state for it in the backup. They continue as if they had
 * subscribed to it at the time of the backup.
 */
final class UnsavedQueues {
    private static final String OFFSET_RESET = "share.auto.offset.reset";

    private UnsavedQueues() {}

    /**
     * Returns the state that each such queue gets.
     *
     * @param saved the queues of the backup, under their names in the cluster
     */
    static List<SavedQueue> states(Admin admin, List<TopicRestore> topics, List<SavedQueue> saved, List<String> notes) {
        List<SavedQueue> states = new ArrayList<>();
        for (QueueInfo queue : existing(admin)) {
            boolean skips = "latest".equalsIgnoreCase(queue.configs().get(OFFSET_RESET));
            List<RecordAddress> offsets = new ArrayList<>();
            for (TopicRestore topic : topics) {
                if (topic.isWritten() && queue.topics().contains(topic.name()) && !isSaved(queue, topic, saved)) {
                    offsets.addAll(starts(topic, skips));
                    notes.add("The backup has no state of queue " + queue.name() + " in topic " + topic.name()
                            + ". The queue " + (skips ? "skips" : "delivers") + " the restored records, because its "
                            + OFFSET_RESET + " is " + (skips ? "" : "not ") + "latest.");
                }
            }
            if (!offsets.isEmpty()) {
                states.add(new SavedQueue(queue.name(), queue.configs(), offsets, null, null, null));
            }
        }
        return states;
    }

    private static boolean isSaved(QueueInfo queue, TopicRestore topic, List<SavedQueue> saved) {
        return saved.stream()
                .filter(one -> one.name().equals(queue.name()))
                .flatMap(one -> one.offsets().stream())
                .anyMatch(offset -> offset.topic().equals(topic.name()));
    }

    private static List<RecordAddress> starts(TopicRestore topic, boolean atEnd) {
        List<SavedPartition> partitions = topic.saved().partitions();
        return IntStream.range(0, partitions.size())
                .mapToObj(number -> new RecordAddress(
                        topic.name(),
                        number,
                        atEnd
                                ? partitions.get(number).endOffset()
                                : partitions.get(number).startOffset()))
                .toList();
    }

    private static List<QueueInfo> existing(Admin admin) {
        try {
            return admin.queues().list();
        } catch (ProblemException e) {
            // earlier versions have no queues
            if (e.is(Fault.NOT_FOUND)) {
                return List.of();
            }
            throw e;
        }
    }
}
