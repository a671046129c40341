package io.jofka.node.metadata;

/** Load of a node: the number of partitions that it leads, and of all its replicas, including these. */
public record NodeLoad(int leaders, int replicas) {
    public static final NodeLoad NONE = new NodeLoad(0, 0);

    public NodeLoad plus(int moreLeaders, int moreReplicas) {
        return new NodeLoad(leaders + moreLeaders, replicas + moreReplicas);
    }
}
