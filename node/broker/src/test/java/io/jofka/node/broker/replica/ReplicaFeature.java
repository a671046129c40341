package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.metadata.MetadataImage;

/** A feature of another module in the simulated cluster. Its checks take the place of {@link ReplicaChecks}. */
interface ReplicaFeature {
    /** Called before the broker has opened its logs. */
    void started(ReplicaBroker broker, BrokerContext context, LeaderReplicas leaders, Housekeeper housekeeper);

    /** Called after each event of a node. */
    void stepped(ReplicaNode node);

    void committed(MetadataImage before, MetadataImage after);

    /** Called before a follower applies a response. */
    void fetched(int follower, int partition, ReplicaFetchResult result);
}
