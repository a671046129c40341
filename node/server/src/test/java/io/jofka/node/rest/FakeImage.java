package io.jofka.node.rest;

import io.jofka.node.access.AccessTables;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.security.MemoryAccess;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** An image made of plain maps. */
record FakeImage(
        long index,
        SortedMap<String, TopicImage> byName,
        List<NodeImage> nodes,
        Map<String, Map<String, String>> configs,
        MemoryAccess rules)
        implements BareImage {
    @Override
    public AccessTables access() {
        return rules.tables();
    }

    @Override
    public String clusterId() {
        return "fake-cluster";
    }

    @Override
    public Collection<TopicImage> topics() {
        return byName.values();
    }

    @Override
    public Map<String, String> nodeConfigs(String nodeId) {
        return configs.getOrDefault(nodeId, Map.of());
    }
}
