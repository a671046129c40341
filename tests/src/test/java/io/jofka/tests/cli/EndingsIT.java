package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** However a command ends, it says so in one line or not at all, and by its exit code. */
class EndingsIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @SuppressWarnings("NullAway.Init")
    private static Shell shell;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("endings");
        node = TestNode.start("endings");
        shell = new Shell(node, scratch);
        // more than a pipe holds, so that the command is still writing when its reader leaves
        shell.run("jofka topic create box; seq 1 30000 | jofka produce box").orFail();
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(scratch);
    }

    @Test
    void whoeverStopsReadingEndsItQuietly() {
        Commands.Result result = shell.run("jofka consume box | head -n 2; exit ${PIPESTATUS[0]}");
        assertThat(result.out(), is("1\n2\n"));
        assertThat(result.err(), is(""));
        assertThat(result.exit(), is(141));
    }

    @Test
    void theNextAddressIsTriedAndNobodyIsAnErrorOfItsOwn() {
        String nobody = "http://127.0.0.1:1";
        assertThat(shell.run("jofka topic list", nobody + "," + node.rest()).orFail(), containsString("box"));
        Commands.Result result = shell.run("jofka topic list --timeout 1", nobody);
        assertThat(result.err().lines().count(), is(1L));
        assertThat(result.exit(), is(3));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void interruptedItLeavesItsGroupAtOnce() throws IOException, InterruptedException {
        Process follower = shell.start("consume", "box", "--group", "g");
        try (BufferedReader out = follower.inputReader()) {
            assertThat(out.readLine(), is("1"));
            Commands.run(Duration.ofSeconds(10), List.of("kill", "-INT", Long.toString(follower.pid())))
                    .orFail();
            while (out.readLine() != null) {
                // what was on its way
            }
            assertThat(follower.waitFor(20, TimeUnit.SECONDS), is(true));
        } finally {
            follower.destroyForcibly();
        }
        assertThat(follower.exitValue(), is(130));
        assertThat(node.api().get("/groups/g").json().path("members").asInt(-1), is(0));
    }
}
