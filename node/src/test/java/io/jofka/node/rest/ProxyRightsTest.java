package io.jofka.node.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rights that the REST Proxy's API checks beyond those of its addresses, which {@link AccessMatrixTest} covers. */
final class ProxyRightsTest {
    private static final String INSTANCE = "/consumers/g/instances/c";
    private static final String SECRET = "'topic':'secret','partition':0";

    private final WholeRestNode node = new WholeRestNode();

    @BeforeEach
    void enforce() {
        List.of("ann", "bob", "root").forEach(user -> node.users.set(user, "password"));
        for (String topic : List.of("own", "secret")) {
            call("root", "POST", "/api/v1/topics", "{'name':'" + topic + "','partitions':1}");
            assertThat(status("root", "POST", "/topics/" + topic, "{'records':[{'value':'AA=='}]}"), is(200));
        }
        call("root", "PATCH", "/api/v1/nodes/default/configs", "{'configs':{'security.mode':'enforce'}}");
        permit("ann", "group", "g", "read");
        permit("bob", "group", "g", "read");
        permit("ann", "topic", "own", "all");
        assertThat(status("ann", "POST", "/consumers/g", "{'name':'c','auto.offset.reset':'earliest'}"), is(200));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void permit(String user, String type, String name, String operation) {
        String acl = "{'items':[{'principal':'User:%s','resourceType':'%s','resourceName':'%s','operation':'%s'}]}"
                .formatted(user, type, name, operation);
        assertThat(status("root", "POST", "/api/v1/acls", acl), is(201));
    }

    private HttpResponse<String> call(String user, String method, String path, String body) {
        String login = Base64.getEncoder().encodeToString((user + ":password").getBytes(UTF_8));
        return node.send(method, path, body.replace('\'', '"'), "Authorization", "Basic " + login);
    }

    private int status(String user, String method, String path, String body) {
        return call(user, method, path, body).statusCode();
    }

    @Test
    void theTopicsInABodyNeedTheirRights() {
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topics':['own','secret']}"), is(403));
        assertThat(status("ann", "POST", INSTANCE + "/assignments", "{'partitions':[{" + SECRET + "}]}"), is(403));
        assertThat(status("ann", "POST", INSTANCE + "/offsets", "{'offsets':[{" + SECRET + ",'offset':0}]}"), is(403));
        assertThat(status("ann", "GET", INSTANCE + "/offsets", "{'partitions':[{" + SECRET + "}]}"), is(403));
        assertThat(
                call("ann", "POST", INSTANCE + "/assignments", "{'partitions':[{'topic':'absent','partition':0}]}")
                        .body(),
                containsString("40301"));
    }

    @Test
    void listsAndPatternsShowOnlyWhatTheCallerMayDescribe() {
        assertThat(call("ann", "GET", "/topics", "").body(), is("[\"own\"]"));
        assertThat(
                call("ann", "GET", cluster() + "/topics", "").body(),
                allOf(containsString("own"), not(containsString("secret"))));
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topic_pattern':'.*'}"), is(204));
        assertThat(call("ann", "GET", INSTANCE + "/subscription", "").body(), is("{\"topics\":[\"own\"]}"));
        assertThat(
                call("ann", "GET", INSTANCE + "/records", "").body(),
                allOf(containsString("own"), not(containsString("secret"))));
    }

    @Test
    void aTopicThatMayOnlyBeDescribedFailsTheReadInsteadOfBeingSkipped() {
        permit("ann", "topic", "secret", "describe");
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topic_pattern':'.*'}"), is(204));
        assertThat(
                call("ann", "GET", INSTANCE + "/records", "").body(),
                containsString("no right to read topic 'secret'"));
    }

    @Test
    void rightsAreCheckedAtEachRead() {
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topics':['own']}"), is(204));
        assertThat(
                status("root", "POST", "/api/v1/acls/delete", "{'resourceType':'topic','resourceName':'own'}"),
                is(200));
        assertThat(status("ann", "GET", INSTANCE + "/records", ""), is(403));
    }

    @Test
    void anInstanceCanLeaveATopicWhoseRightWasRevoked() {
        permit("ann", "topic", "secret", "read");
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topics':['secret']}"), is(204));
        assertThat(call("ann", "GET", INSTANCE + "/records", "").body(), containsString("secret"));
        assertThat(
                status("root", "POST", "/api/v1/acls/delete", "{'resourceType':'topic','resourceName':'secret'}"),
                is(200));
        assertThat(status("ann", "GET", INSTANCE + "/records", ""), is(403));
        assertThat(status("ann", "POST", INSTANCE + "/subscription", "{'topics':['own']}"), is(204));
        assertThat(
                call("ann", "GET", INSTANCE + "/records", "").body(),
                allOf(containsString("own"), not(containsString("secret"))));
    }

    @Test
    void anInstanceBelongsToItsCreator() {
        assertThat(status("bob", "GET", INSTANCE + "/records", ""), is(403));
        assertThat(status("bob", "DELETE", INSTANCE, ""), is(403));
        assertThat(status("ann", "DELETE", INSTANCE, ""), is(204));
    }

    @Test
    void theSubjectOfAnotherTopicNeedsTheRightToThatTopic() {
        String record = "{'value':{'type':'AVRO','subject':'secret-value','schema':'\\'int\\'','data':1}}";
        assertThat(
                call("ann", "POST", cluster() + "/topics/own/records", record).body(),
                containsString("no right to describe topic 'secret'"));
    }

    @Test
    void aProduceRequestCreatesItsTopicOnlyWithTheRightAndTheSetting() {
        String body = "{'records':[{'value':'AA=='}]}";
        permit("ann", "topic", "new", "write");
        assertThat(call("ann", "POST", "/topics/new", body).body(), containsString("no right to create topic 'new'"));
        permit("ann", "topic", "new", "create");
        assertThat(status("ann", "POST", "/topics/new", body), is(200));
        call("root", "PATCH", "/api/v1/nodes/default/configs", "{'configs':{'auto.create.topics.enable':'false'}}");
        assertThat(status("root", "POST", "/topics/other", body), is(404));
    }

    @Test
    void theListsOfV3LeaveOutWhatTheCallerMayNotSee() {
        assertThat(status("root", "POST", "/consumers/g", "{'name':'r','auto.offset.reset':'earliest'}"), is(200));
        String offsets = "{'offsets':[{" + SECRET + ",'offset':0},{'topic':'own','partition':0,'offset':0}]}";
        assertThat(status("root", "POST", "/consumers/g/instances/r/offsets", offsets), is(200));
        for (String path : List.of("/topics/-/configs", "/brokers/1/partition-replicas", "/consumer-groups/g/lags")) {
            assertThat(
                    call("ann", "GET", cluster() + path, "").body(),
                    allOf(containsString("own"), not(containsString("secret"))));
        }
        permit("ann", "topic", "secret", "describe");
        assertThat(call("ann", "GET", cluster() + "/topics/-/configs", "").body(), not(containsString("secret")));
    }

    private String cluster() {
        return "/v3/clusters/" + node.cluster.current().clusterId();
    }
}
