package io.jofka.node.queues;

import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import java.util.Optional;

/** The operations on queues, for a cluster that has none and cannot coordinate any. */
public final class NoQueues {
    private NoQueues() {}

    public static void serve(Platform platform, Extensions extensions, ConsumerGroups groups) {
        QueueCoordination queues = new QueueCoordination(
                platform,
                platform.partitions().fetch(),
                kind -> {
                    var shards =
                            new ShardedTopic<>(platform.node(), platform.metadata(), kind, _ -> Optional.empty(), 1, 1);
                    // an open topic would repeat each request until its timeout
                    shards.close();
                    return shards;
                },
                1);
        Queues.serve(platform, extensions, new QueueAdmin(platform, queues, groups), Destinations.of("", ""));
    }
}
