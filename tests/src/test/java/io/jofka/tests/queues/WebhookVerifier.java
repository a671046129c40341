package io.jofka.tests.queues;

import io.jofka.tests.NodeModules;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Rest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks the signature of a request with the npm package of Standard Webhooks. */
final class WebhookVerifier {
    private WebhookVerifier() {}

    static String verdict(String secret, Receiver.Post post) {
        Path folder = NodeModules.install("tests/webhooks", "standardwebhooks")
                .resolve("../..")
                .normalize();
        String input = Rest.JSON
                .valueToTree(Map.of("secret", secret, "headers", post.headers(), "body", post.body()))
                .toString();
        return Commands.run(
                        TestQueue.DEADLINE,
                        List.of("node", "verify.js"),
                        input.getBytes(StandardCharsets.UTF_8),
                        Map.of(),
                        folder)
                .orFail()
                .strip();
    }
}
