package io.jofka.node.live.metrics;

/** Records of a topic that a group has not committed yet. */
public record TopicLag(String group, String topic, long lag) {}
