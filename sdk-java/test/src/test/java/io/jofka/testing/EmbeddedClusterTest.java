package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.JofkaClient;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("extended")
class EmbeddedClusterTest {
    @Test
    void aNodeReturnsWithItsAddressesAndData() throws Exception {
        Path data;
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3)) {
            JofkaClient client = cluster.client();
            client.admin().topics().create(new TopicSpec("t", 1, 3, null, null));
            Records.write(client, "t", "before");
            List<URI> addresses = cluster.restUris();
            data = cluster.node(2).dataFolder();

            cluster.stopNode(2);
            assertThat(cluster.node(2).isRunning(), is(false));
            Records.write(client, "t", "without node 2");
            cluster.startNodes(2);

            assertThat(cluster.restUris(), is(addresses));
            assertThat(cluster.node(2).dataFolder(), is(data));
            assertThat(Http.get(cluster.node(2), "/api/v1/topics/t").statusCode(), is(200));
            assertThat(Records.read(client, "t", 2), contains("before", "without node 2"));
            assertThat(
                    assertThrows(IllegalStateException.class, () -> cluster.startNodes(2))
                            .getMessage(),
                    is("Node 2 is running."));
        }
        assertThat(Files.exists(data), is(false));
    }

    @Test
    void theFailureLabKillsOnlyOneNodeAndPausesNone() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(2, Map.of("jofka.lab.enabled", "true"))) {
            EmbeddedNode first = cluster.node(1);
            EmbeddedNode second = cluster.node(2);
            assertThat(
                    Http.post(first, "/api/v1/lab/nodes/2/pause", "{}").body(),
                    containsString("node 2 cannot be paused, because it is embedded"));

            Http.post(first, "/api/v1/lab/nodes/2/kill", "{}");
            Await.until("node 2 runs", second::isRunning, is(false));
            assertThat(second.wasKilled(), is(true));
            assertThat(second.failure(), is(Optional.empty()));
            assertThat(Http.get(first, "/health/live").statusCode(), is(200));

            first.closeWithoutHandover();
            assertThat(
                    assertThrows(IllegalStateException.class, () -> cluster.startNodes(2))
                            .getMessage(),
                    containsString("majority of the controllers, but [1] would stay stopped"));
            cluster.startNodes(1, 2);
            assertThat(Http.get(cluster.node(2), "/api/v1/topics").statusCode(), is(200));
        }
    }

    @Test
    void laterNodesGetOtherPorts() {
        Set<Integer> ports = new HashSet<>();
        for (int i = 0; i < 500; i++) {
            try (NodePorts reserved = NodePorts.reserve()) {
                assertThat("port " + reserved.kafka() + " is new", ports.add(reserved.kafka()), is(true));
            }
        }
    }

    @Test
    void refusesWhatCannotBeStarted() {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> EmbeddedCluster.start(3, Map.of("server.port", "1")))
                        .getMessage(),
                startsWith("The cluster sets server.port for each node."));
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> EmbeddedCluster.start(0))
                        .getMessage(),
                containsString("at least one node"));
        assertThat(
                assertThrows(IllegalStateException.class, () -> EmbeddedCluster.start(3, Map.of("jofka.rakc", "a")))
                        .getMessage(),
                containsString("did you mean jofka.rack?"));
    }
}
