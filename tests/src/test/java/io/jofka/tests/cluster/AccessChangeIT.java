package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a change takes away is refused on every node as soon as the change is answered. */
class AccessChangeIT {
    /** After ten failed logins, a node lets an address wait. */
    private static final int PASSWORDS = 8;

    private static final int ACLS = 60;
    private static final String ADMIN = "admin:password of admin";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path folder;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(() -> TestCluster.embedded(
            "access",
            3,
            options -> options.withProperty("jofka.security.mode", "enforce")
                    .withProperty("jofka.security.super-users", "User:admin")
                    .withProperty(
                            "jofka.security.bootstrap-file",
                            folder.resolve("users").toString())));

    private final TestCluster cluster = SHARED.get();

    @BeforeAll
    static void writeUsers() throws IOException {
        Files.writeString(folder.resolve("users"), ADMIN + "\n");
    }

    private int status(int node, String login, String method, String path, String body) {
        Map<String, String> headers = new HashMap<>();
        headers.put(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        if (!body.isEmpty()) {
            headers.put("Content-Type", "application/json");
        }
        return cluster.node(node)
                .api()
                .send(method, path, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body), headers)
                .status();
    }

    private void setPassword(int node, String password) {
        assertThat(status(node, ADMIN, "PUT", "/users/ann", "{\"password\":\"" + password + "\"}"), is(200));
    }

    @Test
    void anOldPassword() {
        setPassword(1, "password 0");
        for (int i = 1; i <= PASSWORDS; i++) {
            int at = i % 3 + 1;
            setPassword(at, "password " + i);
            for (int other = 1; other <= 3; other++) {
                String reason = "change " + i + " at node " + at + ", login at node " + other;
                assertThat(reason, status(other, "ann:password " + (i - 1), "GET", "/whoami", ""), is(401));
                assertThat(reason, status(other, "ann:password " + i, "GET", "/whoami", ""), is(200));
            }
        }
    }

    @Test
    void aDeletedAcl() {
        setPassword(1, "password 0");
        assertThat(status(1, ADMIN, "POST", "/topics", "{\"name\":\"orders\"}"), is(201));
        String acl = "{\"items\":[{\"principal\":\"User:ann\",\"resourceType\":\"topic\",\"resourceName\":\"orders\","
                + "\"operation\":\"describe\"}]}";
        for (int i = 1; i <= ACLS; i++) {
            int at = i % 3 + 1;
            assertThat(status(at, ADMIN, "POST", "/acls", acl), is(201));
            for (int other = 1; other <= 3; other++) {
                assertThat(status(other, "ann:password 0", "GET", "/topics/orders", ""), is(200));
            }
            assertThat(status(at, ADMIN, "POST", "/acls/delete", "{\"principal\":\"User:ann\"}"), is(200));
            for (int other = 1; other <= 3; other++) {
                String reason = "change " + i + " at node " + at + ", request at node " + other;
                assertThat(reason, status(other, "ann:password 0", "GET", "/topics/orders", ""), is(403));
            }
        }
    }
}
