package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.RegistryCalls.referencing;
import static io.jofka.tests.schemas.RegistryCalls.symbols;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Subjects have the rights of their topics, and changes are audited. */
class RegistryRightsIT {
    @Test
    void aProducerReachesItsOwnSchemasAndWhatTheyReference() {
        try (TestNode node = TestNode.start(
                NodeOptions.fresh("registry-rights").withProperty("jofka.security.super-users", "User:root"))) {
            RegistryCalls anonymous = new RegistryCalls(node);
            RegistryCalls root = anonymous.as("root");
            RegistryCalls ann = anonymous.as("ann");
            node.api().put("/users/root", "{\"password\":\"password\"}").orFail();
            root.ok("PUT /api/v1/users/ann", "{'password':'password'}");
            permit(root, "write");
            root.ok("PATCH /api/v1/nodes/default/configs", "{'configs':{'security.mode':'enforce'}}");
            int shared = root.register("common", symbols("A"));
            JsonNode secret = root.ok("POST /subjects/common/versions", symbols("AB"));
            root.register("pay-value", symbols("K"));

            assertThat(ann.ask("POST /subjects/orders-value/versions", referencing("common")), is("403"));
            int own = root.register("orders-value", referencing("common"));
            assertThat(ann.register("orders-value", referencing("common")), is(own));
            int key = ann.register("orders-key", symbols("K"));
            List.of("/schemas/ids/" + shared, "/subjects/common/versions/1", "/config")
                    .forEach(path -> ann.ok("GET " + path));
            assertThat(ann.ask("GET /subjects"), is("['orders-key','orders-value']"));
            assertThat(ann.ok("GET /schemas").findValuesAsText("id"), hasSize(2));
            assertThat(ann.ask("GET /schemas/ids/" + key + "/subjects"), is("['orders-key']"));
            for (String request : List.of(
                    "GET /schemas/ids/" + secret.path("id"),
                    "GET /schemas/guids/" + secret.path("guid").asText(),
                    "GET /subjects/common/versions/2",
                    "GET /subjects/absent/versions/1",
                    "GET /subjects?complete=true",
                    "GET /schemas?complete=true",
                    "DELETE /subjects/orders-key",
                    "DELETE /config/orders-key")) {
                assertThat(request, ann.ask(request), is("403"));
                assertThat(request, anonymous.ask(request), is("401"));
            }
            assertThat(anonymous.as("nobody").ask("GET /subjects"), is("401"));
            importsNeedTheCluster(root, ann);

            ann.ok("DELETE /subjects/orders-key");
            List<String> audited = node.awaitLog("permanent=false")
                    .lines()
                    .filter(line -> line.contains("jofka.audit")
                            && line.contains("\"User:ann\"")
                            && line.contains("\"change\""))
                    .toList();
            assertThat(audited, hasSize(2));
            assertThat(
                    audited.getFirst(),
                    allOf(
                            containsString("registerSchema"),
                            containsString("subject orders-key"),
                            containsString("version=1 id=" + key)));
        }
    }

    @Test
    void aProtectedTopicTakesRecordsButNoVersionsFromItsProducer() {
        try (TestNode node = TestNode.start(NodeOptions.fresh("protected")
                .withProperty("jofka.security.super-users", "User:root")
                .withProperty("jofka.registry.protect-typed-topics", "true"))) {
            RegistryCalls root = new RegistryCalls(node).as("root");
            RegistryCalls ann = new RegistryCalls(node).as("ann");
            node.api().put("/users/root", "{\"password\":\"password\"}").orFail();
            root.ok("PUT /api/v1/users/ann", "{'password':'password'}");
            root.ok("POST /api/v1/topics", "{'name':'orders','configs':{'schema.value':'full'}}");
            root.ok("PATCH /api/v1/nodes/default/configs", "{'configs':{'security.mode':'enforce'}}");
            int id = root.register("orders-value", symbols("A"));

            permit(root, "describe");
            assertThat(ann.register("orders-value", symbols("A")), is(id));
            assertThat(ann.ask("POST /subjects/orders-key/versions", symbols("A")), is("403"));
            permit(root, "write");
            ann.ok("POST /api/v1/topics/orders/records", "{'records':[{'value':'A'}]}");
            assertThat(ann.register("orders-key", symbols("A")), is(id));
            assertThat(ann.ask("POST /subjects/orders-value/versions", symbols("AB")), is("403"));
            permit(root, "alterConfigs");
            assertThat(ann.register("orders-value", symbols("AB")), is(id + 1));
        }
    }

    private static void importsNeedTheCluster(RegistryCalls root, RegistryCalls ann) {
        permit(root, "all");
        assertThat(ann.ask("PUT /mode/orders", "{'mode':'IMPORT'}"), is("403"));
        assertThat(ann.ask("POST /subjects/orders/versions?import=true", symbols("I", "'id':99")), is("403"));
        root.ok("PUT /mode/orders", "{'mode':'IMPORT'}");
        assertThat(ann.ask("POST /subjects/orders/versions", symbols("I", "'id':99")), is("403"));
    }

    private static void permit(RegistryCalls root, String operation) {
        root.ok(
                "POST /api/v1/acls",
                "{'items':[{'principal':'User:ann','resourceType':'topic','resourceName':'orders','operation':'"
                        + operation + "'}]}");
    }
}
