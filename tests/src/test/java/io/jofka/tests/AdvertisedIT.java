package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

/** A node whose ports are mapped, as those of containers are, tells clients the mapped ones. */
class AdvertisedIT {
    @Test
    void clientsAreToldThePortsThatTheyCanReach() throws Exception {
        try (TestCluster mapped = TestCluster.embeddedRelayed("mapped", 1, NodeOptions::withLongSessions);
                Admin admin = Admin.create(Map.of("bootstrap.servers", mapped.bootstrap()))) {
            assertThat(address(admin), equalTo(mapped.bootstrap()));
            JsonNode endpoints =
                    mapped.node(1).api().get("/nodes/1").orFail().json().path("endpoints");
            int rest = 0;
            for (JsonNode endpoint : endpoints) {
                rest = endpoint.path("listener").asText().equals("rest")
                        ? endpoint.path("port").asInt()
                        : rest;
            }
            assertThat(rest, equalTo(mapped.rest().getFirst().getPort()));
        }
    }

    /** As for a container whose clients are in its network and on the host. */
    @Test
    void clientsOfEachListenerUseItsAddresses() throws Exception {
        int outside = Ports.free();
        NodeOptions options =
                NodeOptions.fresh("listeners").withProperty("jofka.kafka.outside", "localhost:" + outside);
        try (TestNode node = TestNode.start(options);
                Admin inside = Admin.create(Map.of("bootstrap.servers", node.kafka()));
                Admin mapped = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + outside))) {
            assertThat(address(inside), equalTo(node.kafka()));
            assertThat(address(mapped), equalTo("localhost:" + outside));
            mapped.createTopics(List.of(new NewTopic("made-outside", 1, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            assertThat(inside.listTopics().names().get(30, TimeUnit.SECONDS), hasItem("made-outside"));
        }
    }

    private static String address(Admin admin) throws Exception {
        Node told = admin.describeCluster()
                .nodes()
                .get(30, TimeUnit.SECONDS)
                .iterator()
                .next();
        return told.host() + ":" + told.port();
    }
}
