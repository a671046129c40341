package io.jofka.node.kafka.handler;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.coordinator.ConsumerGroups;
import io.jofka.node.coordinator.TransactionalProducers;
import io.jofka.node.security.UserAccounts;
import java.util.function.Consumer;

/** Dependencies of the handlers. */
public record HandlerServices(
        NodeContext node,
        MetadataServices metadata,
        PartitionServices partitions,
        ProducerIds producerIds,
        Coordinators coordinators,
        Access access,
        TrafficListener traffic) {
    /** The users, and the audit log for changes that are not in the metadata. */
    public record Access(UserAccounts users, Consumer<ClientChange> audit) {}

    UserAccounts users() {
        return access.users();
    }

    /** The coordinators of all nodes. */
    public record Coordinators(ConsumerGroups groups, TransactionalProducers transactions) {}

    ConsumerGroups groups() {
        return coordinators.groups();
    }

    TransactionalProducers transactions() {
        return coordinators.transactions();
    }

    MetadataImages images() {
        return metadata.images();
    }
}
