package io.jofka.node.boot;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.runtime.MetadataPlane;
import io.jofka.node.metadata.MetadataRecord.RemoveTopic;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.LogDirectory;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Removes the logs of topics that were deleted while the node was down. The node has applied those deletions while it caught
 * up, before its broker listens. A topic that is merely missing proves nothing, since the metadata may be damaged.
 */
final class DeletedLogs {
    private static final System.Logger LOGGER = System.getLogger(DeletedLogs.class.getName());

    private DeletedLogs() {}

    /** Call it before the broker starts. Blocks. */
    static void remove(MetadataPlane metadata, LogDirectory directory) {
        Set<UUID> deleted = metadata
                .history()
                .read(OptionalLong.empty(), Integer.MAX_VALUE, entry -> entry.metadata() instanceof RemoveTopic)
                .entries()
                .stream()
                .map(entry -> ((RemoveTopic) entry.metadata()).id())
                .filter(id -> metadata.images().current().topic(id).isEmpty())
                .collect(Collectors.toSet());
        for (TopicPartition stored : Set.copyOf(directory.list())) {
            try {
                if (deleted.contains(stored.topicId())) {
                    directory.removeLog(stored);
                }
            } catch (StorageFailure e) {
                LOGGER.log(
                        System.Logger.Level.WARNING, "The log " + stored + " of a deleted topic cannot be removed", e);
            }
        }
    }
}
