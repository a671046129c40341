package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients may use any node, whether it leads their partition or not. */
class ForwardingIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.embedded("forwarding");

    private final TestCluster cluster = SHARED.get();

    @Test
    void everyNodeShowsWhatAnyNodeHasAcknowledged() throws Exception {
        cluster.createTopicOn("any", cluster.ids(), Map.of("min.insync.replicas", "2"));
        int number = 0;
        for (int id : cluster.ids()) {
            try (var producer = NumberedRecords.producer(cluster.node(id).kafka(), "all")) {
                NumberedRecords.await(NumberedRecords.send(producer, "any", number, number + 10, "kafka"));
            }
            number += 10;
            cluster.node(id)
                    .api()
                    .post("/topics/any/partitions/0/records", "{\"records\":[{\"value\":" + number++ + "}]}")
                    .orFail();
        }
        for (int id : cluster.ids()) {
            Rest.Answer page = cluster.node(id)
                    .api()
                    .get("/topics/any/partitions/0/records?offset=0&maxRecords=100&format=text")
                    .orFail();
            assertThat("node " + id, page.json().get("records").size(), is(number));
        }
    }
}
