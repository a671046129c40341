package io.jofka.node.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A registered node. {@code endpoints} are by listener name: rest, kafka, peer
 * (see also {@link #listeners}). {@code rack} is empty if not set. A
 * node that is {@code draining} keeps its replicas in sync, leads only what no other node can lead, and gets new replicas only if no other node can. A node that is {@code decommissioning} drains, and its replicas are moved to other nodes until it can be
 * removed.
 */
public record NodeImage(
        int id,
        UUID incarnation,
        boolean broker,
        boolean controller,
        boolean fenced,
        String rack,
        Map<String, Endpoint> endpoints,
        List<UUID> logDirectories,
        boolean draining,
        boolean decommissioning) {
    /** A node that is neither draining nor being decommissioned. */
    public NodeImage(
            int id,
            UUID incarnation,
            boolean broker,
            boolean controller,
            boolean fenced,
            String rack,
            Map<String, Endpoint> endpoints,
            List<UUID> logDirectories) {
        this(id, incarnation, broker, controller, fenced, rack, endpoints, logDirectories, false, false);
    }

    /** Endpoint whose port is the highest metadata level that the node supports. Stored registrations of level 1 lack it. */
    private static final String LEVEL = "metadata-level";

    /** The listeners of a node together with the metadata level that this version supports, for its registration. */
    public static Map<String, Endpoint> withLevel(Map<String, Endpoint> listeners) {
        Map<String, Endpoint> all = new HashMap<>(listeners);
        all.put(LEVEL, new Endpoint("", MetadataLevel.SUPPORTED));
        return Map.copyOf(all);
    }

    /** The highest metadata level that the node supports. */
    public int metadataLevel() {
        Endpoint level = endpoints.get(LEVEL);
        return level == null ? 1 : level.port();
    }

    /** The advertised addresses by listener. */
    public Map<String, Endpoint> listeners() {
        Map<String, Endpoint> listeners = new HashMap<>(endpoints);
        listeners.remove(LEVEL);
        return listeners;
    }

    public NodeImage with(boolean newFenced, boolean newDraining, boolean newDecommissioning) {
        return new NodeImage(
                id,
                incarnation,
                broker,
                controller,
                newFenced,
                rack,
                endpoints,
                logDirectories,
                newDraining,
                newDecommissioning);
    }

    /** Whether the node can lead and get new replicas. */
    public boolean isUsable() {
        return broker && !fenced && !draining;
    }

    /** Whether new partitions may have a replica here, if there are too few usable nodes. */
    public boolean takesReplicas() {
        return broker && !decommissioning;
    }

    /** The advertised address of a listener. */
    public record Endpoint(String host, int port) {}
}
