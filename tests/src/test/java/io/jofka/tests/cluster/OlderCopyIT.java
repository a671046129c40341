package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is recovered from a copy of its files that is older than what its clients know. */
class OlderCopyIT {
    private static final String MEMBER = "/groups/readers/members/one";

    private static String join(Rest api) {
        return api.put(MEMBER, "{\"topics\":[\"jobs\"]}")
                .orFail()
                .json()
                .path("cursor")
                .asText();
    }

    @Test
    void theReportedLossIncludesAnOpenTransactionAndNoOldCursorIsValidAgain(@TempDir Path folder) {
        try (GrowingCluster cluster = new GrowingCluster("older-copy", TestNode::start)) {
            cluster.startSingleNode();
            var producer = new KafkaProducer<>(
                    Map.<String, Object>of(
                            "bootstrap.servers",
                            cluster.node(1).kafka(),
                            "transactional.id",
                            "open",
                            "transaction.timeout.ms",
                            600_000),
                    new StringSerializer(),
                    new StringSerializer());
            try {
                producer.initTransactions();
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>("jobs", 0, null, "open"));
                producer.flush();
                cluster.node(1).stop();
            } finally {
                producer.close(Duration.ZERO);
            }
            Path data = cluster.options(1).data();
            Folders.copy(data, folder.resolve("copy"));
            cluster.start(List.of(1));
            String cursor = join(cluster.node(1).api());
            cluster.node(1).stop();
            Folders.delete(data);
            Folders.copy(folder.resolve("copy"), data);

            GrowthIT.recover(cluster.options(1), "--accept-loss").orFail();
            cluster.start(List.of(1));
            assertThat(
                    cluster.run(1, "jofka node elect --accept-loss").replaceAll(" +", " "),
                    containsString("jobs 0 1 1\n"));
            Rest api = cluster.node(1).api();
            assertThat(join(api), not(cursor));
            assertThat(
                    api.post(MEMBER + "/poll", "{\"cursor\":\"" + cursor + "\"}")
                            .text(),
                    containsString("FENCED_INSTANCE_ID"));
        }
    }
}
