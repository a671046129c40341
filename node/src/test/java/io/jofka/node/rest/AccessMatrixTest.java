package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.rest.OpenApiContract.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls every operation of the OpenAPI document with and without the rights that it states. */
final class AccessMatrixTest {
    /** Operations whose handlers decide, and a body that names something of somebody else. */
    private static final Map<String, String> INSIDE = Map.of(
            "createTopic",
            "{\"name\":\"new\"}",
            "createV3Topic",
            "{\"topic_name\":\"new\"}",
            "abortTransaction",
            "",
            "produceInTransaction",
            "{\"records\":[{\"topic\":\"t\",\"value\":1}]}",
            "updateTopic",
            "{\"partitions\":3}",
            "fetchRecords",
            "{\"positions\":[{\"topic\":\"t\",\"partition\":0,\"offset\":0}]}",
            "getUser",
            "",
            "setUser",
            "{\"password\":\"12345678\"}",
            "checkAcl",
            "{\"principal\":\"User:bob\",\"resourceType\":\"topic\",\"resourceName\":\"t\",\"operation\":\"read\"}");

    /** Leave out what the caller may not see. */
    private static final Set<String> LISTS = Set.of(
            "listTopics",
            "listGroups",
            "listQueues",
            "listTransactions",
            "listStreams",
            "listSubjects",
            "listSchemas",
            "listProxyTopics",
            "listV3Topics",
            "listV3AllTopicConfigs",
            "listV3BrokerReplicas",
            "listV3Groups");
    /** Also open to those who may read a schema that references the version. */
    private static final Set<String> VERSIONS = Set.of("getSchemaVersion", "getSchemaVersionText");

    private static final Map<String, String> NAMES =
            Map.of("topic", "t", "partition", "0", "node", "1", "user", "bob", "version", "1");
    private static final String ANN = basic("ann");
    private static final String ROOT = basic("root");

    private final WholeRestNode node = new WholeRestNode();

    @BeforeEach
    void enforce() {
        node.users.set("ann", "password");
        node.users.set("bob", "password");
        node.users.set("root", "password");
        assertThat(
                call("POST", "/api/v1/topics", "{\"name\":\"t\",\"partitions\":2}", ROOT)
                        .statusCode(),
                is(201));
        // once an operation has deleted the topic, producing would also need the right to create it
        String mode = "{\"configs\":{\"security.mode\":\"enforce\",\"auto.create.topics.enable\":\"false\"}}";
        assertThat(call("PATCH", "/api/v1/nodes/default/configs", mode, ROOT).statusCode(), is(200));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":password").getBytes(StandardCharsets.UTF_8));
    }

    private HttpResponse<String> call(String method, String path, String body, String authorization) {
        return authorization.isEmpty()
                ? node.send(method, path, body)
                : node.send(method, path, body, "Authorization", authorization, "Content-Type", "application/json");
    }

    private int status(Operation operation, String authorization) {
        return status(operation, authorization, path -> path);
    }

    private int status(Operation operation, String authorization, UnaryOperator<String> spelling) {
        String path = operation.path();
        while (path.contains("{")) {
            String name = path.substring(path.indexOf('{') + 1, path.indexOf('}'));
            path = path.replace("{" + name + "}", NAMES.getOrDefault(name, "x"));
        }
        String body = INSIDE.getOrDefault(operation.id(), operation.consumes().isEmpty() ? "" : "{}");
        return call(operation.method(), spelling.apply(path), body, authorization)
                .statusCode();
    }

    private void permit(AclOperation operation, ResourceType type, String name) {
        var _ = node.cluster.access.createAcls(
                List.of(new AclRule(
                        type == ResourceType.CLUSTER ? Resource.CLUSTER : new Resource(type, name),
                        PatternType.LITERAL,
                        "User:ann",
                        AclRule.ANY_HOST,
                        operation,
                        Permission.ALLOW)),
                1);
    }

    private void permitNothing() {
        var _ = node.cluster.access.deleteAcls(List.of(AclFilter.ALL), false, 1);
    }

    private static boolean isOpen(OperationRight right) {
        return !right.needsLogin() && right.permissions().isEmpty() && !right.isDecidedInside();
    }

    @Test
    void everyOperationAsksForTheRightsThatItsDocumentStates() {
        List<String> wrong = new ArrayList<>();
        int denied = 0;
        for (Operation operation : OpenApiContract.get().operations()) {
            OperationRight right = operation.right();
            boolean closed = !right.permissions().isEmpty()
                    || INSIDE.containsKey(operation.id())
                    || VERSIONS.contains(operation.id());
            boolean endless = operation.produces().equals(List.of("text/event-stream"));
            permitNothing();
            int anonymous = isOpen(right) && endless ? 200 : status(operation, "");
            if ((anonymous == 401) != (closed || right.needsLogin() || LISTS.contains(operation.id()))) {
                wrong.add(operation.id() + " answers " + anonymous + " to an anonymous caller");
            }
            int without = status(operation, ANN);
            if ((without == 403) != closed) {
                wrong.add(operation.id() + " answers " + without + " without rights");
            }
            denied += closed ? 1 : 0;
            for (List<OperationRight.Permission> alternatives : right.permissions()) {
                alternatives.forEach(permission -> {
                    permitNothing();
                    permit(permission.operation(), permission.type(), Resource.ANY_NAME);
                    if (!endless && right.permissions().size() == 1 && status(operation, ANN) == 403) {
                        wrong.add(operation.id() + " is denied with " + permission);
                    }
                });
            }
        }
        assertThat(wrong, empty());
        assertThat(denied, greaterThan(70));
    }

    /** The routing finds some operations by other spellings of their address, too. */
    @Test
    void anotherSpellingOfAnAddressLeadsAroundNoRight() {
        Map<String, UnaryOperator<String>> spellings = Map.of(
                "slashes at the end",
                path -> path + "///",
                "an empty segment",
                path -> path.replace("/v1/", "/v1//"),
                "an encoded letter",
                path -> path.replaceFirst("e", "%65"),
                "a parameter",
                path -> path + ";a=b",
                "a parameter inside",
                path -> path.replace("/v1/", "/v1;a=b/"),
                "a dot",
                path -> path.replace("/v1/", "/v1/./"),
                "two dots",
                path -> path.replace("/v1/", "/v1/x/../"),
                "a subject",
                path -> "/schemas/guids/..%2F.." + path.replace("/", "%2F"),
                "a public page",
                path -> path.replace("/v1/", "/v1/session/%2E%2E/"));
        List<String> open = new ArrayList<>();
        for (Operation operation : OpenApiContract.get().operations()) {
            if (operation.right().permissions().isEmpty()) {
                continue;
            }
            spellings.forEach((name, spelling) -> {
                int response = spelling.apply(operation.path()).equals(operation.path())
                        ? 403
                        : status(operation, ANN, spelling);
                if (response != 403 && response != 404 && response != 405) {
                    open.add(operation.id() + " with " + name + " answers " + response);
                }
            });
        }
        assertThat(open, empty());
    }

    /** The cursor comes from the client and gives no rights. */
    @Test
    void recordsInATransactionNeedTheRightToItsTransactionalId() {
        String owned = call("PUT", "/api/v1/transactions/billing", "", ROOT).body();
        String cursor = owned.replaceAll(".*\"cursor\":\"([^\"]+)\".*", "$1");
        String[] headers = {
            "Authorization", ANN, "Content-Type", "application/json", "Jofka-Transaction", cursor,
        };
        String records = "{\"records\":[{\"value\":1}]}";
        permit(AclOperation.WRITE, ResourceType.TOPIC, "t");
        assertThat(node.post("/api/v1/topics/t/records", records, headers).statusCode(), is(403));
        permit(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "billing");
        assertThat(node.post("/api/v1/topics/t/records", records, headers).statusCode(), is(200));
    }

    /** Rows are read from there when a task moves, so both ways need the same. */
    @Test
    void anApplicationNeedsTheRightToItsStateTopic() {
        String report = "{\"tasks\":1,\"ownTasks\":0,\"steps\":[],\"arrows\":[],\"taskFigures\":[],\"answers\":[]}";
        String exchange = "/api/v1/streams/app/members/m/exchange";
        permit(AclOperation.READ, ResourceType.GROUP, "app");
        assertThat(call("POST", exchange, report, ANN).statusCode(), is(403));
        permit(AclOperation.WRITE, ResourceType.TOPIC, "app.state");
        assertThat(call("POST", exchange, report, ANN).statusCode(), is(200));
        assertThat(call("GET", "/api/v1/streams/app", "", ANN).statusCode(), is(403));
        assertThat(call("GET", "/api/v1/streams/app/tables/t/rows", "", ANN).statusCode(), is(403));
        permit(AclOperation.READ, ResourceType.TOPIC, "app.state");
        assertThat(call("GET", "/api/v1/streams/app", "", ANN).statusCode(), is(200));
        assertThat(call("GET", "/api/v1/streams", "", ANN).body(), containsString("\"application\":\"app\""));
    }

    @Test
    void offsetsOfADeletedTopicNeedNoRightToIt() {
        assertThat(call("POST", "/api/v1/topics", "{\"name\":\"old\"}", ROOT).statusCode(), is(201));
        TopicPartition old = new TopicPartition(
                node.cluster.current().topic("old").orElseThrow().id(), 0);
        NewOffset offset = new NewOffset(old, 0, OptionalInt.empty(), "");
        CommitOffsets commit = new CommitOffsets("g", "", -1, Optional.empty(), List.of(offset), false);
        assertThat(node.groups.ask(commit, 10_000).join(), instanceOf(Outcome.Ok.class));
        assertThat(call("DELETE", "/api/v1/topics/old", "", ROOT).statusCode(), is(204));
        permit(AclOperation.DELETE, ResourceType.GROUP, "g");

        HttpResponse<String> deleted = call("DELETE", "/api/v1/groups/g/offsets", "", ANN);

        assertThat(deleted.body(), deleted.statusCode(), is(204));
    }

    @Test
    void listsShowOnlyWhatTheCallerMayDescribe() {
        call("POST", "/api/v1/topics", "{\"name\":\"hidden\"}", ROOT);
        permit(AclOperation.READ, ResourceType.TOPIC, "t");

        String topics = call("GET", "/api/v1/topics", "", ANN).body();

        assertThat(topics, containsString("\"name\":\"t\""));
        assertThat(topics, not(containsString("hidden")));
        assertThat(call("GET", "/api/v1/topics", "", ROOT).body(), containsString("hidden"));
    }

    /** A stream is asked again: the user may be deleted, or lose the right, while it is open. */
    @Test
    void aStreamEndsWithTheRightToIt() throws Exception {
        permit(AclOperation.DESCRIBE, ResourceType.CLUSTER, "");
        HttpRequest request = HttpRequest.newBuilder(node.uri("/api/v1/events"))
                .header("Authorization", ANN)
                .header("Accept", "text/event-stream")
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> stream = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            assertThat(stream.statusCode(), is(200));

            permitNothing();

            CompletableFuture<byte[]> rest = CompletableFuture.supplyAsync(() -> {
                try {
                    return stream.body().readAllBytes();
                } catch (IOException e) {
                    return new byte[0];
                }
            });
            assertThat("the stream has ended", rest.get(30, TimeUnit.SECONDS), notNullValue());
        }
    }

    @Test
    void aDenialIsListedWithTheAclThatWouldAllowIt() {
        call("GET", "/api/v1/topics/t/records", "", ANN);
        call("GET", "/api/v1/topics/t/records", "", ANN);

        String denials = call("GET", "/api/v1/denials", "", ROOT).body();

        assertThat(denials, containsString("\"count\":2"));
        assertThat(denials, containsString("\"request\":\"readTopic\""));
        assertThat(
                denials,
                containsString("\"missing\":{\"host\":\"*\",\"operation\":\"read\",\"patternType\":\"literal\","
                        + "\"permission\":\"allow\",\"principal\":\"User:ann\",\"resourceName\":\"t\","
                        + "\"resourceType\":\"topic\"}"));
    }

    @Test
    void aDenialSaysWhichRightIsMissingAndNotWhetherTheTopicExists() {
        for (String topic : Set.of("t", "absent")) {
            String problem =
                    call("GET", "/api/v1/topics/" + topic + "/records", "", ANN).body();
            assertThat(problem, containsString("User:ann has no right to read topic '" + topic + "'."));
            assertThat(problem, containsString("\"missing\":{"));
        }
    }

    @Test
    void nobodyButASuperUserChangesASuperUser() {
        permit(AclOperation.ALTER, ResourceType.CLUSTER, "");
        String password = "{\"password\":\"12345678\"}";

        assertThat(call("PUT", "/api/v1/users/root", password, ANN).statusCode(), is(403));
        assertThat(call("DELETE", "/api/v1/users/root", "", ANN).statusCode(), is(403));
        assertThat(call("PUT", "/api/v1/users/bob", password, ANN).statusCode(), is(200));
        assertThat(call("PUT", "/api/v1/users/root", password, ROOT).statusCode(), is(200));
    }

    @Test
    void theReasonOfADecisionIsTheAclOrTheMissingOne() {
        String question =
                "{\"principal\":\"User:ann\",\"resourceType\":\"topic\",\"resourceName\":\"t\",\"operation\":\"%s\"}";
        String acl = "{\"items\":[{\"principal\":\"User:ann\",\"resourceType\":\"topic\",\"resourceName\":\"t\","
                + "\"operation\":\"write\"}]}";
        assertThat(call("POST", "/api/v1/acls", acl, ROOT).statusCode(), is(201));

        String allowed = call("POST", "/api/v1/acls/check", question.formatted("describe"), ANN)
                .body();
        String denied = call("POST", "/api/v1/acls/check", question.formatted("read"), ANN)
                .body();

        assertThat(allowed, containsString("\"allowed\":true"));
        assertThat(allowed, containsString("\"rule\":{"));
        assertThat(denied, containsString("\"allowed\":false"));
        assertThat(denied, containsString("\"missing\":{"));
    }
}
