package io.jofka.tests.proxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The operations of v3 that read. */
class ProxyReadsIT {
    private static final String JSON = "application/json";

    private static TestNode node;
    private static ProxyClient proxy;
    private static String cluster;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("proxy-reads").withProperty("jofka.groups.partitions", "1"));
        proxy = new ProxyClient(node.api());
        cluster = "/v3/clusters/"
                + proxy.get("/v3/clusters").json().at("/data/0/cluster_id").asText();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void create(String topic, int partitions) {
        node.api().createTopic(topic, partitions, Map.of("retention.ms", "-1"));
    }

    @Test
    void v3ShowsLagsAndEveryLinkLeadsToAnAnswer() {
        create("linked", 2);
        proxy.produce("linked", "json", "{'records':[{'partition':1},{'partition':1},{'partition':1},{'partition':0}]}")
                .orFail();
        String instance = proxy.consumer("a%2Fb%20c", "json", ",'auto.commit.enable':false");
        proxy.post(instance + "/subscription", "{'topics':['linked']}").orFail();
        String group = cluster + "/consumer-groups/a%2Fb%20c";
        Await.until(
                Duration.ofSeconds(60),
                "the consumer has its partitions",
                () -> !proxy.read(instance).isEmpty());
        proxy.post(instance + "/offsets", "{'offsets':[{'topic':'linked','partition':1,'offset':0}]}")
                .orFail();
        JsonNode summary = proxy.get(group + "/lag-summary").orFail().json();
        assertThat(
                Stream.of("total_lag", "max_lag", "max_lag_partition_id")
                        .map(name -> summary.path(name).asInt())
                        .toList(),
                contains(3, 2, 1));
        assertThat(proxy.get(group + "/lags").json().findValuesAsText("current_offset"), contains("0", "1"));
        String acl =
                "{'items':[{'principal':'User:a b','resourceType':'topic','resourceName':'linked','operation':'read'}]}";
        proxy.send("POST", "/api/v1/acls", JSON, acl).orFail();
        assertThat(
                proxy.get(cluster + "/acls?operation=read").json().findValuesAsText("principal"), contains("User:a b"));
        assertThat(proxy.get(cluster + "/acls?operation=WRITE").json().findValuesAsText("principal"), empty());
        assertThat(
                proxy.get(cluster + "/topics/linked/configs/retention.ms")
                        .json()
                        .path("source")
                        .asText(),
                is("DYNAMIC_TOPIC_CONFIG"));
        assertThat(followLinks("/v3/clusters"), hasItem(containsString("/assignments/linked/partitions/1")));
        proxy.delete(instance).orFail();
    }

    /** Returns the addresses that it has read. Of the topics, it takes only one. */
    private static Set<String> followLinks(String start) {
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            String next = open.remove();
            if (next.matches(".*/\\d+/reassignment")) {
                assertThat(
                        "programs poll it until the move has ended",
                        proxy.get(next).status(),
                        is(404));
                continue;
            }
            JsonNode body = proxy.get(next).orFail().json();
            Stream.concat(body.findValuesAsText("self").stream(), body.findValuesAsText("related").stream())
                    .map(url -> url.substring(url.indexOf("/v3/")))
                    .filter(path -> !path.matches(".*/topics/(?!linked|-).*") && seen.add(path))
                    .forEach(open::add);
        }
        return seen;
    }
}
