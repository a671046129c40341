package io.jofka.node.demo;

import io.jofka.api.model.DemoSpec;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * What a demo load does.
 *
 * @param recordsPerSecond total of all producers
 * @param keys number of different keys; 0 for records without keys
 * @param consumers members of the group; 0 for no group
 */
public record DemoPlan(
        String topic,
        int partitions,
        int recordsPerSecond,
        int valueBytes,
        int keys,
        int producers,
        int consumers,
        String group,
        int ttlSeconds) {
    DemoSpec spec() {
        return new DemoSpec(
                topic, partitions, recordsPerSecond, valueBytes, keys, producers, consumers, group, ttlSeconds);
    }

    String encodedGroup() {
        return URLEncoder.encode(group, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
