package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rights where a request waits, names something in its body, or comes through a proxy or a session. */
class AccessEdgesIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Map<String, String> ADMIN = basic("admin");

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path users = Files.writeString(
                folder.resolve("users"), "admin:admin-secret\nann:ann-secret\nbob:bob-secret\neve:eve-secret\n");
        node = TestNode.start(NodeOptions.fresh("access-edges")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString())
                .withProperty("jofka.rest.trusted-proxies", "127.0.0.0/8,192.0.2.1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Map<String, String> basic(String user) {
        return Map.of(
                "Authorization",
                "Basic "
                        + Base64.getEncoder()
                                .encodeToString((user + ":" + user + "-secret").getBytes(StandardCharsets.UTF_8)));
    }

    /** The body has ' for ". */
    private static Rest.Answer send(Map<String, String> caller, String method, String path, String body) {
        Map<String, String> headers = new HashMap<>(caller);
        headers.put("Content-Type", "application/json");
        return node.api().send(method, path, BodyPublishers.ofString(body.replace('\'', '"')), headers);
    }

    private static void topic(String name) {
        send(ADMIN, "POST", "/topics", "{'name':'" + name + "'}").orFail();
    }

    private static void read(String principal, String type, String name, String more) {
        send(
                        ADMIN,
                        "POST",
                        "/acls",
                        "{'items':[{'principal':'" + principal + "','operation':'read','resourceType':'" + type
                                + "','resourceName':'" + name + "'" + more + "}]}")
                .orFail();
    }

    private static int statusFrom(String forwardedFor) {
        Map<String, String> headers = new HashMap<>(basic("ann"));
        headers.put("X-Forwarded-For", forwardedFor);
        return node.api().get("/topics/shared/records", headers).status();
    }

    @Test
    void everybodyNeedsALoginAndARangeCountsBehindAProxy() throws IOException {
        topic("shared");
        read("User:*", "topic", "shared", "");
        read("User:*", "topic", "shared", ",'permission':'deny','host':'198.51.100.0/24'");
        assertThat(node.api().get("/topics/shared/records").status(), is(401));
        assertThat(statusFrom("203.0.113.9:4711"), is(200));
        assertThat(statusFrom("203.0.113.9, 198.51.100.7, 192.0.2.1"), is(403));
        assertThat(statusFrom("unknown"), is(400));
        assertThat(
                node.awaitLog("\"address\":\"203.0.113.9\""),
                containsString("\"event\":\"login\",\"principal\":\"User:ann\",\"address\":\"203.0.113.9\""));
        assertThat(
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(node.options().data().resolve("metadata"))),
                is("rwx------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"records?from=latest&", "partitions/0/records?offset=0&", "partitions/0/batches?offset=0&"})
    void aRightThatEndsDuringAWaitHoldsTheRecordBack(String address) {
        String name = "waiting" + address.hashCode();
        topic(name);
        read("User:bob", "topic", name, "");
        CompletableFuture<Rest.Answer> waiting = CompletableFuture.supplyAsync(
                () -> node.api().get("/topics/" + name + "/" + address + "waitMs=25000", basic("bob")));
        Await.until(
                DEADLINE,
                "the request waits",
                () -> node.api()
                        .get("//metrics", ADMIN)
                        .text()
                        .lines()
                        .anyMatch(line -> line.startsWith("jofka_rest_data_taken")
                                && line.contains("longPolls")
                                && line.matches(".* 1(\\.0)?")));
        send(ADMIN, "POST", "/acls/delete", "{'principal':'User:bob'}").orFail();
        send(ADMIN, "POST", "/topics/" + name + "/records", "{'records':[{'value':'secret'}]}")
                .orFail();
        assertThat(waiting.join().text(), waiting.join().status(), is(403));
    }

    @Test
    void aDenialDoesNotRevealWhatExists() {
        topic("hidden");
        read("User:ann", "group", "ann", "");
        for (String body : List.of(
                "{'topics':['hidden'],'to':'earliest'}",
                "{'topics':['none'],'to':'earliest'}",
                "{'offsets':[{'topic':'hidden','partition':9,'offset':0}]}")) {
            assertThat(
                    body,
                    send(basic("ann"), "PATCH", "/groups/ann/offsets", body).status(),
                    is(403));
        }
    }

    @Test
    void aMemberOverItsQuotaGetsAnEmptyPage() {
        topic("large");
        read("User:eve", "topic", "large", "");
        read("User:eve", "group", "eve", "");
        send(ADMIN, "POST", "/topics/large/records", "{'records':[{'value':'" + "x".repeat(500_000) + "'}]}")
                .orFail();
        String cursor = send(basic("eve"), "PUT", "/groups/eve/members/m", "{'topics':['large']}")
                .orFail()
                .json()
                .get("cursor")
                .asText();
        send(ADMIN, "PATCH", "/quotas", "{'user':'eve','limits':{'consumer_byte_rate':1000}}")
                .orFail();
        node.api().get("/topics/large/records", basic("eve")).orFail();
        assertThat(
                send(basic("eve"), "POST", "/groups/eve/members/m/poll", "{'cursor':'" + cursor + "','waitMs':100}")
                        .orFail()
                        .json()
                        .get("records")
                        .size(),
                is(0));
    }

    @Test
    void aSessionStartsADemoButCannotKeepItsLogin() {
        Rest.Answer login = send(Map.of(), "POST", "/session", "{'user':'admin','password':'admin-secret'}")
                .orFail();
        Map<String, String> session = Map.of(
                "Cookie",
                login.headers().getOrDefault("set-cookie", "").split(";", 2)[0],
                "Sec-Fetch-Site",
                "same-origin");
        assertThat(
                send(session, "POST", "/demo", "{'ttlSeconds':1,'recordsPerSecond':1,'consumers':0}")
                        .status(),
                is(201));
        assertThat(send(session, "PUT", "/users/admin", "{}").status(), is(403));
        assertThat(
                send(session, "PUT", "/users/other", "{}").orFail().headers(), hasEntry("cache-control", "no-store"));
    }

    @Test
    void aProxyConsumerWithoutTheRightToASchemaIsNotToldToSkipItsRecords() {
        topic("hidden-schema");
        read("User:eve", "topic", "hidden-schema", "");
        read("User:eve", "group", "decoders", "");
        int id = send(ADMIN, "POST", "//subjects/shop.Amount/versions", "{'schema':'\\'int\\''}")
                .orFail()
                .json()
                .path("id")
                .asInt();
        String value = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(6).putInt(1, id).array());
        send(ADMIN, "POST", "/topics/hidden-schema/records", "{'records':[{'valueBase64':'" + value + "'}]}")
                .orFail();
        String instance = "//consumers/decoders/instances/c";
        send(
                        basic("eve"),
                        "POST",
                        "//consumers/decoders",
                        "{'name':'c','format':'avro','auto.offset.reset':'earliest'}")
                .orFail();
        send(
                        basic("eve"),
                        "POST",
                        instance + "/assignments",
                        "{'partitions':[{'topic':'hidden-schema','partition':0}]}")
                .orFail();
        assertThat(
                node.api().get(instance + "/records", basic("eve")).text(),
                allOf(containsString("40301"), containsString("the right to describe")));
    }
}
