package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.Acl;
import io.jofka.api.model.AclFilter;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application on a node that denies everything that no ACL allows: the rights are those of docs/reference/streams.md. */
class SecuredStreamsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Topic<String, String> EVENTS = Topic.of("events", Serde.text(), Serde.text());
    private static final Topic<String, String> BY_VALUE = Topic.own("by-value", Serde.text(), Serde.text());
    private static final Topic<String, Long> COUNTS = Topic.of("counts", Serde.text(), Serde.int64());

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static JofkaClient admin;

    @BeforeAll
    static void start() throws IOException {
        scratch = Folders.temporary("secured-streams");
        Path users = Files.writeString(scratch.resolve("users"), "admin:password of admin\nann:password of ann\n");
        node = TestNode.start(NodeOptions.fresh("secured-streams")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()));
        admin = client("admin");
        admin.admin().topics().create("events", 2);
        admin.admin().topics().create("counts", 1);
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
        Folders.delete(scratch);
    }

    private static JofkaClient client(String user) {
        return new JofkaClient(
                ClientConfig.of(node.rest().toString()).credentials(Credentials.basic(user, "password of " + user)));
    }

    private static Acl acl(String operation, String type, String name, boolean isPrefix) {
        return new Acl("User:ann", null, type, name, isPrefix ? "prefixed" : "literal", operation, null);
    }

    private static List<Acl> rights(String application) {
        List<Acl> rights = new ArrayList<>(List.of(
                acl("read", "topic", "events", false),
                acl("write", "topic", "counts", false),
                acl("read", "group", application, false),
                acl("write", "transactionalId", application + ".", true)));
        for (String operation : List.of("create", "read", "write", "delete")) {
            rights.add(acl(operation, "topic", application + ".", true));
        }
        return rights;
    }

    private static Streams start(JofkaClient client, String application, boolean exactlyOnce) {
        Topology topology = new Topology(application);
        topology.stream(EVENTS).keyBy(BY_VALUE, event -> event).count("count").to(COUNTS);
        StreamsConfig config = new StreamsConfig().exactlyOnce(exactlyOnce).dir(scratch.resolve(application));
        return Streams.start(client, topology, config);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplicationRunsWithTheRightsThatTheDocumentationNames(boolean exactlyOnce) {
        String application = exactlyOnce ? "once" : "plain";
        admin.admin().acls().create(rights(application));
        try (JofkaClient client = client("ann");
                Producer<String, String> producer = admin.producer(Serde.text(), Serde.text());
                Latest<String, Long> counts = new Latest<>(admin, COUNTS, "counts");
                Streams app = start(client, application, exactlyOnce)) {
            producer.send("events", application).join();
            producer.send("events", application).join();
            Await.until(
                    DEADLINE,
                    () -> "counts are " + counts.read(),
                    () -> counts.read().getOrDefault(application, 0L) == 2);
            assertThat(app.awaitReady(DEADLINE), is(true));
        }
        assertThat(
                admin.admin().acls().denials().stream()
                        .filter(denial -> String.valueOf(denial.missing()).contains("resourceName=" + application))
                        .toList(),
                empty());
    }

    /** Each right is needed, and the application says which one it lacks. */
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                // without any right, even the topic's existence is hidden
                "read, topic, events, describe topic 'events'",
                "write, topic, counts, describe topic 'counts'",
                "read, group, no-group, read group 'no-group'",
                "write, transactionalId, no-id., write transactionalId 'no-id.state-",
                "create, topic, no-create., create topic 'no-create.state'",
                "read, topic, no-read., read topic 'no-read.state'",
                "write, topic, no-write., write topic 'no-write.state'",
            })
    void anApplicationThatLacksARightNamesIt(String operation, String type, String name, String said) {
        String application = name.startsWith("no-") ? name.replace(".", "") : "without-" + name;
        List<Acl> rights = rights(application);
        rights.removeIf(acl -> acl.operation().equals(operation)
                && acl.resourceType().equals(type)
                && acl.resourceName().equals(name));
        admin.admin().acls().delete(new AclFilter("User:ann", null, null, null, null, null, null));
        admin.admin().acls().create(rights);
        try (JofkaClient client = client("ann");
                Producer<String, String> producer = admin.producer(Serde.text(), Serde.text())) {
            producer.send("events", application).join();
            RuntimeException why = assertThrows(RuntimeException.class, () -> {
                try (Streams app = start(client, application, true)) {
                    app.join();
                }
            });
            assertThat(why.getMessage(), containsString(said));
        }
    }
}
