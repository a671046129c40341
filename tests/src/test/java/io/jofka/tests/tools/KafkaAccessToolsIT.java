package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's own tools manage ACLs and quotas. */
@Timeout(120)
@Tag("extended")
class KafkaAccessToolsIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(() -> TestCluster.embedded("access-tools", 1));

    @SuppressWarnings("NullAway.Init")
    private static KafkaTools tools;

    private final TestCluster cluster = SHARED.get();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(KafkaProgram.isThere(), "Kafka's tools are not there (tests/bench/prepare): they are not run");
        tools = new KafkaTools(SHARED);
    }

    @AfterAll
    static void stop() throws IOException {
        if (tools != null) {
            tools.close();
        }
    }

    private int quotas() {
        return cluster.node(1).api().get("/quotas").json().path("total").asInt();
    }

    @Test
    void acls() throws Exception {
        String read = "--allow-principal User:ann --operation Read --topic orders";
        tools.run("kafka-acls --add " + read);
        assertThat(
                tools.run("kafka-acls --list --topic orders"),
                containsString("(principal=User:ann, host=*, operation=READ, permissionType=ALLOW)"));
        tools.run("kafka-acls --remove --force " + read);
        assertThat(tools.run("kafka-acls --list"), not(containsString("User:ann")));
    }

    @Test
    void quotasOfClientsAndAddresses() throws Exception {
        String each = "kafka-configs --entity-type users --entity-default";
        String one = "kafka-configs --entity-type users --entity-name ann --entity-type clients --entity-name app";
        String client = "kafka-configs --entity-type clients --entity-name app";
        String address = "kafka-configs --entity-type ips --entity-name 192.0.2.1";
        tools.run(each + " --alter --add-config consumer_byte_rate=9000000");
        tools.run(one + " --alter --add-config producer_byte_rate=1000000,request_percentage=50");
        tools.run(client + " --alter --add-config controller_mutation_rate=5");
        tools.run(address + " --alter --add-config connection_creation_rate=20");
        assertThat(tools.run(each + " --describe"), containsString("consumer_byte_rate=9000000.0"));
        assertThat(
                tools.run(one + " --describe"),
                allOf(containsString("producer_byte_rate=1000000.0"), containsString("request_percentage=50.0")));
        assertThat(tools.run(client + " --describe"), containsString("controller_mutation_rate=5.0"));
        assertThat(tools.run(address + " --describe"), containsString("connection_creation_rate=20.0"));
        assertThat(quotas(), is(4));

        assertThat(tools.refuse(one + " --alter --add-config producer_byte_rate=0"), containsString("greater than 0"));
        tools.run(one + " --alter --delete-config producer_byte_rate,request_percentage");
        assertThat(tools.run(one + " --describe"), not(containsString("producer_byte_rate")));
        assertThat(quotas(), is(3));
    }

    @Test
    void aProducerIsSlowedToItsQuota() throws Exception {
        cluster.createTopic("limited", 1, 1, Map.of());
        String client = "kafka-configs --entity-type clients --entity-name perf-producer-client";
        tools.run(client + " --alter --add-config producer_byte_rate=1000000");

        long since = System.nanoTime();
        String sent = tools.run(
                "kafka-producer-perf-test --topic limited --num-records 14000 --record-size 1000" + " --throughput -1");
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since);

        tools.run(client + " --alter --delete-config producer_byte_rate");
        assertThat(sent, containsString("14000 records sent"));
        assertThat("14 MB, of which 10 MB are a burst", tookMs, greaterThan(3_500L));
    }
}
