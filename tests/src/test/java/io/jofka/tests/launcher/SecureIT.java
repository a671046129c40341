package io.jofka.tests.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Ports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./jofka up --secure}: the commands that it prints are run as they are. */
@Tag("cluster")
@Tag("extended")
class SecureIT {

    private final Path scratch = Folders.temporary("secure");
    private final Path folder = scratch.resolve("a cluster");
    private final Checkout checkout = new Checkout(scratch.resolve("checkout"));

    @BeforeEach
    void needCurl() {
        assumeTrue(Commands.find("curl").isPresent(), "the launcher needs curl to see whether a node is ready");
    }

    @AfterEach
    void down() {
        sh("./jofka down --wipe --dir '" + folder + "'");
        Folders.delete(scratch);
    }

    private Commands.Result sh(String command) {
        return checkout.run(List.of("sh", "-c", command));
    }

    /** The command that was printed after this word. */
    private static String printed(String text, String word) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("  " + word + " ")) {
                String command = lines.get(i).substring(word.length() + 2).strip();
                boolean more = i + 1 < lines.size() && lines.get(i + 1).startsWith("           ");
                return more ? command + "; " + lines.get(i + 1).strip() : command;
            }
        }
        throw new AssertionError("no line for " + word + " in: " + text);
    }

    /** Browsers, like curl, send cookies to all ports of a host. */
    private void aSessionIsValidOnEveryNode(int rest) {
        String curl = "cd '" + folder + "' && curl -sS --fail-with-body --cacert security/ca.crt ";
        sh("cd '" + folder + "' && printf '{\"user\":\"admin\",\"password\":\"%s\"}'"
                        + " \"$(cat security/admin.password)\" > login.json")
                .orFail();
        sh(curl + "-c cookies -H Content-Type:application/json -d @login.json https://localhost:" + rest
                        + "/api/v1/session")
                .orFail();
        for (int node = 0; node < 3; node++) {
            String address = "https://localhost:" + (rest + 10 * node) + "/api/v1/whoami";
            assertThat(sh(curl + "-b cookies " + address).orFail(), containsString("\"mechanism\":\"Session\""));
        }
    }

    @Test
    void everyPrintedCommandWorksAndNothingWorksWithoutALogin() {
        int rest = Ports.pairsTenApart(3);
        Commands.Result up = sh("./jofka up --secure --nodes 3 --dir '" + folder + "' --rest-port " + rest
                + " --kafka-port " + Ports.pairsTenApart(3) + " --peer-port " + Ports.pairsTenApart(3));
        assertThat(up.toString(), up.exit(), is(0));
        String text = up.err();

        assertThat(sh(printed(text, "REST")).orFail(), containsString("\"items\":[]"));
        String cli = printed(text, "CLI");
        assertThat(
                sh(cli.replace("topic list", "topic create orders --replicas 3"))
                        .orFail(),
                containsString("orders"));
        assertThat(sh(cli.replace("topic list", "user whoami")).orFail(), containsString("admin"));
        if (Commands.find("kcat").isPresent()) {
            String kcat = printed(text, "kcat");
            assertThat(sh(kcat).orFail(), containsString("topic \"orders\""));
            sh("seq 100 | " + kcat.replace("-L", "-P -t orders")).orFail();
            List<String> read = sh(kcat.replace("-L", "-C -t orders -e -q"))
                    .orFail()
                    .lines()
                    .toList();
            assertThat(read, hasSize(100));
        }
        for (int node = 0; node < 3; node++) {
            String address = "https://localhost:" + (rest + 10 * node) + "/api/v1/topics";
            String refusal = sh("curl -s --cacert '" + folder + "/security/ca.crt' " + address)
                    .orFail();
            assertThat(refusal, containsString("UNAUTHENTICATED"));
        }
        aSessionIsValidOnEveryNode(rest);
    }
}
