package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.ClusterSupervisor;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TimeGoal;
import io.jofka.tests.launcher.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The browser tests of the web console against three nodes of this build; {@code -Dconsole.tests=all} runs all of them. */
@Tag("cluster")
class ConsoleIT {
    private static final Path CONSOLE =
            Path.of("..", "web-console").toAbsolutePath().normalize();
    private static final Duration DEADLINE = Duration.ofMinutes(15);

    /** As playwright.config.ts looks for it. */
    private static Path browser() {
        return Path.of(Objects.requireNonNullElse(System.getenv("CHROMIUM"), "/usr/bin/chromium"));
    }

    @Test
    void theConsoleShowsWhatANewcomerWantsToSee(@TempDir Path scratch) {
        String output = run("newcomer", scratch);
        Matcher failover = Pattern.compile("others lead after (\\d+) ms").matcher(output);
        assertThat(output, failover.find(), is(true));
        TimeGoal.report("from opening the console to new leaders", Long.parseLong(failover.group(1)), 60_000);
    }

    @Test
    @Tag("extended")
    void everyScreenDoesItsJob(@TempDir Path scratch) {
        run(System.getProperty("console.tests", "screens"), scratch);
    }

    /** Runs a project of playwright.config.ts, and returns its output. */
    private static String run(String project, Path scratch) {
        assumeTrue(
                Files.isDirectory(CONSOLE.resolve("node_modules"))
                        && Commands.find("npm").isPresent(),
                "npm is not installed, or the console was not built: it is not tried in a browser");
        assumeTrue(
                Files.isExecutable(browser()),
                "no Chromium at " + browser()
                        + " (package chromium, or name one in CHROMIUM): the console is not tried");
        ClusterSupervisor supervisor = new ClusterSupervisor();
        try (TestCluster cluster = TestCluster.start(
                "console",
                3,
                // on busy cores, the controller would change in the middle of a flow, and other incidents would hide
                // that of the test
                options -> (project.equals("screens")
                                ? options.withLongSessions()
                                : project.equals("newcomer") ? TimeGoal.sessions(options) : options)
                        .withProperty("jofka.lab.enabled", "true")
                        .withProperty("jofka.lab.supervisor", supervisor.program()))) {
            supervisor.supervise(cluster);
            Checkout checkout = new Checkout(scratch);
            Map<String, String> environment = new HashMap<>(checkout.environment());
            environment.put("E2E_LAUNCHER", checkout.launcher().toString());
            environment.put(
                    "JOFKA_URL", "http://localhost:" + cluster.node(1).rest().getPort());
            String told = Commands.run(
                            DEADLINE,
                            List.of("npm", "run", "e2e", "--", "--project=" + project),
                            new byte[0],
                            environment,
                            CONSOLE)
                    .orFail();
            System.out.println(told);
            return told;
        } finally {
            supervisor.close();
        }
    }
}
