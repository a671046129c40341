package io.jofka.node.links.kafka;

/** A partition of the source. */
public record SourcePartition(String topic, int number) {
    static SourcePartition of(org.apache.kafka.common.TopicPartition partition) {
        return new SourcePartition(partition.topic(), partition.partition());
    }

    org.apache.kafka.common.TopicPartition toKafka() {
        return new org.apache.kafka.common.TopicPartition(topic, number);
    }

    @Override
    public String toString() {
        return topic + "-" + number;
    }
}
