package io.jofka.node.broker.replica;

import io.jofka.node.broker.IsrProposals;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.ProducerIdBlocks;
import io.jofka.node.metadata.EffectiveConfigs;
import java.util.UUID;

/**
 * What the broker layer needs from the cluster's controller.
 *
 * @param incarnation incarnation id with which this node registers
 */
public record ControllerServices(
        UUID incarnation,
        MetadataImages images,
        EffectiveConfigs configs,
        ProducerIdBlocks producerIds,
        IsrProposals isrProposals) {}
