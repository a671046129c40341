package io.jofka.node.metadata;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A topic: its partitions by number, and its explicit settings. */
public record TopicImage(
        String name,
        UUID id,
        boolean internal,
        List<PartitionImage> partitions,
        Map<String, String> configs,
        long createdIndex,
        long changedIndex) {
    /** Empty if the topic has no partition of this number, which may be any number. */
    public Optional<PartitionImage> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }
}
