package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataEventsTest {
    @ParameterizedTest
    @CsvSource({
        "'', node, '', all nodes",
        "7, node, 7, node 7",
        "group:demo, group, demo, group demo",
        "client-metrics:all, clientMetrics, all, client metrics subscription all"
    })
    void changeOfAConfigurationNamesItsOwner(String key, String resource, String name, String owner) {
        List<String> events = new ArrayList<>();
        MetadataImage image = MetadataImage.empty();
        new MetadataEvents((type, message, details) ->
                        events.add(message + " " + details.get("resource") + " " + details.get("name")))
                .committed(
                        List.of(new MetadataRecord.NodeConfig(key, Map.of("interval.ms", Optional.of("100")))),
                        image,
                        image);
        assertThat(events, is(List.of("The configuration of " + owner + " was changed " + resource + " " + name)));
    }
}
