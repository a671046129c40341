package io.jofka.node.boot;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.runtime.MetadataPlane;
import io.jofka.node.metadata.MetadataCommand.AdoptLogs;
import java.util.Collection;
import java.util.stream.Gatherers;

/** In recovery mode, tells the controller which logs a node has. */
final class RecoveredLogs {
    private static final int LOGS_PER_COMMAND = 1_000;

    private RecoveredLogs() {}

    /** Call it before the node is ready. Blocks. */
    static void report(MetadataPlane metadata, int nodeId, Collection<TopicPartition> stored) {
        if (metadata.configs().isRecovering(metadata.images().current())) {
            stored.stream()
                    .gather(Gatherers.windowFixed(LOGS_PER_COMMAND))
                    .forEach(some ->
                            metadata.adoptLogs(new AdoptLogs(nodeId, some)).join());
        }
    }
}
