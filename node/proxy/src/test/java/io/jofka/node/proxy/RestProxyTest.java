package io.jofka.node.proxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.groups.rest.member.MemoryGroups;
import io.jofka.node.kafka.TestNode;
import io.jofka.node.records.Records;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.registry.Registry;
import io.jofka.node.rest.MemoryLog;
import io.jofka.node.rest.RestNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What needs a failing log or special limits. The rest is in the black-box tests. */
class RestProxyTest {
    private static final String INSTANCE = "/consumers/g/instances/c";
    private static final String TWO_RECORDS =
            "{'records':[{'partition':0,'value':'AA=='},{'partition':1,'value':'AQ=='}]}";

    private final RestNode node = new RestNode(false);
    private final MemoryGroups groups = new MemoryGroups(node.cluster);
    private final MemoryLog log = (MemoryLog) node.platform.partitions().fetch();
    private final List<RestProxy> started = new ArrayList<>();

    private void start(int maxConsumers, long timeoutMs, String url) {
        node.with(List.of(), _ -> {
            Records records = new Records(
                    node.platform,
                    node.extensions,
                    IdempotencyConfig.defaults(),
                    () -> 0,
                    Path.of(System.getProperty("java.io.tmpdir")));
            started.add(new RestProxy(
                    node.platform,
                    node.extensions,
                    records.compatibleProduce(),
                    groups,
                    Registry.serve(node.platform, node.extensions, 1 << 20, false)
                            .schemas(),
                    new RestProxy.Config(maxConsumers, timeoutMs, url)));
        });
        String topics = "/v3/clusters/" + node.cluster.current().clusterId() + "/topics";
        assertThat(
                post(topics, "{'topic_name':'t','partitions_count':2,'replication_factor':1}")
                        .statusCode(),
                is(201));
    }

    private void start() {
        start(10, 600_000, "");
    }

    @AfterEach
    void stop() {
        started.forEach(RestProxy::close);
        node.close();
        groups.close();
    }

    private HttpResponse<String> post(String path, String body) {
        return node.post(path, body.replace('\'', '"'));
    }

    private TopicPartition partition(int number) {
        return new TopicPartition(
                node.cluster.current().topic("t").orElseThrow().id(), number);
    }

    private void subscribe(String reset) {
        assertThat(
                post("/consumers/g", "{'name':'c','auto.offset.reset':'" + reset + "'}")
                        .statusCode(),
                is(200));
        assertThat(post(INSTANCE + "/subscription", "{'topics':['t']}").statusCode(), is(204));
    }

    private String read() {
        return node.get(INSTANCE + "/records?timeout=0").body();
    }

    private List<String> members() {
        return new GroupCalls(groups)
                .ask(new DescribeGroup("g")).members().stream()
                        .map(MemberDescription::member)
                        .toList();
    }

    @Test
    void aPartitionThatFailsHasAnErrorInItsSlots() {
        start();
        log.fail(partition(1), Fault.NOT_ENOUGH_REPLICAS, "Too few replicas.");
        HttpResponse<String> response = post("/topics/t", TWO_RECORDS);
        assertThat(response.statusCode(), is(200));
        assertThat(
                response.body().replace('"', '\''),
                is("{'offsets':[{'partition':0,'offset':0,'error_code':null,'error':null},"
                        + "{'partition':null,'offset':null,'error_code':2,'error':'Too few replicas.'}],"
                        + "'key_schema_id':null,'value_schema_id':null}"));
    }

    @Test
    void aRequestThatStoresNothingFailsAsAWhole() {
        start();
        log.fail(partition(0), Fault.NOT_ENOUGH_REPLICAS, "Too few replicas.");
        log.fail(partition(1), Fault.NOT_ENOUGH_REPLICAS, "Too few replicas.");
        HttpResponse<String> response = post("/topics/t", TWO_RECORDS);
        assertThat(response.statusCode(), is(503));
        assertThat(response.body(), is("{\"error_code\":50301,\"message\":\"Too few replicas.\"}"));
    }

    @Test
    void theResultsOfAStreamKeepTheirOrderWhenAPartitionFails() {
        start();
        log.fail(partition(1), Fault.NOT_ENOUGH_REPLICAS, "Too few replicas.");
        String records = "/v3/clusters/" + node.cluster.current().clusterId() + "/topics/t/records";
        String body =
                "{'partition_id':1}{'partition_id':0,'value':{'type':'STRING','data':'abc'}}{'partition_id':2}{'partition_id':0}";
        assertThat(
                post(records, body).body().lines().toList(),
                contains(
                        containsString("\"error_code\":50301"),
                        allOf(containsString("\"offset\":0"), containsString("\"size\":3")),
                        containsString("\"error_code\":40402"),
                        allOf(containsString("\"offset\":1"), not(containsString("size")))));
    }

    @Test
    void theNumberOfInstancesIsLimitedAndADeletionMakesRoom() {
        start(1, 600_000, "https://node-1.example.com/jofka/");
        assertThat(
                post("/consumers/g", "{'name':'c'}").body(),
                containsString("\"base_uri\":\"https://node-1.example.com/jofka" + INSTANCE + "\""));
        assertThat(post("/consumers/g", "{}").statusCode(), is(429));
        assertThat(node.send("DELETE", INSTANCE, "").statusCode(), is(204));
        assertThat(post("/consumers/g", "{}").statusCode(), is(200));
    }

    @Test
    void anIdleInstanceEndsAndMakesRoom() {
        start(1, 0, "");
        assertThat(post("/consumers/g", "{'name':'c'}").statusCode(), is(200));
        TestNode.await(
                "the instance ends",
                () -> node.get(INSTANCE + "/subscription").body().contains("40403"));
        TestNode.await(
                "there is room", () -> post("/consumers/g", "{'name':'c'}").statusCode() == 200);
    }

    @Test
    void aStoppingNodeCommitsWhatItHasReturnedAndLeavesTheGroup() {
        start();
        post("/topics/t", TWO_RECORDS);
        subscribe("earliest");
        assertThat(read(), allOf(containsString("AA=="), containsString("AQ==")));
        assertThat(members(), contains("c@1"));
        started.getFirst().close();
        TestNode.await("the member leaves", () -> members().isEmpty());
        assertThat(
                new GroupCalls(groups)
                        .ask(new FetchOffsets("g", Optional.empty(), -1, Optional.empty())).offsets().stream()
                                .map(one -> one.offset().offset())
                                .toList(),
                contains(1L, 1L));
    }

    @Test
    void aDroppedMemberCannotCommitAndReadsOnFromTheCommittedOffsets() {
        start();
        subscribe("earliest");
        post("/topics/t/partitions/0", "{'records':[{'value':'AA=='}]}");
        assertThat(read(), containsString("AA=="));
        post("/topics/t/partitions/0", "{'records':[{'value':'AQ=='}]}");
        assertThat(read(), containsString("AQ=="));
        var _ = new GroupCalls(groups).ask(new LeaveGroup("g", List.of(new LeavingMember("c@1", Optional.empty()))));
        assertThat(
                post(INSTANCE + "/offsets", "").body(), allOf(containsString("40903"), containsString("read again")));
        assertThat(read(), allOf(containsString("AQ=="), not(containsString("AA=="))));
    }

    @Test
    void withoutAResetPolicyOnlyASeekPassesDeletedRecords() {
        start();
        post("/topics/t/partitions/0", "{'records':[{'value':'AA=='}]}");
        post("/topics/t/partitions/0", "{'records':[{'value':'AQ=='}]}");
        post("/consumers/g", "{'name':'c','auto.offset.reset':'none'}");
        post(INSTANCE + "/assignments", "{'partitions':[{'topic':'t','partition':0}]}");
        assertThat(read(), containsString("No offset is committed"));
        post(INSTANCE + "/positions", "{'offsets':[{'topic':'t','partition':0,'offset':0}]}");
        var _ = log.deleteRecords(partition(0), 1).join();
        for (int i = 0; i < 2; i++) {
            assertThat(read(), containsString("now begins at offset 1"));
        }
        post(INSTANCE + "/positions/beginning", "{'partitions':[]}");
        assertThat(read(), containsString("AQ=="));
    }
}
