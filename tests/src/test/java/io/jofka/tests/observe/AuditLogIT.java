package io.jofka.tests.observe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** What a node's log says about the changes of its clients. */
class AuditLogIT {
    private static final String JSON = "application/json";

    @Test
    void changesOfAllFacesAreInTheAuditLog() throws Exception {
        try (TestNode node = TestNode.start("audit")) {
            node.api().createTopic("before-the-first-user", 1, Map.of());
            node.api()
                    .send(
                            "PUT",
                            "/users/ann",
                            BodyPublishers.ofString("{\"password\":\"secret of ann\"}"),
                            Map.of("Content-Type", JSON))
                    .orFail();
            node.api().createTopic("orders", 2, Map.of());
            TopicPartition partition = new TopicPartition("orders", 1);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
                admin.createTopics(List.of(new NewTopic("bills", 1, (short) 1)))
                        .all()
                        .get();
                admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(0)))
                        .all()
                        .get();
                admin.alterConsumerGroupOffsets("shop", Map.of(partition, new OffsetAndMetadata(0)))
                        .all()
                        .get();
                admin.deleteConsumerGroups(Set.of("shop")).all().get();
                admin.deleteTopics(Set.of("bills")).all().get();
            }

            String log = node.awaitLog("deleteTopic");
            List<String> changes = new ArrayList<>();
            for (String line :
                    log.lines().filter(each -> each.contains("jofka.audit")).toList()) {
                JsonNode entry = Rest.JSON.readTree(line.substring(line.indexOf('{')));
                changes.add(String.join(
                        " ",
                        entry.path("face").asText(),
                        entry.path("operation").asText(),
                        entry.path("resource").asText(),
                        entry.path("result").asText()));
            }
            assertThat(
                    changes,
                    contains(
                            "rest alterUser user ann OK",
                            "rest createTopic topic orders OK",
                            "kafka createTopic topic bills OK",
                            "kafka deleteRecords partition orders-1 OK",
                            "kafka deleteGroup group shop OK",
                            "kafka deleteTopic topic bills OK"));
            assertThat(log, not(containsString("secret of ann")));
        }
    }
}
