package io.jofka.node.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.pcollections.TreePMap;

/**
 * The public keys with which nodes sign the sessions of REST clients, so that every node accepts the sessions of all
 * others. A node creates a key each time it starts; its last ones stay valid. Immutable.
 */
public final class SessionKeys {
    private static final int MAX_KEYS_PER_NODE = 3;
    private static final SessionKeys EMPTY = new SessionKeys(TreePMap.empty());

    private final TreePMap<Integer, List<String>> byNode;

    private SessionKeys(TreePMap<Integer, List<String>> byNode) {
        this.byNode = byNode;
    }

    public static SessionKeys empty() {
        return EMPTY;
    }

    /** Nodes with keys, sorted. */
    public Set<Integer> nodes() {
        return byNode.keySet();
    }

    /** The keys of a node in Base64, oldest first. */
    public List<String> of(int node) {
        List<String> keys = byNode.get(node);
        return keys == null ? List.of() : keys;
    }

    /** Adds a key of a node and forgets its oldest one if there are too many. */
    public SessionKeys with(int node, String key) {
        List<String> keys = new ArrayList<>(of(node));
        keys.remove(key);
        keys.add(key);
        return new SessionKeys(byNode.plus(
                node, List.copyOf(keys.subList(Math.max(0, keys.size() - MAX_KEYS_PER_NODE), keys.size()))));
    }

    public SessionKeys without(int node) {
        return new SessionKeys(byNode.minus(node));
    }
}
