package io.jofka.node.common;

/**
 * Observes record traffic for live monitoring. Called on the request path: must be fast and never block. Thread-safe.
 */
public interface TrafficListener {
    /** Ignores all traffic. */
    TrafficListener NO_OP = new TrafficListener() {
        @Override
        public void fetched(TopicPartition partition, String client, String group, long records, long bytes) {}

        @Override
        public void replicated(TopicPartition partition, int follower, long records, long bytes) {}
    };

    /** A client of this node has received records; its id and its group are empty if unknown. */
    void fetched(TopicPartition partition, String client, String group, long records, long bytes);

    /** This node, as the leader, has sent records to a follower. */
    void replicated(TopicPartition partition, int follower, long records, long bytes);
}
