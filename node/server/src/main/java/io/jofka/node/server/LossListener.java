package io.jofka.node.server;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;

/** Called before an operator gives up records of a partition. May block; a problem prevents the loss of damaged ones. */
@FunctionalInterface
public interface LossListener {
    void beforeLoss(TopicImage topic, TopicPartition partition);
}
