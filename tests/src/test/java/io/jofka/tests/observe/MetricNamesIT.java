package io.jofka.tests.observe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.observe.ObserveFiles.Expression;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alerts and dashboards use only metrics that a node has. */
@Tag("extended")
class MetricNamesIT {
    private static final Pattern NAME = Pattern.compile("\\b(?:jofka|jvm|process|system)_\\w+");
    private static final Pattern TEXT = Pattern.compile("\"[^\"]*\"");
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static Set<String> named() throws IOException {
        List<Expression> all = new ArrayList<>(ObserveFiles.alerts());
        all.addAll(ObserveFiles.panels());
        Set<String> names = new TreeSet<>();
        for (Expression one : all) {
            Matcher name = NAME.matcher(TEXT.matcher(one.text()).replaceAll("\"\""));
            assertThat(one.toString(), name.find() || one.text().contains("up{"), is(true));
            name.reset().results().forEach(found -> names.add(found.group()));
        }
        return names;
    }

    /** The metrics that have a value now. */
    private static Set<String> scraped(Rest api) {
        return api.get("//metrics")
                .orFail()
                .text()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toSet());
    }

    @Test
    void everyMetricOfAlertsAndDashboardsExists() throws IOException {
        Set<String> named = named();
        assertThat(named.size(), greaterThan(30));
        // only a node with TLS has it: see TlsIT
        named.remove("jofka_tls_certificate_days");
        try (NodeProcess node = NodeProcess.start("metrics")) {
            Rest api = node.api();
            // a group with a lag, and a garbage collection
            api.post("/demo", "{\"topic\":\"orders\"}").orFail();
            api.put("/queues/jobs", "{\"topics\":[\"orders\"]}").orFail();
            String jcmd =
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            Commands.run(DEADLINE, List.of(jcmd, Long.toString(node.pid()), "GC.run"))
                    .orFail();
            Await.within(DEADLINE, () -> scraped(api).containsAll(named));
            named.removeAll(scraped(api));
            assertThat("unknown metrics", named, is(empty()));
        }
    }
}
