package io.jofka.sdk.consume;

/** A partition, identified by topic name and number. */
public record PartitionName(String topic, int partition) {
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
