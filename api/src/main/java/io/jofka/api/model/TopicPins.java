package io.jofka.api.model;

import java.util.List;

/** The partitions of a topic that the balancer leaves where they are. */
public record TopicPins(String topic, List<Integer> partitions) {}
