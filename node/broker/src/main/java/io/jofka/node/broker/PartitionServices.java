package io.jofka.node.broker;

/**
 * The services through which every API reaches all partitions: the broker's own or, in a cluster, those that forward.
 */
public record PartitionServices(
        ProduceService produce, FetchService fetch, OffsetService offsets, ReplicaDescriptions replicas) {
    /** The same services with another way to look up offsets and delete records. */
    public PartitionServices withOffsets(OffsetService other) {
        return new PartitionServices(produce, fetch, other, replicas);
    }

    /** The same services with another way to append. */
    public PartitionServices withProduce(ProduceService other) {
        return new PartitionServices(other, fetch, offsets, replicas);
    }
}
