package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.api.fault.Fault;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the manual as a site, which fails for a dead link, a page outside of the contents or an outdated picture. */
class SiteIT {
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final Path ROOT = Folders.root();

    @SuppressWarnings("NullAway.Init")
    private static Path site;

    @BeforeAll
    static void build(@TempDir Path folder) {
        assumeTrue(Commands.find("npm").isPresent(), "npm is not installed: the manual is not built");
        site = folder.resolve("manual");
        run(ROOT.resolve("deploy/site/build").toString(), site.toString());
    }

    private static void run(String... command) {
        Commands.run(DEADLINE, List.of(command)).orFail();
    }

    @Test
    void itsSourcePassesTheLinterAndTheTypeCheck() {
        run("npm", "--prefix", ROOT.resolve("deploy/site").toString(), "run", "lint");
    }

    @Test
    void theConsoleTheAlertsAndTheProblemsLinkToExistingPagesAndAnchors() throws IOException {
        List<String> links = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve("web-console/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                links.addAll(find("manual: '(\\w[^']*)'", file));
            }
        }
        assertThat("links of the console", links, not(empty()));
        Path alerts = ROOT.resolve("deploy/observe/alerts.yaml");
        List<String> runbooks = find("runbook_url: .*}}/docs/(.*)'", alerts);
        assertThat(
                "each alert has one",
                runbooks,
                hasSize(find("- alert: (.*)", alerts).size()));
        links.addAll(runbooks);
        for (Fault fault : Fault.values()) {
            links.add("reference/problems.html#" + fault.slug());
        }

        List<String> dead = new ArrayList<>();
        for (String link : links) {
            String[] parts = link.split("#", 2);
            Path page = site.resolve(parts[0]);
            if (!Files.isRegularFile(page)
                    || (parts.length == 2 && !Files.readString(page).contains(" id=\"" + parts[1] + "\""))) {
                dead.add(link);
            }
        }
        assertThat(dead, empty());
    }

    @Test
    void itsPagesHaveNoInlineScriptWhichANodeWouldForbid() throws IOException {
        for (String script : find("(<script[^>]*>)", site.resolve("operate/install.html"))) {
            assertThat(script, containsString(" src=\"../assets/"));
        }
    }

    private static List<String> find(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
