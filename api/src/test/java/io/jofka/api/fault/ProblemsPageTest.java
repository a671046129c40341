package io.jofka.api.fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** docs/reference/problems.md is generated from the catalogue; {@code -Dgolden=update} regenerates it. */
class ProblemsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/problems.md");

    @Test
    void thePageIsThatOfTheCatalogue() throws IOException {
        String expected = page();
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, expected);
        }
        assertThat("run with -Dgolden=update and read the diff", Files.readString(PAGE), is(expected));
    }

    private static String page() {
        List<Fault> faults = Arrays.stream(Fault.values())
                .sorted(Comparator.comparingInt(Fault::status).thenComparing(Fault::slug))
                .toList();
        StringBuilder page = new StringBuilder("""
            # Problems

            Every error response of the REST API is a problem (RFC 9457) of one of these types. Its `type` is
            `/problems/` followed by the slug, and its `code` is the slug in capitals. The Kafka protocol returns
            the Kafka error code, or -1 where Kafka has none. Retriable means that the same request may succeed
            later without changes. This page is generated from the catalogue; do not edit it.

            | slug | status | Kafka | retriable | meaning | fix |
            |---|---|---|---|---|---|
            """);
        Map<Fault, Advice> advice = Advice.all();
        for (Fault fault : faults) {
            Advice text = advice.getOrDefault(fault, new Advice("", ""));
            page.append("| <a id=\"%s\"></a>`%s` | %d | %d | %s | %s | %s |\n"
                    .formatted(
                            fault.slug(),
                            fault.slug(),
                            fault.status(),
                            fault.kafkaCode(),
                            fault.retriable() ? "yes" : "no",
                            text.cause(),
                            text.cure()));
        }
        return page.toString();
    }
}
