package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class TransactionCommandsIT {
    @Test
    void aTransactionIsFoundShownAndAborted() {
        Path scratch = Folders.temporary("transactions");
        try (TestNode node = TestNode.start("transaction-commands")) {
            Shell shell = new Shell(node, scratch);
            node.api().createTopic("invoices", 1, Map.of());
            String cursor = node.api()
                    .send("PUT", "/transactions/billing-1", BodyPublishers.noBody(), Map.of())
                    .orFail()
                    .json()
                    .path("cursor")
                    .asText();
            node.api()
                    .send(
                            "POST",
                            "/topics/invoices/records",
                            BodyPublishers.ofString("{\"records\":[{\"value\":1}]}"),
                            Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor))
                    .orFail();
            assertThat(shell.run("jofka transaction list").out(), matchesPattern("(?s).*billing-1 +ongoing .*"));
            assertThat(shell.run("jofka transactions list --open-for 3600").out(), not(containsString("billing-1")));
            assertThat(
                    shell.run("jofka transaction describe billing-1").out(), matchesPattern("(?s).*\ninvoices +0\n.*"));
            assertThat(
                    shell.run("jofka transaction abort billing-1 --dry-run").out(),
                    matchesPattern("(?s).*state +ongoing.*"));
            assertThat(
                    shell.run("jofka transaction abort billing-1").out(),
                    matchesPattern("(?s).*state +(prepare|complete)Abort.*"));
            assertThat(shell.run("jofka transaction describe nobody").exit(), not(is(0)));
        } finally {
            Folders.delete(scratch);
        }
    }
}
