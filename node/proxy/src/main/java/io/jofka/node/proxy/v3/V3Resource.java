package io.jofka.node.proxy.v3;

import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A resource of v3 while it is built. Paths begin after the address of the cluster. Not thread-safe. */
final class V3Resource {
    private final String kind;
    private final String path;
    private final @Nullable String name;
    private final Map<String, @Nullable Object> members = new LinkedHashMap<>();

    private record Link(String path) {}

    /** @param name the end of its {@code resource_name}; null if it has none */
    V3Resource(String kind, String path, @Nullable String name) {
        this.kind = kind;
        this.path = path;
        this.name = name;
    }

    static String brokerPath(int id) {
        return "/brokers/" + id;
    }

    static String partitionPath(String topic, int partition) {
        return "/topics/" + topic + "/partitions/" + partition;
    }

    static String groupPath(String group) {
        return "/consumer-groups/" + NodeUrl.segment(group);
    }

    String path() {
        return path;
    }

    /** @param value a string, a number, a boolean, or a list or map of them */
    V3Resource with(String member, @Nullable Object value) {
        members.put(member, value);
        return this;
    }

    V3Resource link(String member, String target) {
        return with(member, new Link(target));
    }

    /** Links to an address below its own. */
    V3Resource child(String member, String below) {
        return link(member, path + below);
    }

    void write(JsonOut out, String cluster, String clusterUrl) {
        out.ascii("{\"kind\":").string(kind).ascii(",\"metadata\":{\"self\":").string(clusterUrl + path);
        if (name != null) {
            out.ascii(",\"resource_name\":").string("crn:///kafka=" + cluster + name);
        }
        out.ascii("},\"cluster_id\":").string(cluster);
        members.forEach(
                (member, value) -> writeValue(out.raw(',').string(member).raw(':'), value, clusterUrl));
        out.raw('}');
    }

    private static void writeValue(JsonOut out, @Nullable Object value, String clusterUrl) {
        String comma = "";
        switch (value) {
            case String text -> out.string(text);
            case Link link ->
                out.ascii("{\"related\":").string(clusterUrl + link.path()).raw('}');
            case List<?> items -> {
                out.raw('[');
                for (Object item : items) {
                    writeValue(out.ascii(comma), item, clusterUrl);
                    comma = ",";
                }
                out.raw(']');
            }
            case Map<?, ?> object -> {
                out.raw('{');
                for (Map.Entry<?, ?> member : object.entrySet()) {
                    writeValue(
                            out.ascii(comma).string(member.getKey().toString()).raw(':'),
                            member.getValue(),
                            clusterUrl);
                    comma = ",";
                }
                out.raw('}');
            }
            case null, default -> out.ascii(String.valueOf(value));
        }
    }
}
