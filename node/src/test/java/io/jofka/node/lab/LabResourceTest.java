package io.jofka.node.lab;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.rest.WholeRestNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabResourceTest {
    private static final String LAB = "/api/v1/lab";

    @SuppressWarnings("NullAway.Init")
    private static WholeRestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void heal() {
        assertThat(node.post(LAB + "/heal", "").statusCode(), is(200));
    }

    private static JsonNode json(HttpResponse<String> response) throws Exception {
        return new ObjectMapper().readTree(response.body());
    }

    private static JsonNode faults() throws Exception {
        return json(node.get(LAB)).path("faults");
    }

    @Test
    void faultsAreListedWithTheTimeTheyLastStillAndHealed() throws Exception {
        assertThat(node.post(LAB + "/nodes/1/isolate", "").statusCode(), is(200));
        JsonNode lab = json(node.post(LAB + "/nodes/1/slow-disk", "{\"delayMs\":70,\"ttlSeconds\":9}"));
        assertThat(lab.path("enabled").asBoolean(), is(true));
        assertThat(
                lab.path("faults").toString(),
                is("[{\"node\":1,\"secondsLeft\":30,\"verb\":\"isolate\"},"
                        + "{\"delayMs\":70,\"node\":1,\"secondsLeft\":9,\"verb\":\"slow-disk\"}]"));
        assertThat(lab.path("silent").toString(), is("[2]"));
        assertThat(json(node.post(LAB + "/nodes/1/heal", "")).path("faults").size(), is(0));
    }

    @Test
    void linksAreCutWithoutABodyAndHealed() throws Exception {
        assertThat(node.send("PUT", LAB + "/links/1/2", "").statusCode(), is(200));
        assertThat(
                faults().toString(),
                is("[{\"from\":1,\"lossPercent\":100,\"secondsLeft\":30,\"to\":2,\"verb\":\"link\"}]"));
        assertThat(node.send("PUT", LAB + "/links/1/2", "{\"delayMs\":5}").statusCode(), is(200));
        assertThat(faults().path(0).path("lossPercent").isMissingNode(), is(true));
        assertThat(node.send("DELETE", LAB + "/links/1/2", "").statusCode(), is(204));
        assertThat(faults().size(), is(0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST|nodes/1/isolate|{\"ttlSeconds\":0}|422|/ttlSeconds",
                "POST|nodes/1/isolate|{\"ttlSeconds\":3601}|422|/ttlSeconds",
                "POST|nodes/1/isolate|{\"delayMs\":5}|422|does not apply to 'isolate'",
                "POST|nodes/1/kill|{\"ttlSeconds\":5}|422|/ttlSeconds",
                "POST|nodes/1/slow-disk|{\"delayMs\":0}|422|/delayMs",
                "POST|nodes/1/slow-disk|{\"delay\":9}|422|/delay",
                "POST|nodes/1/explode|{}|400|one of isolate, slow-disk, heal",
                "POST|nodes/7/isolate|{}|404|Node 7 is not registered",
                "POST|nodes/x/isolate|{}|400|?node",
                "POST|nodes/1/isolate?now=1|{}|400|?now",
                "POST|nodes/1/restart|{}|501|jofka.lab.supervisor",
                "PUT|links/1/1|{}|400|A link connects two different nodes",
                "PUT|links/1/2|{\"delayMs\":0}|422|The fault would have no effect",
                "PUT|links/1/2|{\"lossPercent\":101}|422|/lossPercent",
                "PUT|links/1/2|{\"bothWays\":\"yes\"}|422|/bothWays",
                "PUT|links/1/2|{|400|line 1",
                "PUT|links/2/1|{}|503|Node 2 cannot be reached"
            })
    void badInputChangesNothing(String method, String path, String body, int status, String told) throws Exception {
        HttpResponse<String> response = node.send(method, LAB + "/" + path, body);
        assertThat(response.body(), response.statusCode(), is(status));
        assertThat(response.body(), containsString(told));
        assertThat(faults().size(), is(0));
    }

    @Test
    void aLabThatIsSwitchedOffSaysHowToSwitchItOn() throws Exception {
        try (WholeRestNode off = new WholeRestNode(Optional.empty(), false)) {
            JsonNode lab = json(off.get(LAB));
            assertThat(lab.path("enabled").asBoolean(), is(false));
            assertThat(lab.path("note").asText(), containsString("jofka.lab.enabled=true"));
            HttpResponse<String> rejected = off.post(LAB + "/nodes/1/kill", "");
            assertThat(rejected.statusCode(), is(501));
            assertThat(json(rejected).path("code").asText(), is("FEATURE_OFF"));
            assertThat(json(rejected).path("detail").asText(), containsString("jofka.lab.enabled=true"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,127.0.0.1,true",
        "10.0.0.1,10.0.0.1,true",
        "10.0.0.2,10.0.0.1,false",
        "::1,::1,true",
        "fe80::2,fe80::1,false"
    })
    void onlyCallersOnTheMachineOfTheNodeAreServed(String caller, String here, boolean served) throws Exception {
        InetSocketAddress remote = new InetSocketAddress(InetAddress.getByName(caller), 5_000);
        InetSocketAddress local = new InetSocketAddress(InetAddress.getByName(here), 8_080);
        assertThat(LabResource.isSameMachine(remote, local), is(served));
    }
}
